package dev.parley.http.cli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.cli.node.HeapPolicy.Action;
import dev.parley.http.cli.node.HeapPolicy.Sample;
import dev.parley.http.cli.node.HeapPolicy.Sizes;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Runs the policy against a model of the serial collector, with seeded random loads. */
final class HeapPolicySimulationTest {
    private static final long MIB = 1 << 20;
    private static final long SECOND = 1_000_000_000;
    private static final long SMALL_YOUNG_BYTES = 48 * MIB;
    private static final long LIVE_BYTES = 40 * MIB;
    private static final int SEEDS = 200;

    /** All figures are per second. */
    private record Load(double requests, double allocatedMib, double promotedMib) {
        static Load heavy(SplittableRandom random) {
            return new Load(random.nextDouble(5_000, 30_000), random.nextDouble(120, 400), random.nextDouble(1, 4));
        }

        static Load ordinary(SplittableRandom random) {
            return new Load(random.nextDouble(10, 500), random.nextDouble(1, 8), random.nextDouble(0.05, 0.3));
        }

        /** An idle node still answers probes and applies ticks. */
        static Load idle(SplittableRandom random) {
            return new Load(random.nextDouble(5), random.nextDouble(1), 0);
        }
    }

    private record Pause(Action action, long atNanos, double garbageMib) {}

    private static final class SimulatedNode {
        private final HeapPolicy policy;
        private long nanos;
        private long youngBytes = SMALL_YOUNG_BYTES;
        private double youngCollections = 100;
        private double garbageMib;
        private double garbageMibMax;
        private double activity;

        SimulatedNode(SplittableRandom random) {
            policy = new HeapPolicy(new Sizes(SMALL_YOUNG_BYTES, 1_365 * MIB, 32 * MIB), random::nextDouble);
        }

        /** Takes two samples a second, as {@link HeapSizer} does. */
        List<Pause> run(Load load, int seconds) {
            List<Pause> pauses = new ArrayList<>();
            for (int sample = 0; sample < 2 * seconds; sample++) {
                nanos += SECOND / 2;
                activity += load.requests() / 2;
                youngCollections += load.allocatedMib() / 2 * MIB / youngBytes;
                garbageMib += load.promotedMib() / 2;
                garbageMibMax = Math.max(garbageMibMax, garbageMib);
                long oldBytes = LIVE_BYTES + (long) (garbageMib * MIB);
                policy.next(new Sample(
                                nanos, oldBytes, LIVE_BYTES, youngBytes, (long) youngCollections, 0, (long) activity))
                        .ifPresent(action -> pauses.add(perform(action)));
            }
            return pauses;
        }

        private Pause perform(Action action) {
            var pause = new Pause(action, nanos, garbageMib);
            youngBytes = action == Action.SHRINK ? SMALL_YOUNG_BYTES : policy.workingYoungBytes();
            garbageMib = 0;
            policy.done(action, nanos, nanos + SECOND / 12);
            return pause;
        }
    }

    private static void afterAHeavyLoad(BiConsumer<SimulatedNode, SplittableRandom> check) {
        for (int seed = 0; seed < SEEDS; seed++) {
            var random = new SplittableRandom(seed);
            var node = new SimulatedNode(random.split());
            node.run(Load.heavy(random), random.nextInt(20, 300));
            try {
                assertTrue(node.youngBytes > SMALL_YOUNG_BYTES, "the load did not expand the heap");
                check.accept(node, random);
            } catch (AssertionError failure) {
                throw new AssertionError("seed " + seed + ": " + failure.getMessage(), failure);
            }
        }
    }

    private static List<Action> actions(List<Pause> pauses) {
        return pauses.stream().map(Pause::action).toList();
    }

    @Test
    void aNodeUnderTrafficPausesOnlyForGarbage() {
        afterAHeavyLoad((node, random) -> {
            for (Pause pause : node.run(Load.ordinary(random), 3_600)) {
                assertTrue(pause.garbageMib() >= 96, pause.toString());
            }
        });
    }

    @Test
    void garbageStaysBoundedUnderTraffic() {
        afterAHeavyLoad((node, random) -> {
            node.run(Load.ordinary(random), 3_600);
            assertTrue(node.garbageMibMax <= 150, node.garbageMibMax + " MiB of garbage");
        });
    }

    @Test
    void aCollectionUnderOrdinaryTrafficAlsoShrinksTheHeap() {
        afterAHeavyLoad((node, random) -> {
            node.run(Load.ordinary(random), 7_200);
            assertEquals(SMALL_YOUNG_BYTES, node.youngBytes);
        });
    }

    @Test
    void aNodeShrinksOnceAfterItsTrafficHasEnded() {
        afterAHeavyLoad((node, random) -> {
            var trafficWithoutGarbage = new Load(300, 4, 0);
            node.run(trafficWithoutGarbage, 20);
            assertEquals(List.of(), node.run(trafficWithoutGarbage, random.nextInt(100, 600)));

            Load idle = Load.idle(random);
            assertEquals(List.of(), node.run(idle, 55));
            assertEquals(List.of(Action.SHRINK), actions(node.run(idle, 130)));
            assertEquals(List.of(), node.run(idle, 3_600));
        });
    }

    @Test
    void aCounterThatStartsOverDoesNotMakeABusyNodeLookIdle() {
        afterAHeavyLoad((node, random) -> {
            var trafficWithoutGarbage = new Load(300, 4, 0);
            node.run(trafficWithoutGarbage, 20);
            node.activity = 0;
            assertEquals(List.of(), node.run(trafficWithoutGarbage, 600));
        });
    }

    @Test
    void nodesWithTheSameLoadRarelyPauseTogether() {
        List<List<Pause>> first = new ArrayList<>();
        List<List<Pause>> second = new ArrayList<>();
        for (int seed = 0; seed < SEEDS; seed++) {
            var random = new SplittableRandom(seed);
            List<Load> loads = List.of(Load.heavy(random), Load.idle(random), Load.ordinary(random));
            first.add(pausesUnder(loads, random.split()));
            second.add(pausesUnder(loads, random.split()));
        }
        for (Action action : List.of(Action.EXPAND, Action.COLLECT, Action.SHRINK)) {
            long all = 0;
            long together = 0;
            for (int seed = 0; seed < SEEDS; seed++) {
                List<Long> others = times(second.get(seed), action).boxed().toList();
                all += times(first.get(seed), action).count();
                together +=
                        times(first.get(seed), action).filter(others::contains).count();
            }
            // An expansion has only ten samples to choose from, and the other actions have many more.
            int percentMax = action == Action.EXPAND ? 20 : 5;
            assertTrue(all >= SEEDS && 100 * together <= percentMax * all, action + ": " + together + " of " + all);
        }
    }

    private static List<Pause> pausesUnder(List<Load> loads, SplittableRandom random) {
        var node = new SimulatedNode(random);
        List<Pause> pauses = new ArrayList<>();
        loads.forEach(load -> pauses.addAll(node.run(load, 600)));
        return pauses;
    }

    private static LongStream times(List<Pause> pauses, Action action) {
        return pauses.stream().filter(pause -> pause.action() == action).mapToLong(Pause::atNanos);
    }
}
