package dev.parley.coordination.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.parley.coordination.process.PlacementPlanner.Plan;
import dev.parley.coordination.process.ProcessHost.Held;
import dev.parley.coordination.process.ProcessReconciler.Errand;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.ProcessCommand;
import dev.parley.store.storage.StateView;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A planner or reconciler that has followed the history must decide like a new one, which reads all processes. */
final class ProcessWorklistTest {
    private static final int SEEDS = 3;
    private static final int STEPS = 500;

    private record NoPremises() {}

    @Test
    @Tag("slow")
    void plansEqualThoseFromAllProcesses() {
        for (int seed = 0; seed < SEEDS; seed++) {
            var random = new Random(seed);
            var history = new RandomProcessHistory(random);
            var worklist = new ProcessWorklist();
            Set<String> draining = Set.of();
            for (int step = 0; step < STEPS; step++) {
                advance(history, random);
                if (random.nextInt(40) == 0) {
                    draining = Set.of("n" + random.nextInt(5));
                }
                StateView view = history.cluster.view().orElseThrow();
                long epoch = history.cluster.status().epoch();

                Plan plan = PlacementPlanner.decide(view, worklist, epoch, draining, 8);

                Plan expected = PlacementPlanner.decide(view, new ProcessWorklist(), epoch, draining, 8);
                assertEquals(expected, plan, "seed " + seed + ", step " + step);
                // Some commands get lost, and the next plan has to repeat them.
                plan.commands().stream()
                        .filter(command -> random.nextInt(4) > 0)
                        .forEach(history.cluster::submit);
            }
        }
    }

    @Test
    @Tag("slow")
    void errandsEqualThoseFromAllProcesses() {
        for (int seed = 0; seed < SEEDS; seed++) {
            var random = new Random(seed);
            var history = new RandomProcessHistory(random);
            var reconciler = new ProcessReconciler("n2");
            Set<Held> held = new HashSet<>();
            Set<Held> over = new HashSet<>();
            for (int step = 0; step < STEPS; step++) {
                advance(history, random);
                history.cluster.plan();
                StateView view = history.cluster.view().orElseThrow();
                boolean taking = random.nextInt(50) > 0;
                Set<Held> expectedOver = new HashSet<>(over);

                List<Errand> errands = reconciler.decide(view, held, over, taking);

                List<Errand> expected = new ProcessReconciler("n2").decide(view, held, expectedOver, taking);
                assertEquals(expected, errands, "seed " + seed + ", step " + step);
                assertEquals(expectedOver, over, "seed " + seed + ", step " + step);
                errands.stream().filter(errand -> random.nextBoolean()).forEach(errand -> carryOut(errand, held, over));
                endSome(held, over, random);
            }
        }
    }

    private static void advance(RandomProcessHistory history, Random random) {
        for (int i = random.nextInt(4); i > 0; i--) {
            history.step();
        }
    }

    private static void carryOut(Errand errand, Set<Held> held, Set<Held> over) {
        switch (errand) {
            case ProcessReconciler.Start start ->
                held.add(new Held(start.assignment().name(), start.assignment().token()));
            case ProcessReconciler.Stop stop -> over.add(stop.held());
            case ProcessReconciler.Move move -> over.add(move.held());
            case ProcessReconciler.Release release -> over.add(release.held());
        }
    }

    /** An instance that the watchdog stops is not marked as over, so that it starts again. */
    private static void endSome(Set<Held> held, Set<Held> over, Random random) {
        for (Held instance : List.copyOf(held)) {
            if (random.nextInt(100) == 0) {
                over.add(instance);
            }
            if (random.nextInt(over.contains(instance) ? 2 : 30) == 0) {
                held.remove(instance);
            }
        }
    }

    @Test
    void placingAndStartingAProcessReadsNothingOfTheSettledOnes() {
        assertEquals(readsForOneMoreProcess(10), readsForOneMoreProcess(100));
    }

    private static int readsForOneMoreProcess(int settled) {
        SteppedCluster cluster = clusterWith(settled);
        var worklist = new ProcessWorklist();
        var reconciler = new ProcessReconciler("n1");
        Set<Held> held = new HashSet<>();
        int reads = 0;
        for (int round = 0; round < 3; round++) {
            if (round == 2) {
                register(cluster, "new");
            }
            var planned = new CountingStateView(cluster);
            PlacementPlanner.decide(planned, worklist, cluster.status().epoch(), Set.of("n2"), Integer.MAX_VALUE)
                    .commands()
                    .forEach(cluster::submit);
            var reconciled = new CountingStateView(cluster);
            reconciler
                    .decide(reconciled, held, new HashSet<>(), true)
                    .forEach(errand -> carryOut(errand, held, new HashSet<>()));
            reads = planned.calls + planned.scannedKeys + reconciled.calls + reconciled.scannedKeys;
        }
        assertEquals(settled + 1, held.size());
        return reads;
    }

    @Test
    void startsBeyondTheLimitFollowInTheNextDecision() {
        SteppedCluster cluster = clusterWith(ProcessReconciler.STARTS_MAX + 1);
        PlacementPlanner.decide(
                        cluster.view().orElseThrow(),
                        new ProcessWorklist(),
                        cluster.status().epoch(),
                        Set.of("n2"),
                        Integer.MAX_VALUE)
                .commands()
                .forEach(cluster::submit);
        StateView view = cluster.view().orElseThrow();
        var reconciler = new ProcessReconciler("n1");
        Set<Held> held = new HashSet<>();
        Set<Held> over = new HashSet<>();

        reconciler.decide(view, held, over, true).forEach(errand -> carryOut(errand, held, over));

        assertEquals(ProcessReconciler.STARTS_MAX, held.size());
        assertEquals(1, reconciler.decide(view, held, over, true).size());
    }

    @Test
    void anUpdateThatFailedIsRepeatedInFull() {
        var failing = new AtomicBoolean();
        var worklist = new ProcessWorklist(entry -> {
            if (failing.get()) {
                throw new IllegalStateException("damaged tables");
            }
            return true;
        });
        StateView view = clusterWith(3).view().orElseThrow();
        worklist.update(view, new NoPremises());
        failing.set(true);
        assertThrows(IllegalStateException.class, () -> worklist.update(view, new Held("other premises", 1)));
        failing.set(false);

        worklist.update(view, new NoPremises());

        assertEquals(3, worklist.entries().size());
    }

    private static SteppedCluster clusterWith(int jobs) {
        var cluster = new SteppedCluster(EntryCodec.FORMAT_LEVEL, () -> 1_000, submission -> {});
        for (int i = 0; i < jobs; i++) {
            register(cluster, "job" + i);
        }
        return cluster;
    }

    private static void register(SteppedCluster cluster, String name) {
        cluster.submit(new ProcessCommand.PutProcess(name, TestProcesses.retried(Kinds.CRON, "{}")));
    }
}
