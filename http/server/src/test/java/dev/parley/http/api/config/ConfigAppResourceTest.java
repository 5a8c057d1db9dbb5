package dev.parley.http.api.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.parley.coordination.config.layer.ConfigLayer;
import dev.parley.coordination.config.read.LayerHashes;
import dev.parley.http.api.settings.HttpConfig;
import dev.parley.http.server.HttpReply;
import dev.parley.http.server.TestServer;
import dev.parley.store.data.Bytes;
import dev.parley.store.turns.LockedWaitCheck;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@ExtendWith(LockedWaitCheck.class)
class ConfigAppResourceTest {
    private static final String PROD = "/v1/config-apps/orders?profiles=prod";
    private static final String CANARY = "Parley-Client: web-1,zone=a";

    private final TestServer server = TestServer.start();

    @BeforeEach
    void useNewestFormat() {
        server.node().useNewestFormat();
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private long set(String path, String json) {
        HttpReply reply = server.put("/v1/config/" + path, json);
        assertEquals(2, reply.status() / 100, reply::toString);
        return reply.revision();
    }

    private String knowing(String target, String... headers) {
        return "If-None-Match: " + server.get(target, headers).header("ETag").orElseThrow();
    }

    @Test
    void aResponseNamesTheApplicationAndTheProfilesThatHaveNoEntries() {
        set("application/eu/region", "1");
        set("orders-api/prod/other", "1");
        assertEquals(
                Optional.of("application, profile:prod"),
                server.get(PROD + ",eu,default").header("Parley-Missing"));

        set("orders/_base/pool", "1");
        assertEquals(
                Optional.of("profile:prod"),
                server.get(PROD, CANARY, "Parley-Session: s", "Parley-Verdict: trying")
                        .header("Parley-Missing"));
        set("orders/prod/pool", "2");
        assertEquals(Optional.empty(), server.get(PROD + ",eu").header("Parley-Missing"));
    }

    @Test
    void layersAreMergedFromTheSharedBaseToTheLastProfile() {
        List<String> layers = List.of(
                "application/_base", "orders/_base", "application/prod", "orders/prod", "application/eu", "orders/eu");
        for (String layer : layers) {
            set(layer + "/winner", '"' + layer + '"');
            assertEquals(layer, server.get(PROD + ",eu").json().path("winner").asString());
        }
        set("orders/default/winner", "\"default\"");
        set("orders-api/prod/other", "1");
        assertEquals("{\"winner\":\"orders/prod\"}", server.get(PROD).body());
        assertEquals(
                "{\"winner\":\"default\"}", server.get("/v1/config-apps/orders").body());
        assertEquals(
                layers.stream().map(layer -> layer + "/").toList(),
                server.get(PROD + ",eu&as=layers").json().findValuesAsString("prefix"));
        assertEquals(
                "[{\"name\":\"winner\",\"value\":\"orders/prod\",\"path\":\"orders/prod/winner\",\"hides\":[\"application/prod/winner\",\"orders/_base/winner\",\"application/_base/winner\"]}]",
                server.get(PROD + "&as=explain").json().path("values").toString());
    }

    @Test
    void aCachedMergeNamesTheRevisionOfEachRead() {
        long changed = set("orders/prod/pool", "1");
        assertEquals(
                changed, server.get(PROD + "&as=layers").json().path("revision").asLong());
        long later = server.put("/v1/kv/unrelated", "x").revision();
        assertEquals(
                later, server.get(PROD + "&as=layers").json().path("revision").asLong());
        set("orders/prod/pool", "2");
        assertEquals("{\"pool\":2}", server.get(PROD).body());
        assertEquals("{\"pool\":1}", server.get(PROD + "&revision=" + later).body());
    }

    @Test
    void withinALayerTheEntryThatChangedLastWins() {
        set("orders/prod/db/pool", "1");
        set("orders/prod/db.pool", "2");
        assertEquals("{\"db.pool\":2}", server.get(PROD).body());
        String known = knowing(PROD);
        set("orders/prod/db/pool", "1");
        assertEquals("{\"db.pool\":1}", server.get(PROD, known).body());
    }

    @Test
    void theTagOfAReleaseThatMergedByOtherRulesIsNotConfirmed() {
        set("orders/prod/http_proxy", "1");
        String released =
                LayerHashes.digest(List.of(new ConfigLayer("orders/prod/", Map.of("http_proxy", Bytes.utf8("1")))));
        assertEquals(
                200,
                server.get(PROD + "&as=env", "If-None-Match: \"" + released + "\"")
                        .status());
    }

    @Test
    void anEarlierRevisionCanBeRead() {
        long revision = set("orders/prod/pool", "1");
        set("orders/prod/pool", "2");
        assertEquals(
                "POOL='1'\n", server.get(PROD + "&as=env&revision=" + revision).body());
    }

    @Test
    void theTagCoversHiddenValuesAndNothingOutsideTheLayers() {
        set("orders/_base/pool", "1");
        set("orders/prod/pool", "2");
        String known = knowing(PROD);
        set("orders/dev/pool", "3");
        HttpReply unchanged = server.get(PROD, known, "Prefer: wait=0");
        assertEquals(304, unchanged.status());
        assertEquals(server.revision(), unchanged.revision());
        set("orders/_base/pool", "4");
        assertEquals(200, server.get(PROD, known).status());
    }

    /** The poll would outlast the test's own timeout, so only the change can end it. */
    private HttpReply pollDuring(String target, Runnable change) {
        String known = knowing(target, CANARY);
        var poll = CompletableFuture.supplyAsync(
                () -> server.get(target, known, CANARY, "Prefer: wait=300"), Thread.ofVirtual()::start);
        // The wait gives the poll time to arrive, and shows that a change elsewhere does not end it.
        set("orders/dev/noise", "1");
        assertEquals(304, server.get(target, known, CANARY, "Prefer: wait=1").status());
        assertFalse(poll.isDone());
        change.run();
        return poll.orTimeout(60, TimeUnit.SECONDS).join();
    }

    @ParameterizedTest
    @ValueSource(strings = {PROD, "/v1/config?prefix=orders/prod/&relative=true"})
    @Tag("slow")
    void deletionsAndRevertedRolloutsWakeALongPoll(String target) {
        set("orders/prod/pool", "1");
        set("orders/prod/old", "1");
        assertEquals(
                "{\"pool\":1}",
                pollDuring(target, () -> server.delete("/v1/config/orders/prod/old"))
                        .body());

        String original = knowing(target, CANARY);
        String rollout =
                "{\"changes\":[{\"path\":\"orders/prod/pool\",\"value\":2}],\"stages\":[{\"labels\":\"zone=a\",\"for\":\"1h\"}]}";
        assertEquals(
                "{\"pool\":2}",
                pollDuring(target, () -> server.post("/v1/config-rollouts", rollout))
                        .body());
        assertEquals("{\"pool\":1}", server.get(target).body());

        String id = server.get("/v1/config-rollouts")
                .json()
                .findValuesAsString("id")
                .getFirst();
        assertEquals(
                "{\"pool\":1}",
                pollDuring(target, () -> server.post("/v1/config-rollouts/" + id + ":abort", ""))
                        .body());
        assertEquals(original, knowing(target, CANARY));
    }

    @Test
    void clientsShareAMergeOnlyIfTheySeeTheSameValues() {
        set("orders/prod/pool", "1");
        String rollout =
                "{\"changes\":[{\"path\":\"orders/prod/pool\",\"value\":2}],\"stages\":[{\"labels\":\"zone=a\",\"for\":\"1h\"}]}";
        HttpReply first = pollDuring(PROD, () -> server.post("/v1/config-rollouts", rollout));
        String target = PROD + "&revision=" + first.revision();

        assertEquals("{\"pool\":2}", server.get(target, CANARY).body());
        assertEquals(
                "{\"pool\":1}",
                server.get(target, "Parley-Client: web-2,zone=b").body());
        assertEquals(
                "{\"pool\":2}",
                server.get(target, "Parley-Client: web-3,zone=a").body());
        assertEquals("{\"pool\":1}", server.get(target).body());
    }

    @Test
    void clientsShareABodyOnlyIfTheyAskForTheSameForm() {
        String target = PROD + "&revision=" + set("orders/prod/db/pool", "1");

        assertEquals("{\"db.pool\":1}", server.get(target).body());
        assertEquals("{\"db\":{\"pool\":1}}", server.get(target + "&as=tree").body());
        assertEquals("{\"db.pool\":1}", server.get(target).body());
    }

    @Test
    void aLongPollEndsWhenItsClientHangsUp() throws IOException {
        String request =
                "GET " + PROD + " HTTP/1.1\r\nHost: localhost\r\nPrefer: wait=300\r\n" + knowing(PROD) + "\r\n\r\n";
        try (Socket socket = server.connect()) {
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            socket.shutdownOutput();

            assertEquals(-1, socket.getInputStream().read());
        }
    }

    @Test
    void aLongPollEndsWhenTheNodeStops() {
        assertEquals(304, pollDuring(PROD, server.http()::stopServing).status());
    }

    @Test
    void aChangeOfTheSharedApplicationWakesALongPoll() {
        assertEquals(
                "{\"level\":1}",
                pollDuring(PROD, () -> set("application/_base/level", "1")).body());
    }

    @Test
    void aRelativeReadLeavesOutThePrefixInEveryForm() {
        set("shop/hosts", "[\"a\",\"b\"]");
        set("shop/db/a~1b", "{\"size\":5}");
        set("shopping/other", "1");
        String target = "/v1/config?prefix=shop&relative=true&as=";
        assertEquals(
                "{\"db/a~1b\":{\"size\":5},\"hosts\":[\"a\",\"b\"]}",
                server.get(target + "flat").body());
        assertEquals(
                "{\"db\":{\"a/b\":{\"size\":5}},\"hosts\":[\"a\",\"b\"]}",
                server.get(target + "tree").body());
        assertEquals(
                "\"db\":\n  \"a/b\": {\"size\":5}\n\"hosts\": [\"a\",\"b\"]\n",
                server.get(target + "yaml").body());
        assertEquals(
                "db.a/b.size=5\nhosts[0]=a\nhosts[1]=b\n",
                server.get(target + "properties").body());
        assertEquals(
                "DB_A_B_SIZE='5'\nHOSTS_0='a'\nHOSTS_1='b'\n",
                server.get(target + "env").body());
    }

    @Test
    void applicationsAreListedWithTheirProfiles() {
        for (String path : List.of(
                "a",
                "db/port",
                "orders/_base/a",
                "orders/prod/a",
                "orders/prod/b",
                "orders/x",
                "web/dev/a",
                "web/no%20name/a?allow=stray-path")) {
            set(path, "1");
        }
        assertEquals(
                "[{\"name\":\"orders\",\"profiles\":[\"_base\",\"prod\"]},{\"name\":\"web\",\"profiles\":[\"dev\"]}]",
                server.get("/v1/config-apps").json().path("applications").toString());
    }

    @Test
    void mergingCountsAgainstTheHeapShareOnlyWhileItLasts() {
        var config = new HttpConfig("127.0.0.1", 0, "n1", "test", "1", List.of()).withHeapBytes(3 << 20);
        try (TestServer small = TestServer.start(config)) {
            String value = '"' + "x".repeat(100_000) + '"';
            small.put("/v1/config/orders/prod/a", value);
            String known = "If-None-Match: " + small.get(PROD).header("ETag").orElseThrow();
            // This poll merges twice, and the share has room for one merge.
            assertEquals(304, small.get(PROD, known, "Prefer: wait=1").status());
            small.put("/v1/config/orders/prod/b", value);
            assertEquals("queue-full", small.get(PROD).problem());
        }
    }

    @Test
    void malformedRequestsAreRefused() {
        set("orders/prod/nul", "\"\\u0000\"");
        for (String target : List.of(
                "or%20ders",
                "orders?profiles=",
                "orders?profiles=a,,b",
                "orders?profiles=!prod",
                "orders?profiles=a/b",
                "orders?profiles=1,2,3,4,5,6,7,8,9",
                "orders?as=xml",
                "orders?secrets=yes",
                "orders?profiles=prod&as=env")) {
            assertEquals(400, server.get("/v1/config-apps/" + target).status(), target);
        }
    }
}
