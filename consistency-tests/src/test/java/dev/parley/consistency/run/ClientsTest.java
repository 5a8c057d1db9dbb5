package dev.parley.consistency.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.consistency.checker.Checker;
import dev.parley.consistency.checker.StatsChecker;
import dev.parley.consistency.checker.Validity;
import dev.parley.consistency.cluster.Endpoints;
import dev.parley.consistency.json.Json;
import dev.parley.consistency.workload.Call;
import dev.parley.consistency.workload.Completion;
import dev.parley.consistency.workload.Workload;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class ClientsTest {
    private final AtomicInteger attempts = new AtomicInteger();

    private final class UnavailableAtFirst implements Workload {
        @Override
        public Call next(int client, Random random) {
            return new Call(
                    "write",
                    "k",
                    Json.NULL,
                    node -> attempts.incrementAndGet() < 5
                            ? Completion.fail(Json.NULL, "no quorum")
                            : Completion.ok(Json.NULL));
        }

        @Override
        public List<Call> lastReads() {
            return List.of();
        }

        @Override
        public Checker checker() {
            return new StatsChecker();
        }
    }

    @Test
    void aRunWithFaultsContinuesUntilEveryKindOfOperationHasSucceeded() throws InterruptedException {
        try (var store = new StubStore(1, StubStore.Bug.NONE)) {
            var plan = new Plan("set", List.of("kill"), Duration.ofMillis(1), 1, 600, 11, Duration.ofSeconds(2), 100);

            RunOutcome outcome = Runner.execute(
                    new Endpoints(store.urls()), plan, prefix -> new UnavailableAtFirst(), context -> context.clients()
                            .work(() -> attempts.get() == 0));

            assertEquals(Validity.VALID, outcome.verdict().answer());
            assertEquals(5, attempts.get());
        }
    }
}
