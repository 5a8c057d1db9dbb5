package dev.parley.coordination.process;

import dev.parley.coordination.process.Assignment.Intensity;
import dev.parley.coordination.process.ProcessHost.Held;
import dev.parley.store.command.ProcessSpecification;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.MapView;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.LiveMembers;
import dev.parley.store.view.LiveMembers.LiveMember;
import dev.parley.store.view.Processes;
import dev.parley.store.view.Processes.Placement;
import dev.parley.store.view.Processes.Process;
import dev.parley.store.view.RestartHistory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides what a node has to do so that it runs what is placed on it and nothing else. Not thread-safe. */
final class ProcessReconciler {
    /** The thread that starts instances also feeds the watchdog, so further starts have to wait for the next decision. */
    static final int STARTS_MAX = 128;

    /** Everything besides its own entry and its instance on this node that decides whether a process needs an errand. */
    private record NodePremises(Optional<Long> memberEpoch, boolean taking) {}

    private final String node;
    private final ProcessWorklist worklist;

    /** The instances that the host held at the last decision. */
    private List<Held> known = List.of();

    /** The same instances by name. */
    private Map<String, Held> running = Map.of();

    ProcessReconciler(String node) {
        this.node = node;
        this.worklist = new ProcessWorklist(entry -> entry.placements().stream()
                .anyMatch(placement -> placement.node().equals(node)));
    }

    /** Something to do. */
    sealed interface Errand {}

    /**
     * @param isRetry whether it replaces a failed instance
     * @param earlierRestarts see {@link RestartHistory#of}
     */
    record Start(Assignment assignment, boolean isRetry, List<Duration> earlierRestarts) implements Errand {}

    /** @param told whether the cluster waits to hear that it stopped */
    record Stop(Held held, boolean told) implements Errand {}

    /** Stops an instance between two of its runs, because the leader wants it on another node or a user has updated it. */
    record Move(Held held) implements Errand {}

    /** Nothing of it runs, and it is not to run: its place is free. */
    record Release(Held held) implements Errand {}

    /** @param over instances that ended here, of which the agreed state may not know yet; the ones it knows are taken out */
    List<Errand> decide(StateView view, Collection<Held> held, Set<Held> over, boolean taking) {
        List<Held> ended = List.copyOf(over);
        Optional<Long> memberEpoch = LiveMembers.find(view, node).map(LiveMember::memberEpoch);
        updateWorklist(view, new NodePremises(memberEpoch, taking), List.copyOf(held), ended);
        Set<Held> placed = new HashSet<>();
        Set<String> unsettled = new HashSet<>();
        List<Errand> errands = new ArrayList<>();
        int starts = 0;
        for (ProcessEntry entry : worklist.entries()) {
            Optional<Placement> own = activePlacement(entry, memberEpoch);
            own.map(ProcessReconciler::instanceOf).ifPresent(placed::add);
            Held instance = running.get(entry.name());
            if (instance != null) {
                stop(entry, instance, own.filter(placement -> placement.token() == instance.token()), taking)
                        .ifPresent(errand -> {
                            errands.add(errand);
                            unsettled.add(entry.name());
                        });
            } else if (own.isPresent() && !over.contains(instanceOf(own.get()))) {
                unsettled.add(entry.name());
                Optional<Process> process = wanted(entry, own.get()).filter(found -> taking);
                if (process.isEmpty()) {
                    errands.add(new Release(instanceOf(own.get())));
                } else if (starts < STARTS_MAX) {
                    starts++;
                    errands.add(start(view, process.get(), own.get()));
                }
            }
        }
        ended.stream().filter(instance -> !placed.contains(instance)).forEach(over::remove);
        worklist.retain(unsettled);
        return errands;
    }

    /** Instances start and end without a change of the state, so the worklist cannot find those by itself. */
    private void updateWorklist(StateView view, NodePremises premises, List<Held> held, List<Held> ended) {
        if (worklist.update(view, premises)) {
            known = List.of();
            running = Map.of();
        }
        ended.forEach(instance -> worklist.add(view, instance.name()));
        // The host returns the same immutable list until its instances change, so this comparison is usually free.
        if (!held.equals(known)) {
            Map<String, Held> byName = held.stream().collect(Collectors.toMap(Held::name, Function.identity()));
            Stream<Held> appeared = held.stream().filter(instance -> !instance.equals(running.get(instance.name())));
            Stream<Held> vanished = known.stream().filter(instance -> !byName.containsKey(instance.name()));
            Stream.concat(appeared, vanished).forEach(instance -> worklist.add(view, instance.name()));
            known = held;
            running = byName;
        }
    }

    private Optional<Placement> activePlacement(ProcessEntry entry, Optional<Long> memberEpoch) {
        return entry.placements().stream()
                .filter(placement ->
                        placement.node().equals(node) && !placement.stage().isOver())
                .filter(placement -> memberEpoch.equals(Optional.of(placement.memberEpoch())))
                .findFirst();
    }

    private static Held instanceOf(Placement placement) {
        return new Held(placement.name(), placement.token());
    }

    private static Start start(MapView view, Process process, Placement placement) {
        return new Start(
                assignment(view, process, placement), placement.failures() > 0, RestartHistory.of(view, placement));
    }

    private static Optional<Errand> stop(ProcessEntry entry, Held held, Optional<Placement> placement, boolean taking) {
        if (taking && placement.flatMap(found -> wanted(entry, found)).isPresent()) {
            return Optional.empty();
        }
        if (taking && placement.filter(found -> isUnchangedSince(entry, found)).isPresent()) {
            return Optional.of(new Move(held));
        }
        return Optional.of(new Stop(held, placement.isPresent()));
    }

    /** Whether no user has stopped, restarted, migrated or removed the process. A token is the revision of its placement. */
    private static boolean isUnchangedSince(ProcessEntry entry, Placement placement) {
        return entry.process()
                .filter(process -> process.steeredRevision() < placement.token())
                .isPresent();
    }

    private static Optional<Process> wanted(ProcessEntry entry, Placement placement) {
        return entry.process().filter(process -> process.run() && placement.isOf(process) && !placement.withdrawn());
    }

    private static Assignment assignment(MapView view, Process process, Placement placement) {
        ProcessSpecification specification = process.specification();
        Optional<byte[]> state = specification.handOver()
                ? Processes.handedOver(view, process.name()).map(Bytes::toArray)
                : Optional.empty();
        return new Assignment(
                process.name(),
                specification.kind(),
                specification.argumentsJson(),
                placement.token(),
                placement.node(),
                specification.restart(),
                new Intensity(specification.restartsMax(), Duration.ofMillis(specification.withinMillis())),
                Duration.ofMillis(specification.startTimeoutMillis()),
                Duration.ofMillis(specification.stopTimeoutMillis()),
                state,
                specification.metadata());
    }
}
