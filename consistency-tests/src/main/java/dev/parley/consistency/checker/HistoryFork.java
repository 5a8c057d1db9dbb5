package dev.parley.consistency.checker;

import dev.parley.consistency.history.DisasterStep;
import dev.parley.consistency.history.History;
import dev.parley.consistency.history.HistoryEvent;
import dev.parley.consistency.history.Operation;
import dev.parley.consistency.history.Operation.Outcome;
import dev.parley.consistency.json.Json;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * One disaster in a history, which decides what later operations must agree with.
 *
 * <p>A disaster may lose the newest revisions, but none that was durable. A recovery states the last revision that both histories share.
 * After a node has started from an old copy, that revision is inferred from the majority's later reads, and the nodes that return with the
 * old history may give any response until the grace period has ended.
 *
 * @param steps the events of faults from this disaster's first step until the next disaster
 */
@NullMarked
record HistoryFork(List<HistoryEvent> steps, HistoryEvent fork) {

    static List<HistoryFork> allIn(History history) {
        List<List<HistoryEvent>> disasters = new ArrayList<>();
        for (HistoryEvent event : history.faults()) {
            if (event.f().equals(DisasterStep.DURABLE.toString())) {
                disasters.add(new ArrayList<>());
            }
            if (!disasters.isEmpty()) {
                disasters.getLast().add(event);
            }
        }
        return disasters.stream()
                .flatMap(steps -> find(steps, DisasterStep.FORK).map(fork -> new HistoryFork(steps, fork)).stream())
                .toList();
    }

    private static Optional<HistoryEvent> find(List<HistoryEvent> steps, DisasterStep step) {
        return steps.stream().filter(event -> event.f().equals(step.toString())).findFirst();
    }

    Optional<HistoryEvent> step(DisasterStep step) {
        return find(steps, step);
    }

    /** Returns the revision that a response has named, or -1. The revision of a lock's grant is its fencing token. */
    static long revision(Operation operation) {
        return operation.result().get("revision").asLong(-1);
    }

    /** Returns the operations as they were known when the old history ended. */
    List<Operation> before(List<Operation> operations) {
        return operations.stream()
                .filter(operation -> operation.invoked() < fork.position())
                .map(operation -> isOld(operation) ? operation : unknown(operation))
                .toList();
    }

    /** Returns the successful operations that this disaster has lost, and was allowed to lose. */
    List<Operation> lost(List<Operation> operations) {
        Set<Integer> reordered = reordered(operations);
        return unshared(operations)
                .filter(operation -> !reordered.contains(operation.id()))
                .toList();
    }

    /** Returns the successful operations of the old history whose revisions may mean something else in the new history. */
    private Stream<Operation> unshared(List<Operation> operations) {
        long shared = lastSharedRevision(operations);
        int durable = steps.getFirst().position();
        return operations.stream()
                .filter(operation -> operation.ok() && operation.completed() > durable && isOld(operation))
                .filter(operation -> revision(operation) > shared);
    }

    /**
     * Returns the ids of the adds that both histories hold, though perhaps at different revisions. A leader can store a proposal just
     * before it is killed. The other nodes then commit that write in another order, but the new history continues the killed leader's log.
     */
    private Set<Integer> reordered(List<Operation> operations) {
        long unconfirmed = revisionOf(DisasterStep.RECOVERED)
                .map(kept -> Math.max(0, kept - lastSharedRevision(operations)))
                .orElse(Long.MAX_VALUE);
        return unshared(operations)
                .filter(isSurvivingAdd(operations))
                .limit(unconfirmed)
                .map(Operation::id)
                .collect(Collectors.toSet());
    }

    private long lastSharedRevision(List<Operation> operations) {
        return revisionOf(DisasterStep.CONFIRMED)
                .or(() -> revisionOf(DisasterStep.RECOVERED))
                .orElseGet(() -> inferSharedRevision(operations));
    }

