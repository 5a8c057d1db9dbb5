package dev.parley.http.api.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.process.Kind;
import dev.parley.coordination.process.Kinds;
import dev.parley.coordination.process.ProcessHost;
import dev.parley.coordination.process.kind.InstalledKinds;
import dev.parley.coordination.process.kind.ProcessFactory;
import dev.parley.http.server.HttpReply;
import dev.parley.http.server.TestServer;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.replica.SingleNode;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.Processes;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Each test begins just below the level of the rules. No process is ever placed. */
final class SpecificationRulesTest {
    private static final String RAISED_LIMIT = limit("\"restarts\":20");

    private final SingleNode node = SingleNode.atLevel(EntryCodec.LEVEL_OF_SAFE_DEFAULTS - 1);
    private final TestServer server = TestServer.start(node.replica(), System::nanoTime, new Jobs());

    @AfterEach
    void close() {
        server.close();
        node.close();
    }

    private static String job(String schedule) {
        return "{\"kind\":\"cron\",\"arguments\":{\"schedule\":\"" + schedule + "\",\"zone\":\"Asia/Tokyo\"}}";
    }

    private static String limit(String intensity) {
        return "{\"kind\":\"cron\",\"restart_intensity\":{" + intensity + "}}";
    }

    private static String with(String field, String body) {
        return "{" + field + "," + body.substring(1);
    }

    private HttpReply put(String name, String body) {
        return server.put("/v1/processes/" + name, body);
    }

    private HttpReply update(String name, String body) {
        return server.post("/v1/processes/" + name + ":update", body);
    }

    private HttpReply singleton(String name, String body) {
        return server.post("/v1/singletons", with("\"name\":\"" + name + "\",\"wait_for\":\"registered\"", body));
    }

    private JsonNode batch(String name, String body) {
        return server.post("/v1/processes:batch", "{\"items\":[" + with("\"name\":\"" + name + "\"", body) + "]}")
                .json()
                .at("/results/0");
    }

    /** Registers the body in all three ways, under the name with a suffix. */
    private void assertStatusEverywhere(int status, String name, String body) {
        assertEquals(status, put(name + "-put", body).status(), body);
        assertEquals(status, singleton(name + "-singleton", body).status(), body);
        assertEquals(status, batch(name + "-batch", body).path("status").asInt(), body);
    }

    private boolean isRetried(String name) {
        try (StateView view = node.replica().view().orElseThrow()) {
            return Processes.find(view, name).orElseThrow().specification().isRetried();
        }
    }

    private String shownSpecification(String name) {
        return server.get("/v1/processes/" + name).json().path("specification").toString();
    }

    @Test
    void aScheduleThatVersion15ReadsDifferentlyWaitsForTheUpgrade() {
        List<String> schedules = List.of("0 0/1 * * * ?", "0 9 * * SUN-THU", "0 9 ? * MON", "@manual");
        assertStatusEverywhere(201, "plain", job("0 0/2 * * * ?"));
        for (String schedule : schedules) {
            assertStatusEverywhere(503, "new", job(schedule));
            assertEquals(503, update("plain-put", job(schedule)).status());
        }

        node.useNewestFormat();
        schedules.forEach(schedule -> assertStatusEverywhere(201, "new" + schedules.indexOf(schedule), job(schedule)));
    }

    @Test
    void aDateThatNeverComesIsRefusedUnlessItIsStored() {
        String never = job("0 0 30 2 *");
        assertStatusEverywhere(201, "stored", never);
        node.useNewestFormat();

        assertStatusEverywhere(422, "new", never);
        assertTrue(put("new", never).body().contains("use @manual"));
        assertEquals(
                "/items/0/arguments/schedule",
                batch("new", never).at("/problem/field").asString());
        assertStatusEverywhere(201, "rare", job("0 0 29 2 *"));
        assertEquals(422, update("rare-put", never).status());

        assertStatusEverywhere(200, "stored", never);
        assertEquals(200, update("stored-put", with("\"tags\":[\"a\"]", never)).status());
    }

    @Test
    void responsesHaveTheNextRun() {
        node.useNewestFormat();
        Instant before = Instant.now();
        String next = put("leap", job("0 12 29 2 *")).json().path("next_run").asString();
        assertTrue(next.endsWith("-02-29T03:00:00.000Z") && Instant.parse(next).isAfter(before), next);
        assertEquals(
                next, server.get("/v1/processes/leap").json().path("next_run").asString());
        assertEquals(
                next, server.get("/v1/processes").json().at("/items/0/next_run").asString());

        server.post("/v1/processes/leap:stop", "");
        assertTrue(server.get("/v1/processes/leap").json().get("next_run").isNull());
        assertTrue(put("manual", job("@manual")).json().get("next_run").isNull());
    }

    @Test
    void aPermanentProcessIsRetriedWhateverItsLimit() {
        node.useNewestFormat();
        assertStatusEverywhere(201, "raised", RAISED_LIMIT);
        assertTrue(isRetried("raised-put") && isRetried("raised-singleton") && isRetried("raised-batch"));
        assertStatusEverywhere(200, "raised", RAISED_LIMIT);

        put("edited", limit(""));
        update("edited", shownSpecification("edited").replace("\"restarts\":5", "\"restarts\":20"));
        assertTrue(isRetried("edited"));

        put("failing", limit("\"restarts\":20,\"on_limit\":\"fail\""));
        put("transient", with("\"restart\":\"transient\"", RAISED_LIMIT));
        assertFalse(isRetried("failing") || isRetried("transient"));
    }

    @Test
    void aStoredLimitKeepsItsMeaningUntilItIsReplaced() {
        assertStatusEverywhere(201, "stored", RAISED_LIMIT);
        node.useNewestFormat();

        assertStatusEverywhere(200, "stored", RAISED_LIMIT);
        assertEquals(
                409,
                put("stored-put", limit("\"restarts\":20,\"on_limit\":\"retry\""))
                        .status());
        assertEquals(
                200,
                update("stored-put", shownSpecification("stored-put").replace("10s", "20s"))
                        .status());
        assertFalse(isRetried("stored-put") || isRetried("stored-singleton") || isRetried("stored-batch"));

        update("stored-put", RAISED_LIMIT);
        assertTrue(isRetried("stored-put"));
    }

    /** Knows the kind cron, and accepts all its arguments. */
    private static final class Jobs implements ProcessService, ProcessFactory {
        private final Kinds kinds = InstalledKinds.with(List.of(InstalledKinds.of(this)));

        @Override
        public Kinds kinds() {
            return kinds;
        }

        @Override
        public Optional<ProcessHost> host() {
            return Optional.empty();
        }

        @Override
        public String kind() {
            return Kinds.CRON;
        }

        @Override
        public List<Kind.Fault> faults(String argumentsJson) {
            return List.of();
        }

        @Override
        public Work create(Instance instance) {
            throw new UnsupportedOperationException();
        }
    }
}
