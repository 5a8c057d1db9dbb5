package dev.parley.coordination.process;

import dev.parley.store.command.PlacementCommand;
import dev.parley.store.command.PlacementCommand.ForgetInstance;
import dev.parley.store.command.PlacementCommand.PlaceInstance;
import dev.parley.store.command.PlacementCommand.WithdrawInstance;
import dev.parley.store.command.ProcessSpecification;
import dev.parley.store.data.MapView;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.ClusterState;
import dev.parley.store.view.JobStatus;
import dev.parley.store.view.LiveMembers;
import dev.parley.store.view.LiveMembers.LiveMember;
import dev.parley.store.view.NameClaims;
import dev.parley.store.view.Processes.Placement;
import dev.parley.store.view.Processes.Process;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What the leader changes about where processes run: decides only, from what is agreed. An instance moves when the ring
 * says another node than it did when the instance was placed, so what was moved on purpose stays, and a node that joins
 * or leaves moves only what it must.
 */
public final class PlacementPlanner {
    /** Instances that are on the move at a time; the others go on where they are. */
    static final int MOVES_MAX = 16;

    private final long epoch;
    private final MapView view;
    private final int formatLevel;
    private final int commandsMax;
    private final Map<String, LiveMember> there = new HashMap<>();
    private final Set<String> draining;
    private final Map<Requirements, List<String>> suitable = new HashMap<>();
    private final Map<List<String>, HashRing> rings = new HashMap<>();
    private final List<PlacementCommand> commands = new ArrayList<>();
    private final List<RetrySchedule.Candidate> candidates = new ArrayList<>();
    private final Set<String> unsettled = new HashSet<>();
    private int moving;
    private int lost;
    private boolean deferred;
    private boolean awaitsNames;

    private PlacementPlanner(long epoch, MapView view, Set<String> draining, int commandsMax) {
        this.epoch = epoch;
        this.view = view;
        this.formatLevel = ClusterState.formatLevel(view);
        this.commandsMax = commandsMax;
        this.draining = draining;
        LiveMembers.all(view).forEach(liveMember -> there.put(liveMember.node(), liveMember));
    }

    /**
     * What is to be done.
     *
     * @param moves instances that are on the move, with those that are to be and those whose node is gone
     * @param complete whether nothing is left that had to wait for its turn
     * @param candidates what is to be done about recent failures, when the {@link RetrySchedule} says so
     * @param awaitsNames whether a process is held up by a lock, a semaphore or an election of its name
     */
    record Plan(
            List<PlacementCommand> commands,
            int moves,
            boolean complete,
            List<RetrySchedule.Candidate> candidates,
            boolean awaitsNames) {}

    /** Everything besides its own entry that decides whether a process needs a command. */
    private record PlanPremises(Map<String, LiveMember> members, Set<String> draining) {}

    /**
     * @param worklist carries the unsettled processes from one plan to the next
     * @param draining nodes that are to get nothing new and lose what they have
     */
    static Plan decide(StateView view, ProcessWorklist worklist, long epoch, Set<String> draining, int commandsMax) {
        var placing = new PlacementPlanner(epoch, view, draining, commandsMax);
        worklist.update(view, new PlanPremises(placing.there, Set.copyOf(draining)));
        worklist.entries().forEach(placing::countAndForget);
        for (ProcessEntry entry : worklist.entries()) {
            entry.process().filter(Process::run).ifPresent(process -> placing.place(process, entry.placements()));
        }
        worklist.retain(placing.unsettled);
        boolean complete = !placing.deferred && placing.commands.size() < commandsMax;
        List<PlacementCommand> commands = placing.commands;
        return new Plan(
                List.copyOf(commands.subList(0, Math.min(commands.size(), commandsMax))),
                placing.moving + placing.lost,
                complete,
                List.copyOf(placing.candidates),
                placing.awaitsNames);
    }

    private void countAndForget(ProcessEntry entry) {
        for (Placement placement : entry.placements()) {
            if (isLost(placement)) {
                lost++;
                forget(placement);
            } else if (placement.stage().isOver()) {
                if (entry.process().isEmpty()) {
                    forget(placement);
                }
            } else if (placement.withdrawn() && !isCron(entry)) {
                moving++;
                unsettled.add(entry.name());
            }
        }
    }

    /** A cron job may take hours to finish its run before it moves, and must not hold up other moves meanwhile. */
    private static boolean isCron(ProcessEntry entry) {
        return entry.process().filter(JobStatus::isJob).isPresent();
    }

    private boolean isThere(Placement placement) {
        LiveMember liveMember = there.get(placement.node());
        return liveMember != null && liveMember.memberEpoch() == placement.memberEpoch();
    }

    private boolean isLost(Placement placement) {
        return !placement.stage().isOver() && !isThere(placement);
    }

    private void forget(Placement placement) {
        unsettled.add(placement.name());
        commands.add(new ForgetInstance(epoch, placement.name(), placement.node(), placement.token()));
    }

    // -- one process ----------------------------------------------------------------------------------------------

