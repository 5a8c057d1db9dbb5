package dev.parley.http.api.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.server.HttpReply;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Which of a layer's spellings sets a variable, through releases, roll-outs and rollbacks. */
final class TwoSpellingsTest {
    private static final String LAYER = "orders/prod/";
    private static final String READ = "/v1/config-apps/orders?profiles=prod";
    private static final String ENV = READ + "&as=env";

    private final EnforcedServer server = new EnforcedServer();

    @AfterEach
    void stop() {
        server.close();
    }

    private JsonNode post(String route, String body) {
        return server.done("POST /v1/" + route + " " + body.replace('\'', '"'));
    }

    private long set(String entry, int value) {
        return post("config-releases?allow=other-spelling", "{'changes':[" + change(entry, value) + "]}")
                .path("revision")
                .asLong();
    }

    /** The value 0 stands for a deletion. */
    private static String change(String entry, int value) {
        return "{'path':'" + LAYER + entry + (value == 0 ? "','delete':true}" : "','value':" + value + "}");
    }

    private String get(String target) {
        HttpReply reply = server.send("GET " + target, server.root());
        assertEquals(200, reply.status(), reply::body);
        return reply.body();
    }

    private void assertPool(int expected, String parameters) {
        assertEquals("DB_POOL='" + expected + "'\n", get(ENV + parameters));
    }

    /** Returns whether the plan says that its release does not restore a winner. */
    private boolean publish(String intent) {
        JsonNode plan = post("config-plans", intent);
        if (plan.has("release")) {
            post("config-releases", plan.path("release").toString());
        }
        return plan.path("warnings").toString().contains("second release");
    }

    @Test
    @Tag("slow")
    void theLastChangeWinsAndGoingBackRestoresEachEarlierWinner() {
        var random = new Random(5);
        List<String> spellings = new ArrayList<>(List.of("DB_POOL", "db-pool", "db.pool", "db/pool"));
        Map<Long, String> history = new LinkedHashMap<>();
        history.put(set("DB_POOL", 9), get(ENV));
        int ties = 0;
        for (int step = 0; step < 60; step++) {
            String before = get(ENV);
            Collections.shuffle(spellings, random);
            List<String> written = spellings.subList(0, 1 + random.nextInt(2));
            Map<String, Integer> values = new LinkedHashMap<>();
            written.forEach(entry -> values.put(entry, 1 + random.nextInt(3)));
            if (random.nextInt(3) == 0) {
                values.put(spellings.getLast(), 0);
            }
            List<String> changes = values.entrySet().stream()
                    .map(each -> change(each.getKey(), each.getValue()))
                    .toList();
            long revision = post("config-releases?allow=other-spelling,stray-path", "{'changes':" + changes + "}")
                    .path("revision")
                    .asLong();
            assertPool(values.get(Collections.max(written)), "");
            history.put(revision, get(ENV));
            if (step % 20 == 19) {
                post("compact", "{'revision':" + revision + "}");
            }

            boolean undoes = random.nextBoolean();
            long target = List.copyOf(history.keySet()).reversed().get(random.nextInt(Math.min(4, history.size())));
            String intent = undoes
                    ? "{'undo':{'revision':" + revision + "}}"
                    : "{'rollback':{'prefix':'orders/','revision':" + target + "}}";
            for (int releases = 1; publish(intent); releases++) {
                assertTrue(releases < spellings.size(), "step " + step);
                ties++;
            }
            assertEquals(undoes ? before : history.get(target), get(ENV), "step " + step + ", " + intent);
            assertEquals(get(READ + "&revision=" + (undoes ? revision - 1 : target)), get(READ), "step " + step);
            assertEquals(history.get(target), get(ENV + "&revision=" + target));
        }
        assertTrue(ties > 0);
    }

    @Test
    void theTagChangesWithTheWinnerButNotWithOtherRewrites() {
        set("other", 1);
        set("DB_POOL", 10);
        set("db/pool", 30);
        String known = "If-None-Match: "
                + server.send("GET " + ENV, server.root()).header("ETag").orElseThrow();
        set("other", 1);
        assertEquals(304, server.server().get(ENV, server.root(), known).status());
        set("DB_POOL", 10);
        assertEquals(
                "DB_POOL='10'\nOTHER='1'\n",
                server.server()
                        .get(ENV, server.root(), known, "Prefer: wait=30")
                        .body());
    }

    private String rollOut(String entry, int value) {
        return "config-rollouts/"
                + post(
                                "config-rollouts",
                                "{'changes':[" + change(entry, value) + "],'stages':[{'labels':'zone=a','for':'1h'}]}")
                        .path("id")
                        .asString();
    }

    @Test
    void afterARolloutItsCanariesHaveTheSameWinnerAsEverybody() {
        String canary = "&client=web-1,zone=a";
        set("DB_POOL", 10);
        set("db/pool", 30);
        String aborted = rollOut("DB_POOL", 10);
        JsonNode rollout = server.done("GET /v1/" + aborted);
        assertEquals(1, rollout.at("/targets/items").size(), rollout::toString);
        assertPool(10, canary);
        assertPool(30, "");
        server.done("POST /v1/" + aborted + ":abort");
        assertPool(30, canary);

        String finished = rollOut("DB_POOL", 50);
        set("db/pool", 40);
        server.done("POST /v1/" + finished + ":finish");
        assertPool(50, "");
        assertPool(50, canary);
    }

    @Test
    void aRollbackResolvesItsOwnTieAndItsRepetitionChangesNothing() {
        set("db/pool", 10);
        String body = "{\"prefix\":\"orders/\",\"revision\":" + set("DB_POOL", 30) + "}";
        set("db/pool", 50);
        Supplier<HttpReply> rollback =
                () -> server.server().post("/v1/config-rollbacks", body, server.root(), "Idempotency-Key: once");
        long revision = rollback.get().revision();
        assertPool(30, "&revision=" + revision);
        assertEquals("{\"DB_POOL\":30,\"db.pool\":10}", get(READ));

        set("db/pool", 10);
        assertEquals(revision, rollback.get().revision());
        assertPool(10, "");
    }

    @Test
    void aRollbackWritesOnlyWithinItsScopeAndPermissions() {
        set("DB_POOL", 10);
        long revision = set("db/pool", 30);
        set("DB_POOL", 50);
        String rollback = "POST /v1/config-rollbacks {\"%s\":\"%s\",\"revision\":" + revision + "}";
        JsonNode narrow = server.done(rollback.formatted("path", LAYER + "DB_POOL"));
        assertTrue(narrow.toString().contains("does not make orders/prod/db/pool win"), narrow::toString);
        String limited = server.user("lim", "read config *", "write config " + LAYER + "DB_POOL");
        assertEquals(
                200, server.send(rollback.formatted("prefix", LAYER), limited).status());
        assertPool(10, "");

        server.done(rollback.formatted("path", LAYER + "db/pool"));
        assertPool(30, "");
        assertFalse(server.done(rollback.formatted("prefix", LAYER)).has("proposal"));
    }

    @Test
    void plansWarnOfAnotherWinnerAndOfACopyThatLosesTheOrder() {
        set("db/pool", 30);
        set("DB_POOL", 10);
        JsonNode effect = post("config-plans", "{'changes':[" + change("db/pool", 30) + "]}")
                .at("/effect/affected/0");
        assertEquals(
                List.of(0, 1),
                List.of(effect.path("problems").size(), effect.path("warnings").size()));
        JsonNode rename = post("config-plans", "{'rename':{'application':'orders','to':'shop'}}");
        assertTrue(
                rename.path("warnings").toString().contains("a copy may end up with either value"), rename::toString);
    }
}
