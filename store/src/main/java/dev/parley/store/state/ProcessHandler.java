package dev.parley.store.state;

import dev.parley.store.access.AccessKind;
import dev.parley.store.command.Command.Precondition;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.LivenessCommand.Origin;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.ProcessCommand;
import dev.parley.store.command.ProcessCommand.SteerProcess.Wish;
import dev.parley.store.command.ProcessSpecification;
import dev.parley.store.command.Submission;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.CountedLimit;
import dev.parley.store.data.Key;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.Limits;
import dev.parley.store.data.RevisionRecord.Change;
import dev.parley.store.data.SystemKeys;
import dev.parley.store.data.Version.Live;
import dev.parley.store.data.Version.Tombstone;
import dev.parley.store.view.Access;
import dev.parley.store.view.ClusterEvents.Field;
import dev.parley.store.view.InstanceUsers;
import dev.parley.store.view.LiveMembers;
import dev.parley.store.view.Processes;
import dev.parley.store.view.Processes.Placement;
import dev.parley.store.view.Processes.Process;
import dev.parley.store.view.RestartHistory;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What clients want to run, and what processes write down for themselves. Each makes one revision, when it changes anything. */
final class ProcessHandler {
    private ProcessHandler() {}

    /** @param precondition on the revision that a process shows, {@link Processes#revision} */
    static Outcome decide(BatchContext run, Submission submission, ProcessCommand command, Precondition precondition) {
        return switch (command) {
            case ProcessCommand.PutProcess put ->
                ProcessTurns.around(run, put.name(), () -> put(run, submission, put, precondition));
            case ProcessCommand.UpdateProcess update ->
                ProcessTurns.around(run, update.name(), () -> update(run, submission, update, precondition));
            case ProcessCommand.DeleteProcess delete ->
                ProcessTurns.around(run, delete.name(), () -> delete(run, submission, delete.name(), precondition));
            case ProcessCommand.SteerProcess steer ->
                ProcessTurns.around(run, steer.name(), () -> steer(run, submission, steer, precondition));
            case ProcessCommand.PutRecord put -> putRecord(run, submission, put);
        };
    }

    /** What does not match is told after every conflict of another kind, and before it is told that there is no such process. */
    private static Optional<Outcome> changed(BatchContext run, String name, Precondition precondition) {
        if (precondition.equals(Precondition.NONE)) {
            return Optional.empty();
        }
        long revision = Processes.find(run.map(), name)
                .map(process -> Processes.revision(process, Processes.placements(run.map(), name)))
                .orElse(0L);
        return KeyHandler.preconditionRefusal(Processes.keyOf(name), revision, precondition);
    }

    private static Outcome put(
            BatchContext run, Submission submission, ProcessCommand.PutProcess put, Precondition precondition) {
        Optional<Process> former = Processes.find(run.map(), put.name());
        if (former.isPresent() && !former.get().specification().equals(put.specification())) {
            return new Outcome.ProcessNameTaken(put.name());
        }
        Optional<Outcome> changed = changed(run, put.name(), precondition);
        if (changed.isPresent()) {
            return changed.get();
        }
        if (former.isPresent()) {
            if (!Access.isOwned(run.map(), AccessKind.PROCESS, put.name(), run.revision())) {
                run.own(AccessKind.PROCESS, put.name());
            }
            return new Outcome.ProcessStored(former.get().revision(), false);
        }
        long count = SystemKeys.number(run.map(), SystemKeys.PROCESS_COUNT, 0);
        Optional<Outcome> full = run.limitRefusal(CountedLimit.PROCESSES);
        if (full.isPresent()) {
            return full.get();
        }
        SystemKeys.putNumber(run.map(), SystemKeys.PROCESS_COUNT, count + 1);
        long revision = run.nextRevision();
        List<Change> changes = new ArrayList<>();
        Process process = new Process(put.name(), put.specification(), true, "", "", revision, revision, 0);
        write(run, submission, process, changes);
        run.own(AccessKind.PROCESS, put.name());
        run.commit(submission.author(), changes);
        JobHandler.activated(run, process);
        event(run, "process_registered", "", put.name());
        return new Outcome.ProcessStored(revision, true);
    }

