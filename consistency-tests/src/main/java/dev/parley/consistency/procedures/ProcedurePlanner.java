package dev.parley.consistency.procedures;

import dev.parley.consistency.procedures.ClusterModel.Node;
import dev.parley.consistency.procedures.PlannedStep.Outage;
import dev.parley.consistency.procedures.Procedure.OnAllNodes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Supplier;

/**
 * Chooses a sequence of procedures from a seed. A procedure is only chosen where the manual allows it. The weights pull
 * the cluster toward three voters, as an operator would, and are low for the procedures that restart every node,
 * because those take the longest.
 */
final class ProcedurePlanner {
    static final int NODES_MAX = 5;

    private static final int USUAL_SIZE = 3;
    private static final int STEPS_BEFORE_UPGRADE_MAX = 2;

    private final SplittableRandom random;
    private final Map<String, Integer> lastOutage = new HashMap<>();
    private int outageCount;
    private ClusterModel cluster = ClusterModel.founded();

    private ProcedurePlanner(long seed) {
        random = new SplittableRandom(seed);
    }

    /** @param mayUpgrade whether a former release is available; a third of the plans then begin with it */
    static List<PlannedStep> plan(long seed, int steps, boolean mayUpgrade) {
        var planner = new ProcedurePlanner(seed);
        boolean upgrades = planner.oneIn(3) && mayUpgrade;
        int position = Math.min(planner.random.nextInt(STEPS_BEFORE_UPGRADE_MAX + 1), steps - 1);
        int upgradeAt = upgrades ? position : -1;
        List<PlannedStep> plan = new ArrayList<>();
        for (int step = 0; step < steps; step++) {
            Procedure procedure = step == upgradeAt ? OnAllNodes.UPGRADE : planner.choose(step < upgradeAt);
            plan.add(planner.advance(procedure, step == steps - 1));
        }
        return List.copyOf(plan);
    }

    private PlannedStep advance(Procedure procedure, boolean isLast) {
        ClusterModel before = cluster;
        cluster = procedure.applyTo(before);
        List<String> contacts = new ArrayList<>(cluster.names());
        contacts.retainAll(before.names());
        if (procedure instanceof Procedure.ReplaceDisk(String node)) {
            contacts.remove(node);
        }
        String contact = pick(contacts);
        // After the last procedure, every voter stops once, so that no majority is left untried in a cluster of three.
        int size = Math.max(1, cluster.failuresTolerated());
        int count = isLast ? Math.ceilDiv(cluster.voters().size(), size) : 1;
        List<Outage> outages = new ArrayList<>();
        while (outages.size() < count) {
            outages.add(nextOutage(size));
        }
        return new PlannedStep(before, procedure, contact, List.copyOf(outages));
    }

    /** Stops the voters that have gone without an outage for the longest time. */
    private Outage nextOutage(int size) {
        List<String> voters = shuffled(cluster.voters());
        voters.sort(Comparator.comparingInt(voter -> lastOutage.getOrDefault(voter, 0)));
        List<String> stopped = List.copyOf(voters.subList(0, size));
        outageCount++;
        stopped.forEach(voter -> lastOutage.put(voter, outageCount));
        return new Outage(stopped, oneIn(3));
    }

    private record Choice(int weight, Supplier<Procedure> procedure) {}

    /** A former release only gets the everyday procedures, because its faults in the others can no longer be fixed. */
    private Procedure choose(boolean runsFormerRelease) {
        List<Choice> choices = everydayChoices();
        if (!runsFormerRelease) {
            choices.addAll(rareChoices());
        }
        int ticket = random.nextInt(choices.stream().mapToInt(Choice::weight).sum());
        for (Choice choice : choices) {
            ticket -= choice.weight();
            if (ticket < 0) {
                return choice.procedure().get();
            }
        }
        throw new IllegalStateException("the ticket exceeds the sum of the weights");
    }

