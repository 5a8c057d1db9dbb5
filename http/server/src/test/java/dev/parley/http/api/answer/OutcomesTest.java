package dev.parley.http.api.answer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.FixedView;
import dev.parley.http.server.FixedReplica;
import dev.parley.http.server.HttpReply;
import dev.parley.http.server.TestServer;
import dev.parley.store.command.Command;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.ReservationCommand;
import dev.parley.store.command.Submission;
import dev.parley.store.config.CommitGuard;
import dev.parley.store.data.Key;
import dev.parley.store.replica.Replica.Reading;
import dev.parley.store.replica.Replica.Refusal;
import dev.parley.store.replica.Replica.Result;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class OutcomesTest {
    private static HttpReply put(Function<Submission, Result> results) {
        try (TestServer server = serve(results, Refusal.NOT_READY)) {
            return server.put("/v1/kv/k", "x");
        }
    }

    private static TestServer serve(Function<Submission, Result> results, Refusal refusal) {
        return TestServer.listen(new FixedReplica(results, new Reading.Unavailable(refusal)), List.of(), Set.of());
    }

    @Test
    void onlyAWriteThatMayHaveHappenedIsAGatewayTimeout() {
        HttpReply reply = put(submission -> new Result.Unknown());
        assertEquals(504, reply.status());
        assertEquals("unknown-outcome", reply.problem());
        assertEquals("unknown", reply.json().get("outcome").asString());
        assertFalse(reply.header("Retry-After").isPresent());
    }

    @ParameterizedTest
    @EnumSource(Refusal.class)
    void aRefusalOfTheNodeIsDefinite(Refusal why) {
        try (TestServer server = serve(submission -> new Result.NotApplied(why), why)) {
            HttpReply write = server.put("/v1/kv/k", "x");
            int expected =
                    switch (why) {
                        case NO_RIGHT -> 403;
                        case TOO_LARGE -> 413;
                        case DISK_FULL, ENSEMBLE_QUOTA -> 507;
                        default -> 503;
                    };
            assertEquals(expected, write.status());
            assertEquals("not-applied", write.json().get("outcome").asString());
            assertEquals(write.status() == 503, write.header("Retry-After").isPresent());
            assertEquals(77, write.revision());
            HttpReply read = server.get("/v1/kv/k");
            assertFalse(read.json().has("outcome"));
            assertEquals(write.problem(), read.problem());
        }
    }

    @Test
    void aBoundOfTheClusterIsAConflict() {
        HttpReply reply = put(submission -> new Result.Decided(new Outcome.LimitReached("leases", 5), 78));
        assertEquals(409, reply.status());
        assertEquals("limit-reached", reply.problem());
        assertEquals(78, reply.revision());
    }

    @Test
    void aRefusalAtALimitSaysWhatIsFull() {
        assertLimitRefusal(new Outcome.LimitReached("roles", 1_000, true), "share", "own share is used up");
        assertLimitRefusal(new Outcome.LimitReached("roles", 1_200), "cluster", "the cluster is full");
        assertLimitRefusal(new Outcome.LimitReached("keys-per-lease", 7), "", "7 keys-per-lease has been reached.");
    }

    private void assertLimitRefusal(Outcome.LimitReached reached, String exhausted, String words) {
        var problem = put(submission -> new Result.Decided(reached, 78)).json();
        assertEquals(reached.limit(), problem.path("limit").asString());
        assertEquals(exhausted, problem.path("exhausted").asString());
        assertTrue(problem.path("detail").asString().contains(words), problem::toString);
    }

    @Test
    void aBugIsAFaultWithoutAStackTraceAndIsCounted() {
        try (TestServer server = serve(
                submission -> {
                    throw new IllegalStateException("secret");
                },
                Refusal.NOT_READY)) {
            HttpReply reply = server.put("/v1/kv/k", "x");
            assertEquals(500, reply.status());
            assertEquals("internal", reply.problem());
            assertEquals("unknown", reply.json().get("outcome").asString());
            assertFalse(reply.body().contains("secret"), reply::toString);
            assertTrue(reply.json().has("request_id"));
            assertEquals(1, server.http().faults());
        }
    }

    @Test
    void aSplitDeleteThatStopsInTheMiddleIsUnknownAndSaysHowFarItCame() {
        for (Result last : List.of(
                new Result.Unknown(),
                new Result.NotApplied(Refusal.NO_QUORUM),
                new Result.Decided(new Outcome.Denied("write key a*"), 6))) {
            Deque<Result> results = new ArrayDeque<>(List.of(
                    new Result.Decided(new Outcome.DeletedSome(5, 10_000), 5),
                    new Result.Decided(new Outcome.DeletedSome(6, 10_000), 6),
                    last));
            try (TestServer server = serve(submission -> results.pop(), Refusal.NOT_READY)) {
                HttpReply reply = server.delete("/v1/kv?prefix=a");
                assertEquals(504, reply.status());
                assertEquals("unknown", reply.json().get("outcome").asString());
                assertEquals(20_000, reply.json().get("deleted").asLong());
                assertEquals(2, reply.json().get("split").asLong());
            }
        }
    }

    @Test
    void etcdsApiReportsASplitDeleteThatIsRefusedInTheMiddleAsATimeout() {
        Deque<Result> results = new ArrayDeque<>(List.of(
                new Result.Decided(new Outcome.DeletedSome(5, 10_000), 5),
                new Result.Decided(new Outcome.Denied("write key a*"), 5)));
        Reading reading = new Reading.Ready(FixedView.ofPuts("k", 4, 0), 0);
        try (TestServer server =
                TestServer.listen(new FixedReplica(submission -> results.pop(), reading), List.of(), Set.of())) {
            HttpReply reply = server.post("/v3/kv/deleterange", "{\"key\":\"YQ==\",\"range_end\":\"Yg==\"}");
            assertEquals(
                    "etcdserver: request timed out", reply.json().get("message").asString());
            assertTrue(results.isEmpty());
        }
    }

    /** The configuration changed after the first judgement; what is remembered of that must not stand for the second. */
    @Test
    void aSchemaIsJudgedAgainUnderItsIdempotencyKeyAndItsAnswerToldAgain() {
        Deque<Outcome> outcomes =
                new ArrayDeque<>(List.of(CommitGuard.overtakenSchema(Key.of("a")), new Outcome.SchemaStored(6, true)));
        Map<String, Outcome> remembered = new HashMap<>();
        Function<Submission, Result> results = submission -> {
            if (submission.command() instanceof ReservationCommand) {
                return new Result.Decided(new Outcome.Acknowledged(), 5);
            }
            String key = submission.idempotency().orElseThrow().key();
            Outcome outcome =
                    remembered.containsKey(key) ? new Outcome.Replayed(5, remembered.get(key)) : outcomes.pop();
            remembered.putIfAbsent(key, outcome);
            return new Result.Decided(outcome, 6);
        };
        Reading reading = new Reading.Ready(FixedView.ofPuts("k", 5, 0), 0);
        try (TestServer server = TestServer.listen(new FixedReplica(results, reading), List.of(), Set.of())) {
            HttpReply stored = server.put("/v1/config-schemas/a", "{}", "Idempotency-Key: k");
            assertEquals(201, stored.status(), stored::toString);
            assertFalse(stored.header("Idempotent-Replay").isPresent());
            HttpReply again = server.put("/v1/config-schemas/a", "{}", "Idempotency-Key: k");
            assertEquals(201, again.status(), again::toString);
            assertEquals("true", again.header("Idempotent-Replay").orElseThrow());
        }
    }

    @Test
    void anUnknownLineOfABulkLoadIsCountedAsSuch() {
        try (TestServer server = serve(
                submission -> submission.command() instanceof Command.Delete
                        ? new Result.Unknown()
                        : new Result.NotApplied(Refusal.QUEUE_FULL),
                Refusal.NOT_READY)) {
            HttpReply reply =
                    server.post("/v1/bulk", "{\"put\":{\"key\":\"a\",\"value\":\"\"}}\n{\"delete\":{\"key\":\"a\"}}\n");
            List<String> lines = reply.body().lines().toList();
            assertTrue(lines.get(0).contains("queue-full"), lines::toString);
            assertTrue(lines.get(1).contains("\"outcome\":\"unknown\""), lines::toString);
            assertEquals("{\"lines\":2,\"applied\":0,\"refused\":1,\"unknown\":1}", lines.get(2));
        }
    }
}
