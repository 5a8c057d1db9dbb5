package dev.parley.coordination.health;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.health.DiskStatus.State;
import dev.parley.coordination.health.StallPolicy.Cluster;
import dev.parley.coordination.health.StallPolicy.Decision;
import dev.parley.coordination.health.StallPolicy.Observation;
import dev.parley.store.Tier;
import dev.parley.store.disk.FileKind;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class StallPolicyTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final Duration STEP = Duration.ofMillis(100);
    private static final long BYTES_MAX = 1_000;
    private static final Set<String> THREE = Set.of("a", "b", "c");
    private static final Cluster HEALTHY = new Cluster("a", Set.of("b", "c"), THREE);
    private static final Cluster LAST_MAJORITY = new Cluster("a", Set.of("b"), THREE);
    private static final Observation IDLE = new Observation(Map.of(), Duration.ZERO, 0);

    private final StallPolicy policy = new StallPolicy(TIMEOUT, BYTES_MAX, 0);
    private long nowNanos;

    private static Observation call(FileKind kind, Duration age) {
        return new Observation(Map.of(kind, age), Duration.ZERO, 0);
    }

    private Decision step(Observation seen, Cluster cluster) {
        nowNanos += STEP.toNanos();
        return policy.decide(seen, () -> cluster, nowNanos);
    }

    /** Returns the last decision. The function is given the time since the first step. */
    private Decision run(int millis, Function<Duration, Observation> seen, Cluster cluster) {
        Decision last = null;
        for (int elapsed = 100; elapsed <= millis; elapsed += 100) {
            last = step(seen.apply(Duration.ofMillis(elapsed)), cluster);
        }
        return last;
    }

    @ParameterizedTest
    @EnumSource
    void onlyAStallOfEssentialFilesMakesTheNodeStepAside(FileKind kind) {
        Decision early = run(1_900, age -> call(kind, age), HEALTHY);
        assertEquals(new Decision(kind.isEssential() ? State.SLOW : State.WORKING, Set.of(), false), early);
        State expected = kind.isEssential() ? State.STEPPED_ASIDE : State.WORKING;
        assertEquals(new Decision(expected, Set.of(kind), kind.isEssential()), step(call(kind, TIMEOUT), HEALTHY));
    }

    @Test
    void theNodeReturnsByItselfButNotBeforeTheElectionIsOver() {
        run(2_000, age -> call(FileKind.ZOOKEEPER, age), HEALTHY);
        assertTrue(run(900, age -> IDLE, HEALTHY).leavesQuorum());
        assertEquals(new Decision(State.WORKING, Set.of(), false), step(IDLE, HEALTHY));
    }

    @Test
    void aLoneNodeKeepsTrying() {
        var alone = new Cluster("a", Set.of(), Set.of("a"));
        assertEquals(
                new Decision(State.STALLED, Set.of(FileKind.TABLES), false),
                run(60_000, age -> call(FileKind.TABLES, age), alone));
    }

    @Test
    void aServerOfTheLastMajorityKeepsVoting() {
        assertEquals(
                new Decision(State.STALLED, Set.of(FileKind.ZOOKEEPER), false),
                run(5_000, age -> call(FileKind.ZOOKEEPER, age), LAST_MAJORITY));
        assertEquals(
                new Decision(State.STEPPED_ASIDE, Set.of(FileKind.TABLES), false),
                run(5_000, age -> call(FileKind.TABLES, age), LAST_MAJORITY));
    }

    @Test
    void aServerRejoinsWhenAnotherVoterFails() {
        assertTrue(run(5_000, age -> call(FileKind.TABLES, age), HEALTHY).leavesQuorum());
        assertFalse(step(call(FileKind.TABLES, Duration.ofSeconds(6)), LAST_MAJORITY)
                .leavesQuorum());
    }

    @Test
    void aNodeOfAnExternalEnsembleNeedsOnlyOneHealthyNode() {
        var external = new Cluster("a", Set.of("b"), Set.of());
        assertTrue(run(2_000, age -> call(FileKind.TABLES, age), external).disconnects());
    }

    @Test
    void aBlockedReplicaCountsAsStalledTables() {
        assertFalse(
                run(9_900, age -> new Observation(Map.of(), age, 0), HEALTHY).disconnects());
        assertEquals(
                new Decision(State.STEPPED_ASIDE, Set.of(FileKind.TABLES), true),
                step(new Observation(Map.of(), Duration.ofSeconds(10), 0), HEALTHY));
    }

    @Test
    void aBacklogKeepsTheServerAwayUntilAllOfItIsWritten() {
        assertFalse(step(new Observation(Map.of(), Duration.ZERO, BYTES_MAX), HEALTHY)
                .leavesQuorum());
        assertTrue(step(new Observation(Map.of(), Duration.ZERO, BYTES_MAX + 1), LAST_MAJORITY)
                .leavesQuorum());
        assertTrue(run(5_000, age -> new Observation(Map.of(), Duration.ZERO, 1), HEALTHY)
                .leavesQuorum());
        assertFalse(step(IDLE, HEALTHY).leavesQuorum());
    }

    @Test
    void aPauseOfTheProcessNeitherBeginsNorEndsAStall() {
        Duration pause = Duration.ofSeconds(30);
        nowNanos += pause.toNanos();
        assertEquals(
                State.WORKING,
                step(new Observation(Map.of(FileKind.ZOOKEEPER, pause), pause, 0), HEALTHY)
                        .state());

        assertTrue(run(5_000, age -> call(FileKind.ZOOKEEPER, pause.plus(age)), HEALTHY)
                .leavesQuorum());
        nowNanos += pause.toNanos();
        assertTrue(step(call(FileKind.ZOOKEEPER, pause), HEALTHY).leavesQuorum());
    }

    /** The nodes exchange their states with a delay of up to 500 ms, as real nodes do. */
    @Test
    void aMajorityAlwaysStaysAndAStalledMinorityAlwaysLeaves() {
        for (int seed = 0; seed < Tier.seeds(2_000); seed++) {
            var random = new SplittableRandom(seed);
            List<String> nodes = List.of("a", "b", "c", "d", "e").subList(0, random.nextBoolean() ? 3 : 5);
            Map<String, Integer> stallSteps = new HashMap<>();
            nodes.stream()
                    .filter(node -> random.nextBoolean())
                    .forEach(node -> stallSteps.put(node, random.nextInt(40)));
            Map<String, StallPolicy> policies = new HashMap<>();
            Map<String, Decision> decisions = new HashMap<>();
            Map<String, State> reported = new HashMap<>();
            for (String node : nodes) {
                policies.put(node, new StallPolicy(TIMEOUT, BYTES_MAX, 0));
                reported.put(node, State.WORKING);
            }

            for (int step = 1; step <= 100; step++) {
                for (String node : nodes) {
                    Set<String> healthy = nodes.stream()
                            .filter(other -> !other.equals(node) && reported.get(other) == State.WORKING)
                            .collect(Collectors.toSet());
                    Duration age = STEP.multipliedBy(Math.max(0, step - stallSteps.getOrDefault(node, step)));
                    var cluster = new Cluster(node, healthy, Set.copyOf(nodes));
                    decisions.put(
                            node,
                            policies.get(node)
                                    .decide(call(FileKind.ZOOKEEPER, age), () -> cluster, step * STEP.toNanos()));
                    if ((step + nodes.indexOf(node)) % 5 == 0) {
                        reported.put(node, decisions.get(node).state());
                    }
                }
                long left = decisions.values().stream()
                        .filter(Decision::leavesQuorum)
                        .count();
                assertTrue(2 * left < nodes.size(), "seed " + seed + ", step " + step + ": " + decisions);
            }

            boolean isMinority = 2 * stallSteps.size() < nodes.size();
            for (String node : nodes) {
                assertEquals(
                        isMinority && stallSteps.containsKey(node),
                        decisions.get(node).leavesQuorum(),
                        "seed " + seed);
            }
        }
    }
}