    private static Outcome update(
            BatchContext run, Submission submission, ProcessCommand.UpdateProcess update, Precondition precondition) {
        Optional<Outcome> changed = changed(run, update.name(), precondition);
        Optional<Process> found = Processes.find(run.map(), update.name());
        if (changed.isPresent() || found.isEmpty()) {
            return changed.orElseGet(() -> new Outcome.ProcessUnknown(update.name()));
        }
        ProcessSpecification before = found.get().specification();
        ProcessSpecification after = update.specification();
        if (!before.kind().equals(after.kind())) {
            return new Outcome.ProcessNameTaken(update.name());
        }
        if (before.equals(after)) {
            return new Outcome.ProcessStored(found.get().revision(), false);
        }
        // Instances see every part of the specification except for the tags.
        boolean restarts = !before.withTags(after.tags()).equals(after);
        List<Placement> outdated = restarts ? Processes.placements(run.map(), update.name()) : List.of();
        if (run.formatLevel() >= EntryCodec.LEVEL_OF_INSTANCE_USERS) {
            outdated.forEach(placement -> InstanceUsers.pin(run.map(), placement));
        }
        if (restarts) {
            RestartHistory.clear(run.map(), update.name());
            // Nobody may choose what runs with another user's permissions.
            run.disown(AccessKind.PROCESS, update.name());
            run.own(AccessKind.PROCESS, update.name());
        }
        JobHandler.updated(run, found.get(), after);
        Process updated = run.formatLevel() >= EntryCodec.LEVEL_OF_GRACEFUL_UPDATES
                ? found.get().updated(after)
                : found.get().withSpecification(after);
        apply(run, submission, updated, outdated);
        return new Outcome.ProcessStored(run.revision(), false);
    }

    /** What may still run holds its place until its node says that it does not; nothing it writes is accepted any more. */
    private static Outcome delete(BatchContext run, Submission submission, String name, Precondition precondition) {
        Optional<Outcome> changed = changed(run, name, precondition);
        if (changed.isPresent()) {
            return changed.get();
        }
        if (Processes.find(run.map(), name).isEmpty()) {
            return new Outcome.ProcessUnknown(name);
        }
        List<Change> changes = new ArrayList<>();
        remove(run, Keyspace.PROCESS, Processes.keyOf(name), changes);
        List<Placement> placements = Processes.placements(run.map(), name);
        placements.stream().filter(each -> each.stage().isOver()).forEach(each -> remove(run, each, changes));
        Processes.recordKeys(run.unkept(), name).forEach(key -> remove(run, Keyspace.RECORD, key, changes));
        run.map().removeCell(SystemKeys.handedOver(name));
        run.map().removeCell(SystemKeys.lastNode(name));
        run.map().removeCell(SystemKeys.job(name));
        RestartHistory.clear(run.map(), name);
        run.disown(AccessKind.PROCESS, name);
        SystemKeys.putNumber(
                run.map(), SystemKeys.PROCESS_COUNT, SystemKeys.number(run.map(), SystemKeys.PROCESS_COUNT, 1) - 1);
        run.commit(submission.author(), changes);
        putCause(run, name, submission.correlation());
        if (placements.stream().allMatch(each -> each.stage().isOver())) {
            event(run, "process_stopped", "", name);
        } else {
            ProcessTurns.keep(run, name);
        }
        forgetCause(run, name);
        return new Outcome.ProcessDeleted(run.revision());
    }

    // -- steering -------------------------------------------------------------------------------------------------

