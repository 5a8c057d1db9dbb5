package dev.parley.consistency.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.consistency.checker.Finding;
import dev.parley.consistency.checker.Validity;
import dev.parley.consistency.checker.Verdict;
import dev.parley.consistency.cluster.Ability;
import dev.parley.consistency.cluster.Cluster;
import dev.parley.consistency.cluster.ClusterException;
import dev.parley.consistency.cluster.Polling;
import dev.parley.consistency.fault.Fault;
import dev.parley.consistency.fault.FaultJournal;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Tag("slow")
@Execution(ExecutionMode.CONCURRENT)
class FaultInjectorTest {
    /** With this seed, the second fault follows the first without a wait for recovery, which keeps the tests short. */
    private static final long SEED = 11;

    @Test
    void aFaultThatFindsTheClusterStillRecoveringIsRepeatedAfterTheRecovery() throws InterruptedException {
        var restart = new SlowRestart(true);

        Verdict verdict = runTwice(restart);

        assertEquals(Validity.VALID, verdict.answer(), verdict::toString);
        assertEquals(3, restart.attempts);
    }

    @Test
    void aFaultThatAlsoFailsAfterTheRecoveryLeavesTheRunWithoutAVerdict() throws InterruptedException {
        var restart = new SlowRestart(false);

        Verdict verdict = runTwice(restart);

        assertEquals(Validity.UNKNOWN, verdict.answer());
        assertEquals(
                List.of("no-evidence"),
                verdict.findings().stream().map(Finding::kind).toList());
        assertEquals(3, restart.attempts);
    }

    @Test
    void theClientsKeepWorkingForARepeatedFaultThatWaitsForThem() throws InterruptedException {
        try (var store = new StubStore(1, StubStore.Bug.NONE)) {
            var plan = new Plan("set", List.of("a"), Duration.ofSeconds(3), 1, 100, SEED, Duration.ofSeconds(30));
            var fault = new OutlastingFault(plan.time());

            StubRuns.runSteps(store.urls(), plan, Steps.underFaults(name -> Optional.of(fault)));

            assertEquals(fault.begun, fault.finished);
        }
    }

    private static Verdict runTwice(SlowRestart restart) throws InterruptedException {
        try (var store = new StubStore(1, StubStore.Bug.NONE)) {
            store.reportReadyWhen(restart::probe);
            var plan = new Plan("set", List.of("a", "b"), Duration.ofMillis(1), 1, 100, SEED, Duration.ofSeconds(30));
            return StubRuns.runSteps(store.urls(), plan, Steps.underFaults(name -> Optional.of(restart)))
                    .verdict();
        }
    }

    /** When this fault is repeated, it waits until the run's time is over, and then for more operations of the clients. */
    private static final class OutlastingFault implements Fault {
        private final Duration runTime;
        private FaultJournal journal;
        private int begun;
        private int finished;

        OutlastingFault(Duration runTime) {
            this.runTime = runTime;
        }

        @Override
        public Ability needs() {
            return Ability.PROCESS;
        }

        @Override
        public void attach(FaultJournal journal) {
            this.journal = journal;
        }

        @Override
        public String begin(Cluster cluster, Random random) {
            if (++begun > 1) {
                LockSupport.parkNanos(runTime.toNanos());
            }
            int target = journal.history().events().size() + 10;
            Polling.require(
                    () -> journal.history().events().size() >= target, Duration.ofSeconds(30), "the clients stopped");
            finished++;
            return "all nodes";
        }

        @Override
        public String evidence(Cluster cluster) {
            return "the clients made progress";
        }

        @Override
        public void end(Cluster cluster) {}
    }

    /** Simulates a slow restart: the node stays unready until the third readiness probe after the second attempt. */
    private static final class SlowRestart implements Fault {
        private final boolean isRepeatable;
        private final AtomicInteger probesUntilReady = new AtomicInteger(3);
        private volatile int attempts;

        SlowRestart(boolean isRepeatable) {
            this.isRepeatable = isRepeatable;
        }

        boolean probe() {
            return attempts == 0 || (attempts > 1 && probesUntilReady.decrementAndGet() <= 0);
        }

        @Override
        public Ability needs() {
            return Ability.PROCESS;
        }

        @Override
        public String begin(Cluster cluster, Random random) {
            int earlier = attempts;
            attempts = earlier + 1;
            if (earlier > 0 && (probesUntilReady.get() > 0 || !isRepeatable)) {
                throw new ClusterException("the node could not be restarted");
            }
            return "n1";
        }

        @Override
        public String evidence(Cluster cluster) {
            return "n1 restarted";
        }

        @Override
        public void end(Cluster cluster) {}
    }
}
