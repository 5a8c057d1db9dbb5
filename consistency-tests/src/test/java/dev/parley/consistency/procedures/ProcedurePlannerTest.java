package dev.parley.consistency.procedures;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.consistency.procedures.ClusterModel.Node;
import dev.parley.consistency.procedures.PlannedStep.Outage;
import dev.parley.consistency.procedures.Procedure.OnAllNodes;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ProcedurePlannerTest {
    private static final int STEPS = 8;

    /** {@code .ci/run --all} runs the seeds from 1 to this number. */
    private static final int GATE_SEEDS = 20;

    /** Without {@code --all}, the gate runs the first steps of this seed. */
    private static final int SHORT_SEED = 15;

    private static final int SHORT_STEPS = 5;

    private static List<List<PlannedStep>> plans(int seeds, int steps, boolean mayUpgrade) {
        return LongStream.rangeClosed(1, seeds)
                .mapToObj(seed -> ProcedurePlanner.plan(seed, steps, mayUpgrade))
                .toList();
    }

    private static Stream<PlannedStep> steps(List<List<PlannedStep>> plans) {
        return plans.stream().flatMap(List::stream);
    }

    @Test
    void theSeedAloneDecidesThePlan() {
        assertEquals(plans(100, STEPS, true), plans(100, STEPS, true));
        assertEquals(100, Set.copyOf(plans(100, STEPS, true)).size());
    }

    @Test
    void theSeedsOfTheGatePerformEveryProcedure() {
        Set<Object> missing = new HashSet<>(List.of(Procedure.class.getPermittedSubclasses()));
        missing.addAll(List.of(OnAllNodes.values()));
        steps(plans(GATE_SEEDS, STEPS, true)).map(PlannedStep::procedure).forEach(procedure -> {
            missing.remove(procedure);
            missing.remove(procedure.getClass());
        });
        assertEquals(Set.of(), missing);
    }

    @Test
    void aClusterIsUpgradedAtMostOnceAndOnlyFromAGivenRelease() {
        assertFalse(steps(plans(200, STEPS, false)).anyMatch(step -> step.procedure() == OnAllNodes.UPGRADE));
        for (List<PlannedStep> plan : plans(200, STEPS, true)) {
            assertTrue(plan.stream()
                            .filter(step -> step.procedure() == OnAllNodes.UPGRADE)
                            .count()
                    <= 1);
        }
    }

    @Test
    void everyProcedureMeetsTheManualsPreconditions() {
        steps(plans(500, 30, true)).forEach(step -> {
            assertTrue(isAllowed(step.procedure(), step.before()), step::toString);
            assertFalse(step.after().voters().isEmpty(), step::toString);
            assertTrue(step.after().nodes().size() <= ProcedurePlanner.NODES_MAX, step::toString);
            assertTrue(step.before().names().contains(step.contact()), step::toString);
            assertTrue(step.after().names().contains(step.contact()), step::toString);
        });
    }

    private static boolean isAllowed(Procedure procedure, ClusterModel cluster) {
        return switch (procedure) {
            case Procedure.Join(String node) -> !cluster.names().contains(node);
            case Procedure.Promote(String node) -> !cluster.node(node).votes();
            case Procedure.Demote(String node) -> cluster.node(node).votes();
            case Procedure.Remove(String node) ->
                keepsMajority(cluster, List.of(node))
                        && (cluster.votersChanged() || !cluster.node(node).votes());
            case Procedure.ReplaceDisk(String node) -> keepsMajority(cluster, List.of(node));
            case Procedure.ReplaceMachine(String lost, String successor) ->
                cluster.node(lost).votes()
                        && keepsMajority(cluster, List.of(lost))
                        && !cluster.names().contains(successor);
            case Procedure.RenameHost(String node) ->
                cluster.node(node).isListed() && cluster.names(Node::isListed).containsAll(cluster.voters());
            case Procedure.Restore restore -> {
                ClusterModel left = Procedure.Restore.machines(cluster, restore.lost(), restore.usesNewMachines());
                yield left.node(restore.first()).isListed()
                        || left.names(Node::isListed).isEmpty();
            }
            case Procedure.Recover(String survivor, List<String> failed, List<String> lost) -> {
                ClusterModel left = cluster.without(failed);
                yield !keepsMajority(cluster, failed)
                        && failed.containsAll(lost)
                        && (left.node(survivor).votes() || left.voters().isEmpty());
            }
            case OnAllNodes any -> true;
        };
    }

    private static boolean keepsMajority(ClusterModel cluster, List<String> down) {
        return 2 * cluster.without(down).voters().size() > cluster.voters().size();
    }

    @Test
    void anOutageStopsALargestMinorityAndTheLastStepStopsEveryVoter() {
        for (List<PlannedStep> plan : plans(500, STEPS, true)) {
            for (PlannedStep step : plan) {
                List<String> voters = step.after().voters();
                assertFalse(step.outages().isEmpty());
                for (Outage outage : step.outages()) {
                    assertTrue(voters.containsAll(outage.voters()), step::toString);
                    assertEquals(voters.size() == 5 ? 2 : 1, outage.voters().size(), step::toString);
                }
            }
            Set<String> stopped = new HashSet<>();
            plan.getLast().outages().forEach(outage -> stopped.addAll(outage.voters()));
            assertEquals(Set.copyOf(plan.getLast().after().voters()), stopped);
        }
    }

    @Test
    void theOutagesMoveOnToOtherVoters() {
        for (List<PlannedStep> plan : plans(500, STEPS, true)) {
            for (int step = 1; step < STEPS; step++) {
                List<String> former = plan.get(step - 1).outages().getLast().voters();
                PlannedStep next = plan.get(step);
                assertTrue(
                        next.after().voters().size() < 3
                                || Collections.disjoint(
                                        former, next.outages().getFirst().voters()),
                        next::toString);
            }
        }
    }

    /**
     * Release 1.4 lost its quorum after this sequence. The weights must keep such sequences of three procedures common.
     */
    @Test
    void manyPlansPromoteANodeInPlaceOfALostFounderAfterARestore() {
        long count = plans(1_000, STEPS, false).stream()
                .filter(ProcedurePlannerTest::restartsAFounderBesideItsLostPeersSuccessor)
                .count();
        assertTrue(count >= 50, count + " of 1,000 plans");
    }

    @Test
    void theShortSeedOfTheGateUpgradesAndReplacesAFounderAcrossARestore() {
        List<PlannedStep> plan = ProcedurePlanner.plan(SHORT_SEED, SHORT_STEPS, true);
        assertEquals(OnAllNodes.UPGRADE, plan.getFirst().procedure());
        assertTrue(restartsAFounderBesideItsLostPeersSuccessor(plan), plan::toString);
    }

    private static boolean restartsAFounderBesideItsLostPeersSuccessor(List<PlannedStep> plan) {
        boolean lacksLastFounder = false;
        for (PlannedStep step : plan) {
            ClusterModel cluster = step.after();
            if (step.procedure() instanceof Procedure.Restore || step.procedure() instanceof Procedure.Recover) {
                lacksLastFounder = !cluster.names().contains(ClusterModel.FOUNDERS.getLast());
            }
            boolean hasSuccessor = !ClusterModel.FOUNDERS.containsAll(cluster.voters());
            boolean restartsFounder = step.outages().stream()
                    .flatMap(outage -> outage.voters().stream())
                    .anyMatch(voter -> cluster.node(voter).isListed());
            if (lacksLastFounder && hasSuccessor && restartsFounder) {
                return true;
            }
        }
        return false;
    }
}