    private static Outcome steer(
            BatchContext run, Submission submission, ProcessCommand.SteerProcess steer, Precondition precondition) {
        Optional<Process> found = Processes.find(run.map(), steer.name());
        List<Placement> placements = Processes.placements(run.map(), steer.name());
        Optional<Outcome> refusal = found.filter(process -> steer.wish() == Wish.MIGRATE)
                .flatMap(process -> immovable(run, process, placements, steer.node()))
                .or(() -> changed(run, steer.name(), precondition));
        if (refusal.isPresent()) {
            return refusal.get();
        }
        if (found.isEmpty()) {
            return new Outcome.ProcessUnknown(steer.name());
        }
        Process process = found.get();
        return switch (steer.wish()) {
            case STOP -> stop(run, submission, process, placements);
            case RESTART -> {
                RestartHistory.clear(run.map(), process.name());
                if (!process.run()) {
                    JobHandler.activated(run, process);
                }
                apply(run, submission, process.steered(true, process.target(), process.avoid()), placements);
                yield new Outcome.ProcessSteered(run.revision());
            }
            case MIGRATE -> migrate(run, submission, process, placements, steer.node());
        };
    }

    private static Outcome stop(BatchContext run, Submission submission, Process process, List<Placement> placements) {
        if (!process.run()) {
            return new Outcome.ProcessSteered(process.revision());
        }
        List<Change> changes = new ArrayList<>();
        JobHandler.dropRequest(run, process.name());
        write(run, submission, process.steered(false, process.target(), process.avoid()), changes);
        placements.stream().filter(each -> each.stage().isOver()).forEach(each -> remove(run, each, changes));
        run.commit(submission.author(), changes);
        if (placements.stream().allMatch(each -> each.stage().isOver())) {
            event(run, "process_stopped", "", process.name());
        }
        return new Outcome.ProcessSteered(run.revision());
    }

    private static Outcome migrate(
            BatchContext run, Submission submission, Process process, List<Placement> placements, String target) {
        String from = nodeOf(placements);
        if (!target.isEmpty() && target.equals(from)) {
            return new Outcome.ProcessSteered(process.revision());
        }
        apply(run, submission, process.steered(true, target, target.isEmpty() ? from : ""), placements);
        return new Outcome.ProcessSteered(run.revision());
    }

    private static String nodeOf(List<Placement> placements) {
        return placements.stream().map(Placement::node).findFirst().orElse("");
    }

    private static Optional<Outcome> immovable(
            BatchContext run, Process process, List<Placement> placements, String target) {
        return migrationFault(run, process, nodeOf(placements), target)
                .map(fault -> new Outcome.ProcessImmovable(process.name(), fault));
    }

    private static Optional<String> migrationFault(BatchContext run, Process process, String from, String target) {
        if (!process.specification().isSingleton()) {
            return Optional.of("only what runs once can be moved");
        }
        if (!process.run()) {
            return Optional.of("it is stopped");
        }
        List<String> fit = LiveMembers.all(run.map()).stream()
                .filter(node ->
                        node.labels().containsAll(process.specification().labels()))
                .map(LiveMembers.LiveMember::node)
                .toList();
        if (!target.isEmpty()) {
            return fit.contains(target)
                    ? Optional.empty()
                    : Optional.of("node " + target + " is not there, or has not the labels");
        }
        return fit.stream().anyMatch(node -> !node.equals(from))
                ? Optional.empty()
                : Optional.of("there is no other node that may run it");
    }

    /** What is over is forgotten, so that it is placed anew; what may run is stopped first. */
    private static void apply(BatchContext run, Submission submission, Process process, List<Placement> placements) {
        List<Change> changes = new ArrayList<>();
        write(run, submission, process, changes);
        for (Placement placement : placements) {
            if (placement.stage().isOver()) {
                remove(run, placement, changes);
            } else if (!placement.withdrawn()) {
                write(run, placement.asWithdrawn(), changes);
            }
        }
        run.commit(submission.author(), changes);
    }

    // -- records --------------------------------------------------------------------------------------------------

