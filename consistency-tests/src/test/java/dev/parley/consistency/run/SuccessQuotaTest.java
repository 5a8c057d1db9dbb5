package dev.parley.consistency.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.consistency.checker.Checker;
import dev.parley.consistency.checker.Validity;
import dev.parley.consistency.checker.Verdict;
import dev.parley.consistency.cluster.Ability;
import dev.parley.consistency.cluster.Cluster;
import dev.parley.consistency.cluster.Endpoints;
import dev.parley.consistency.fault.Fault;
import dev.parley.consistency.json.Json;
import dev.parley.consistency.workload.Call;
import dev.parley.consistency.workload.Completion;
import dev.parley.consistency.workload.RequiredOperation;
import dev.parley.consistency.workload.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Tag("slow")
@Execution(ExecutionMode.CONCURRENT)
class SuccessQuotaTest {
    @Test
    void aRunWithHardlyAnyWritesAfterItsFaultIsNotValid() throws InterruptedException {
        RunOutcome outcome = run(new Outages(2), List.of("a"));

        assertEquals(Validity.UNKNOWN, outcome.verdict().answer());
        assertTrue(
                outcome.remark().startsWith("Too few operations succeeded after the fault a (write: "),
                outcome::remark);
    }

    @Test
    void aSlowRecoveryMakesTheRunLongerAndNoOutageHasMoreThanTwoFaults() throws InterruptedException {
        var outages = new Outages(Integer.MAX_VALUE);

        RunOutcome outcome = run(outages, List.of("a", "b", "c"));

        assertEquals(Validity.VALID, outcome.verdict().answer(), outcome::remark);
        // With this seed, the first two faults form one outage.
        assertTrue(outages.writesBeforeFault.get(0) >= SuccessQuota.PER_OPERATION);
        assertTrue(outages.writesBeforeFault.get(2) >= SuccessQuota.PER_OPERATION);
        assertTrue(outages.writes >= SuccessQuota.PER_OPERATION);
    }

    private static RunOutcome run(Outages outages, List<String> faults) throws InterruptedException {
        try (var store = new StubStore(1, StubStore.Bug.NONE)) {
            var plan = new Plan("outages", faults, Duration.ofMillis(1), 1, 200, 11, Duration.ofSeconds(30));
            return Runner.execute(new Endpoints(store.urls()), plan, prefix -> outages, context -> {
                var injector = new FaultInjector(context, name -> Optional.of(outages));
                injector.start();
                // Stopping the clients ends the injector's wait as its timeout does, but without taking three minutes.
                context.clients().work(() -> injector.needsClients() && !outages.isExhausted());
                injector.stop();
                context.conclude(injector.evidence());
            });
        }
    }

    /** A fault and a workload. Reads always succeed. After each fault, ten writes fail, and then a limited number succeed. */
    private static final class Outages implements Fault, Workload {
        private final int writesAfterFault;
        private final List<Integer> writesBeforeFault = new ArrayList<>();
        private int refusalsLeft;
        private int writes;

        Outages(int writesAfterFault) {
            this.writesAfterFault = writesAfterFault;
        }

        synchronized boolean isExhausted() {
            return !writesBeforeFault.isEmpty() && writes >= writesAfterFault;
        }

        @Override
        public Ability needs() {
            return Ability.PROCESS;
        }

        @Override
        public synchronized String begin(Cluster cluster, Random random) {
            writesBeforeFault.add(writes);
            writes = 0;
            refusalsLeft = Integer.MAX_VALUE;
            return "all nodes";
        }

        @Override
        public String evidence(Cluster cluster) {
            return "writes failed";
        }

        @Override
        public synchronized void end(Cluster cluster) {
            refusalsLeft = 10;
        }

        @Override
        public Call next(int client, Random random) {
            return random.nextBoolean()
                    ? new Call("read", "k", Json.NULL, node -> Completion.ok(Json.NULL))
                    : new Call("write", "k", Json.NULL, node -> write());
        }

        private synchronized Completion write() {
            if (refusalsLeft-- > 0 || isExhausted()) {
                return Completion.fail(Json.NULL, "no quorum");
            }
            writes++;
            return Completion.ok(Json.NULL);
        }

        @Override
        public List<RequiredOperation> requiredOperations() {
            return List.of(RequiredOperation.named("write"), RequiredOperation.named("read"));
        }

        @Override
        public List<Call> lastReads() {
            return List.of();
        }

        @Override
        public Checker checker() {
            return (history, limits) -> Verdict.valid();
        }
    }
}
