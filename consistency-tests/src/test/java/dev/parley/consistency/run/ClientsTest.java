package dev.parley.consistency.run;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.consistency.checker.Checker;
import dev.parley.consistency.checker.StatsChecker;
import dev.parley.consistency.checker.Validity;
import dev.parley.consistency.cluster.Ability;
import dev.parley.consistency.cluster.Cluster;
import dev.parley.consistency.cluster.Endpoints;
import dev.parley.consistency.fault.Fault;
import dev.parley.consistency.json.Json;
import dev.parley.consistency.workload.Call;
import dev.parley.consistency.workload.Completion;
import dev.parley.consistency.workload.Workload;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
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

    @Test
    void operationsBeforeTheFirstFaultDoNotEndTheRun() throws InterruptedException {
        var outage = new Outage();
        try (var store = new StubStore(1, StubStore.Bug.NONE)) {
            var plan = new Plan("set", List.of("outage"), Duration.ofMillis(1), 1, 600, 11, Duration.ofSeconds(2));

            RunOutcome outcome = Runner.execute(
                    new Endpoints(store.urls()),
                    plan,
                    prefix -> outage,
                    Steps.underFaults(name -> Optional.of(outage)));

            assertEquals(Validity.VALID, outcome.verdict().answer());
            assertTrue(outage.hasRecovered, "the run ended while the cluster refused all writes");
        }
    }

    /** A fault, and a workload that succeeds before the fault and then again only some attempts after its end. */
    private static final class Outage implements Fault, Workload {
        private final AtomicInteger attemptsAfterTheEnd = new AtomicInteger();
        private volatile boolean hasSucceeded;
        private volatile boolean hasBegun;
        private volatile boolean hasFailed;
        private volatile boolean hasEnded;
        private volatile boolean hasRecovered;

        @Override
        public Ability needs() {
            return Ability.PROCESS;
        }

        @Override
        public String begin(Cluster cluster, Random random) {
            await().until(() -> hasSucceeded);
            hasBegun = true;
            await().until(() -> hasFailed);
            return "all nodes";
        }

        @Override
        public String evidence(Cluster cluster) {
            return "writes failed";
        }

        @Override
        public void end(Cluster cluster) {
            hasEnded = true;
        }

        @Override
        public Call next(int client, Random random) {
            return new Call("write", "k", Json.NULL, node -> {
                hasRecovered = hasEnded && attemptsAfterTheEnd.incrementAndGet() > 5;
                if (hasBegun && !hasRecovered) {
                    hasFailed = true;
                    return Completion.fail(Json.NULL, "no quorum");
                }
                hasSucceeded = true;
                return Completion.ok(Json.NULL);
            });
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
}