    static Outcome putRecord(BatchContext run, Submission submission, ProcessCommand.PutRecord put) {
        if (!Processes.hasFence(submission.fences(), put.name())) {
            return new Outcome.Fenced(new Submission.Fence(Processes.FENCE, put.name(), 0));
        }
        Key key = Processes.recordKey(put.name(), put.id());
        Optional<Live> former = Processes.record(run.map(), put.name(), put.id());
        long actual = former.map(Live::modRevision).orElse(0L);
        if (put.onlyAt().isPresent() && put.onlyAt().getAsLong() != actual) {
            return new Outcome.PreconditionFailed(put.id(), actual);
        }
        List<Change> changes = new ArrayList<>();
        if (put.value().isEmpty()) {
            if (former.isPresent()) {
                remove(run, Keyspace.RECORD, key, changes);
                run.commit(submission.author(), changes);
            }
            return new Outcome.Deleted(run.revision(), former.isPresent() ? 1 : 0);
        }
        if (former.isEmpty() && isFull(run, put.name())) {
            return new Outcome.LimitReached("records-per-process", Limits.RECORDS_PER_PROCESS_MAX);
        }
        long version =
                write(run, Keyspace.RECORD, key, put.contentType(), put.value().get(), changes);
        run.commit(submission.author(), changes);
        return new Outcome.Stored(run.revision(), version, version == 1, Optional.empty());
    }

    private static boolean isFull(BatchContext run, String name) {
        return Processes.countRecords(run.map(), name, run.revision()) >= Limits.RECORDS_PER_PROCESS_MAX;
    }

    // -- writing --------------------------------------------------------------------------------------------------

    /** What is wanted of a process from now on; its events follow from that until something else is. */
    private static void write(BatchContext run, Submission submission, Process process, List<Change> changes) {
        putCause(run, process.name(), submission.correlation());
        write(run, Keyspace.PROCESS, Processes.keyOf(process.name()), "", Processes.encode(process), changes);
    }

    static void write(BatchContext run, Placement placement, List<Change> changes) {
        Key key = Processes.keyOf(placement.name(), placement.node());
        write(run, Keyspace.PROCESS, key, "", Processes.encode(placement), changes);
    }

    private static long write(
            BatchContext run, Keyspace keyspace, Key key, String contentType, Bytes value, List<Change> changes) {
        changes.add(new Change(keyspace, key));
        return run.put(keyspace, key, contentType, value);
    }

    static void remove(BatchContext run, Placement placement, List<Change> changes) {
        remove(run, Keyspace.PROCESS, Processes.keyOf(placement.name(), placement.node()), changes);
        InstanceUsers.unpin(run.map(), placement);
    }

    private static void remove(BatchContext run, Keyspace keyspace, Key key, List<Change> changes) {
        run.map().put(keyspace, key, new Tombstone(run.nextRevision()));
        changes.add(new Change(keyspace, key));
    }

    private static void putCause(BatchContext run, String name, String correlation) {
        if (correlation.isEmpty()) {
            run.map().removeCell(SystemKeys.cause(name));
        } else {
            run.map().putCell(SystemKeys.cause(name), Bytes.utf8(correlation));
        }
    }

    /** When nothing is left of it that could make an event or hold its name. */
    static void forgetCause(BatchContext run, String name) {
        if (Processes.find(run.map(), name).isEmpty()
                && Processes.placements(run.map(), name).isEmpty()) {
            run.map().removeCell(SystemKeys.cause(name));
            ProcessTurns.forget(run, name);
        }
    }

    static void event(BatchContext run, String what, String node, String name, Field... more) {
        List<Field> fields = new ArrayList<>();
        fields.add(new Field("name", name));
        if (!node.isEmpty()) {
            fields.add(new Field("node", node));
        }
        fields.addAll(List.of(more));
        String cause = run.map().cell(SystemKeys.cause(name)).map(Bytes::utf8).orElse("");
        run.addEvent(what, node, new Origin(0, cause), fields.toArray(Field[]::new));
    }
}
