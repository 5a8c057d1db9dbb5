package dev.parley.consistency.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.consistency.checker.Finding;
import dev.parley.consistency.checker.Validity;
import dev.parley.consistency.checker.Verdict;
import dev.parley.consistency.cluster.Ability;
import dev.parley.consistency.cluster.Cluster;
import dev.parley.consistency.cluster.ClusterException;
import dev.parley.consistency.fault.Fault;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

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

    private static Verdict runTwice(SlowRestart restart) throws InterruptedException {
        try (var store = new StubStore(1, StubStore.Bug.NONE)) {
            store.reportReadyWhen(restart::probe);
            var plan = new Plan("set", List.of("a", "b"), Duration.ofMillis(1), 1, 100, SEED, Duration.ofSeconds(30));
            return StubRuns.runSteps(store.urls(), plan, Steps.underFaults(name -> Optional.of(restart)))
                    .verdict();
        }
    }

    /** The first restart takes so long that the node becomes ready only some probes after the next attempt. */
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