    private void place(Process process, List<Placement> placed) {
        List<Placement> held = placed.stream().filter(each -> !isLost(each)).toList();
        if (held.isEmpty() && commands.size() >= commandsMax) {
            // The plan is full. After a node has died, this shortcut applies to thousands of processes in each plan.
            unsettled.add(process.name());
            return;
        }
        HashRing ring = ringFor(process.specification());
        if (ring.nodes().isEmpty()) {
            return; // nobody may have it: what runs on a draining node runs on until it stops
        }
        List<String> homes = homes(process, ring);
        List<String> wanted = process.specification().isSingleton() ? List.of(choice(process, ring)) : homes;
        if (isHeldUp(process, held, wanted.size())) {
            awaitsNames = true;
            unsettled.add(process.name());
            return;
        }
        for (Placement placement : held) {
            if (placement.isOf(process) && isToMove(placement, homes, wanted)) {
                withdraw(placement);
            } else if (placement.isOf(process) && placement.failures() > 0) {
                unsettled.add(process.name());
                candidates.add(new RetrySchedule.Candidate(placement, nextStep(process, placement, held, ring)));
            }
        }
        Set<String> taken = held.stream().map(Placement::node).collect(Collectors.toSet());
        boolean everywhere = process.specification().instances() == ProcessSpecification.EVERY_NODE;
        int free = everywhere ? wanted.size() : wanted.size() - held.size();
        for (int i = 0; i < wanted.size() && free > 0; i++) {
            String node = wanted.get(i);
            if (!taken.contains(node)) {
                String home = process.specification().isSingleton() ? homes.getFirst() : node;
                unsettled.add(process.name());
                commands.add(placeOn(process, node, home));
                free--;
            }
        }
    }

    private boolean isHeldUp(Process process, List<Placement> held, int wanted) {
        return (held.size() < wanted || held.stream().anyMatch(Placement::awaitsRetry))
                && NameClaims.obstacleTo(view, process, held, formatLevel).isPresent();
    }

    private PlaceInstance placeOn(Process process, String node, String home) {
        long memberEpoch = Objects.requireNonNull(there.get(node)).memberEpoch();
        return new PlaceInstance(epoch, process.name(), process.revision(), node, memberEpoch, home);
    }

    private Optional<PlacementCommand> nextStep(
            Process process, Placement placement, List<Placement> held, HashRing ring) {
        return switch (placement.stage()) {
            case FAILED -> Optional.of(retry(process, placement, held, ring));
            case RUNNING ->
                Optional.of(new PlacementCommand.ConfirmRecovery(
                        epoch, placement.name(), placement.node(), placement.token()));
            case PLACED, FINISHED -> Optional.empty();
        };
    }

    /** Tries the free nodes in turn, unless a user chose the node. If none is left, the instance is no longer needed. */
    private PlacementCommand retry(Process process, Placement failed, List<Placement> held, HashRing ring) {
        List<String> free =
                new ArrayList<>(ring.owners(process.name(), ring.nodes().size()));
        String home = free.getFirst();
        held.stream()
                .filter(other -> other.token() != failed.token())
                .map(Placement::node)
                .forEach(free::remove);
        if (free.isEmpty()) {
            return new ForgetInstance(epoch, failed.name(), failed.node(), failed.token());
        }
        String node = free.contains(process.target())
                ? process.target()
                : free.get((free.indexOf(failed.node()) + 1) % free.size());
        return new PlacementCommand.RetryInstance(failed.node(), failed.token(), placeOn(process, node, home));
    }

    /** Nodes that are there, can run the process and do not drain. */
    private HashRing ringFor(ProcessSpecification specification) {
        List<String> nodes =
                suitable.computeIfAbsent(Requirements.of(specification), requirements -> there.values().stream()
                        .filter(member -> requirements.unmetBy(member).isEmpty())
                        .map(LiveMember::node)
                        .filter(node -> !draining.contains(node))
                        .toList());
        return rings.computeIfAbsent(nodes, HashRing::of);
    }

    private static List<String> homes(Process process, HashRing ring) {
        int instances = process.specification().instances();
        return instances == ProcessSpecification.EVERY_NODE ? ring.nodes() : ring.owners(process.name(), instances);
    }

    /** Where it was moved to on purpose, if it can be; else the first choice of the ring it was not moved away from. */
    private static String choice(Process process, HashRing ring) {
        if (ring.nodes().contains(process.target())) {
            return process.target();
        }
        List<String> owners = ring.owners(process.name(), 2);
        return owners.stream()
                .filter(node -> !node.equals(process.avoid()))
                .findFirst()
                .orElseGet(owners::getFirst);
    }

    private boolean isToMove(Placement placement, List<String> homes, List<String> wanted) {
        if (placement.withdrawn() || placement.stage().isOver() || wanted.contains(placement.node())) {
            return false;
        }
        if (draining.contains(placement.node())) {
            return true;
        }
        // At the end of an upgrade, the ring lacks each node until its announcement arrives.
        return !homes.contains(placement.home())
                && !isUnannounced(placement.node())
                && !isUnannounced(placement.home());
    }

    private boolean isUnannounced(String node) {
        LiveMember member = there.get(node);
        return member != null && member.abilities().isEmpty();
    }

    private void withdraw(Placement placement) {
        unsettled.add(placement.name());
        if (moving >= MOVES_MAX) {
            deferred = true;
            return;
        }
        moving++;
        commands.add(new WithdrawInstance(epoch, placement.name(), placement.node(), placement.token()));
    }
}