    private Optional<Long> revisionOf(DisasterStep step) {
        return step(step)
                .map(HistoryEvent::value)
                .filter(value -> !value.isNull())
                .map(value -> value.asLong(0));
    }

    /** A surviving add does not vouch for its own revision, but for every operation that had completed when the add began. */
    private long inferSharedRevision(List<Operation> operations) {
        int sharedUntil = operations.stream()
                .filter(isSurvivingAdd(operations))
                .mapToInt(Operation::invoked)
                .reduce(steps.getFirst().position(), Math::max);
        return operations.stream()
                .filter(operation -> operation.ok() && operation.completed() < sharedUntil)
                .mapToLong(HistoryFork::revision)
                .max()
                .orElse(0);
    }

    private Predicate<Operation> isSurvivingAdd(List<Operation> operations) {
        Set<Json> readLater = operations.stream()
                .filter(read -> read.f().equals("read") && read.ok() && !isOld(read) && !isAmbiguous(read))
                .filter(read -> !isAtReturningNode(read))
                .flatMap(read -> read.outputItems().stream())
                .collect(Collectors.toSet());
        return add -> add.f().equals("add") && add.ok() && isOld(add) && readLater.contains(add.argument());
    }

    /**
     * Returns the operations as the new history must explain them. A recovery turns a lost operation into a failed one that keeps its
     * response, because its revision must never be used again. Nodes that start from an old copy cannot know that revisions are missing, so
     * there the lost operations are removed, together with the watchers that may have seen those revisions.
     */
    List<Operation> after(List<Operation> operations) {
        boolean recovered = step(DisasterStep.RECOVERED).isPresent();
        Set<Integer> lost = lost(operations).stream().map(Operation::id).collect(Collectors.toSet());
        Set<Integer> reordered = reordered(operations);
        Set<Json> misledWatchers = new HashSet<>();
        List<Operation> remaining = new ArrayList<>();
        for (Operation operation : operations) {
            boolean isLost = lost.contains(operation.id());
            if (!recovered && operation.f().equals("watch")) {
                Json watcher = operation.result().get("watcher");
                if (isLost || isAmbiguous(operation)) {
                    misledWatchers.add(watcher);
                }
                if (misledWatchers.contains(watcher)) {
                    continue;
                }
            }
            if (!isLost) {
                remaining.add(
                        isAmbiguous(operation) || reordered.contains(operation.id()) ? unknown(operation) : operation);
            } else if (recovered) {
                remaining.add(ending(operation, Outcome.FAILED, operation.completed(), operation.result()));
            }
        }
        return remaining;
    }

    private boolean isOld(Operation operation) {
        return operation.completed() < fork.position();
    }

    /** Whether a successful response may come from either history. */
    private boolean isAmbiguous(Operation operation) {
        if (!operation.ok() || isOld(operation)) {
            return false;
        }
        return operation.invoked() < fork.position()
                || (isAtReturningNode(operation) && operation.invokedNanos() <= graceEndNanos());
    }

    private boolean isAtReturningNode(Operation operation) {
        return fork.value().items().contains(operation.result().get("node"));
    }

    private long graceEndNanos() {
        return step(DisasterStep.CONTACT)
                .map(contact -> contact.timeNanos() + DisasterStep.GRACE_PERIOD.toNanos())
                .orElse(Long.MAX_VALUE);
    }

    private static Operation unknown(Operation operation) {
        return ending(operation, Outcome.UNKNOWN, Operation.NEVER, new Json.Obj(Map.of()));
    }

    private static Operation ending(Operation operation, Outcome outcome, int completed, Json.Obj result) {
        return new Operation(
                operation.id(),
                operation.process(),
                operation.f(),
                operation.key(),
                operation.argument(),
                outcome,
                operation.output(),
                operation.invoked(),
                completed,
                operation.invokedLine(),
                operation.completedLine(),
                operation.invokedNanos(),
                operation.completedNanos(),
                result);
    }
}