    private List<Choice> everydayChoices() {
        int nodes = cluster.nodes().size();
        List<String> voters = cluster.voters();
        List<String> nonVoters = cluster.names(node -> !node.votes());
        boolean toleratesFailure = cluster.failuresTolerated() > 0;
        List<String> dispensable = toleratesFailure ? cluster.names() : nonVoters;
        // In a cluster whose voters have never changed, a removal would leave the node's vote in place.
        List<String> removable = cluster.votersChanged() ? dispensable : nonVoters;

        List<Choice> choices = new ArrayList<>();
        if (nodes < NODES_MAX) {
            choices.add(new Choice(nodes < USUAL_SIZE ? 30 : 5, () -> new Procedure.Join(cluster.nextName())));
        }
        if (!nonVoters.isEmpty()) {
            choices.add(new Choice(voters.size() < USUAL_SIZE ? 30 : 8, () -> new Procedure.Promote(pick(nonVoters))));
        }
        if (voters.size() > 1) {
            choices.add(new Choice(voters.size() > USUAL_SIZE ? 10 : 3, () -> new Procedure.Demote(pick(voters))));
        }
        if (!removable.isEmpty()) {
            choices.add(new Choice(nodes > USUAL_SIZE ? 10 : 2, () -> new Procedure.Remove(pick(removable))));
        }
        if (!dispensable.isEmpty()) {
            choices.add(new Choice(6, () -> new Procedure.ReplaceDisk(pick(dispensable))));
        }
        if (toleratesFailure) {
            choices.add(new Choice(6, () -> new Procedure.ReplaceMachine(pick(voters), cluster.nextName())));
        }
        choices.add(new Choice(2, () -> OnAllNodes.ROLLING_RESTART));
        return choices;
    }

    private List<Choice> rareChoices() {
        List<Choice> choices = new ArrayList<>();
        // A server without the list would not learn the new address.
        if (cluster.nodes().stream().filter(Node::runsServer).allMatch(Node::isListed)) {
            choices.add(new Choice(6, () -> new Procedure.RenameHost(pick(cluster.names(Node::isListed)))));
        }
        choices.add(new Choice(6, this::restore));
        if (cluster.nodes().size() > cluster.failuresTolerated() + 1) {
            choices.add(new Choice(6, this::recover));
        }
        choices.add(new Choice(3, () -> OnAllNodes.COLD_START));
        choices.add(new Choice(2, () -> OnAllNodes.ROTATE_SECRET));
        choices.add(new Choice(2, () -> OnAllNodes.RENEW_CERTIFICATES));
        choices.add(new Choice(1, () -> OnAllNodes.REPLACE_CA));
        return choices;
    }

    private Procedure restore() {
        List<String> all = shuffled(cluster.names());
        List<String> lost = someOf(all.subList(1, all.size()));
        boolean usesNewMachines = oneIn(3);
        ClusterModel left = Procedure.Restore.machines(cluster, lost, usesNewMachines);
        List<String> listed = left.names(Node::isListed);
        return new Procedure.Restore(pick(listed.isEmpty() ? left.names() : listed), lost, usesNewMachines);
    }

    private Procedure recover() {
        List<String> failed = shuffled(cluster.voters()).subList(0, cluster.failuresTolerated() + 1).stream()
                .sorted()
                .toList();
        ClusterModel left = cluster.without(failed);
        String survivor = pick(left.voters().isEmpty() ? left.names() : left.voters());
        return new Procedure.Recover(survivor, failed, someOf(failed));
    }

    private List<String> someOf(List<String> names) {
        return names.stream().filter(name -> oneIn(3)).sorted().toList();
    }

    private boolean oneIn(int cases) {
        return random.nextInt(cases) == 0;
    }

    private String pick(List<String> names) {
        return names.get(random.nextInt(names.size()));
    }

    private List<String> shuffled(List<String> names) {
        List<String> copy = new ArrayList<>(names);
        Collections.shuffle(copy, random);
        return copy;
    }
}
