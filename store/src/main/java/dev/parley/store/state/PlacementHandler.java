package dev.parley.store.state;

import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.LivenessCommand;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.PlacementCommand;
import dev.parley.store.command.PlacementCommand.ReportInstance.Report;
import dev.parley.store.command.ProcessSpecification;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bounds;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.LockName;
import dev.parley.store.data.RevisionRecord.Change;
import dev.parley.store.data.SystemKeys;
import dev.parley.store.view.ClusterEvents.Field;
import dev.parley.store.view.Leadership;
import dev.parley.store.view.LiveMembers;
import dev.parley.store.view.LiveMembers.LiveMember;
import dev.parley.store.view.NameClaims;
import dev.parley.store.view.Processes;
import dev.parley.store.view.Processes.Placement;
import dev.parley.store.view.Processes.Process;
import dev.parley.store.view.Processes.Stage;
import dev.parley.store.view.RestartHistory;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Where processes run. A place is given only while there is one to give: an instance that may still run counts until its
 * node says that nothing of it does, or until the node is gone.
 */
final class PlacementHandler {
    private static final Outcome ACKNOWLEDGED = new Outcome.Acknowledged();

    private PlacementHandler() {}

    static Outcome decide(BatchContext run, PlacementCommand command) {
        return switch (command) {
            case PlacementCommand.PlaceInstance place ->
                Leadership.refusal(run.map(), place.epoch()).orElseGet(() -> place(run, place, Optional.empty()));
            case PlacementCommand.RetryInstance retry ->
                Leadership.refusal(run.map(), retry.next().epoch()).orElseGet(() -> retry(run, retry));
            case PlacementCommand.ConfirmRecovery confirm ->
                Leadership.refusal(run.map(), confirm.epoch()).orElseGet(() -> confirmRecovery(run, confirm));
            case PlacementCommand.AnnounceAbilities announce -> announce(run, announce);
            case PlacementCommand.WithdrawInstance withdraw ->
                Leadership.refusal(run.map(), withdraw.epoch()).orElseGet(() -> withdraw(run, withdraw));
            case PlacementCommand.ForgetInstance forget ->
                Leadership.refusal(run.map(), forget.epoch())
                        .orElseGet(() -> ProcessTurns.around(run, forget.name(), () -> forget(run, forget)));
            case PlacementCommand.NoteRedistribution note ->
                Leadership.refusal(run.map(), note.epoch()).orElseGet(() -> note(run, note));
            case PlacementCommand.ReportInstance report ->
                ProcessTurns.around(run, report.name(), () -> report(run, report));
        };
    }

    /** @param failed the instance that the new one replaces */
    private static Outcome place(BatchContext run, PlacementCommand.PlaceInstance place, Optional<Placement> failed) {
        Optional<Process> process = Processes.find(run.map(), place.name())
                .filter(found -> found.revision() == place.processRevision() && found.run());
        if (process.isEmpty()) {
            return new Outcome.Superseded("process " + place.name() + " is wanted otherwise by now");
        }
        Optional<LiveMember> liveMember = LiveMembers.find(run.map(), place.node())
                .filter(there -> there.memberEpoch() == place.memberEpoch())
                .filter(there ->
                        there.labels().containsAll(process.get().specification().labels()));
        if (liveMember.isEmpty()) {
            return new Outcome.Superseded("node " + place.node() + " is not there, or may not run it");
        }
        List<Placement> placements = new ArrayList<>(Processes.placements(run.map(), place.name()));
        failed.ifPresent(placements::remove);
        int instances = process.get().specification().instances();
        boolean full = instances != ProcessSpecification.EVERY_NODE && placements.size() >= instances;
        if (full || placements.stream().anyMatch(placement -> placement.node().equals(place.node()))) {
            return new Outcome.Superseded("process " + place.name() + " has its places");
        }
        Optional<LockName.Kind> holder = NameClaims.obstacleTo(run.map(), process.get(), placements, run.formatLevel());
        if (holder.isPresent()) {
            return new Outcome.Superseded("the " + holder.get().text() + " " + place.name() + " is held");
        }
        failed.ifPresent(replaced -> remove(run, replaced));
        long token = run.nextRevision();
        var placement = new Placement(
                place.name(),
                place.node(),
                place.memberEpoch(),
                token,
                place.home(),
                Stage.PLACED,
                false,
                0,
                0,
                failed.map(Placement::lastFailure).orElse(""),
                token,
                0,
                failed.map(Placement::failures).orElse(0));
        RestartHistory.inherit(run.map(), placement, placements);
        return commit(run, placement);
    }

    private static Outcome retry(BatchContext run, PlacementCommand.RetryInstance retry) {
        String name = retry.next().name();
        Optional<Placement> failed =
                find(run, name, retry.failedNode(), retry.failedToken()).filter(Placement::awaitsRetry);
        return failed.isPresent()
                ? place(run, retry.next(), failed)
                : gone(name, retry.failedNode(), retry.failedToken());
    }

    private static Outcome confirmRecovery(BatchContext run, PlacementCommand.ConfirmRecovery confirm) {
        Optional<Placement> placement = find(run, confirm.name(), confirm.node(), confirm.token())
                .filter(found -> found.stage() == Stage.RUNNING && found.failures() > 0);
        if (placement.isEmpty()) {
            return gone(confirm.name(), confirm.node(), confirm.token());
        }
        commit(run, placement.get().withFailures(0));
        addStartEvent(run, placement.get(), placement.get().restarts());
        return ACKNOWLEDGED;
    }

    private static Outcome announce(BatchContext run, PlacementCommand.AnnounceAbilities announce) {
        LiveMembers.find(run.map(), announce.node())
                .filter(member -> member.memberEpoch() == announce.memberEpoch())
                .ifPresent(member -> LiveMembers.put(run.map(), member.withAbilities(announce.abilities())));
        return ACKNOWLEDGED;
    }

    private static Outcome withdraw(BatchContext run, PlacementCommand.WithdrawInstance withdraw) {
        Optional<Placement> placement = find(run, withdraw.name(), withdraw.node(), withdraw.token())
                .filter(found -> !found.withdrawn() && !found.stage().isOver());
        if (placement.isEmpty()) {
            return gone(withdraw.name(), withdraw.node(), withdraw.token());
        }
        return commit(run, placement.get().asWithdrawn());
    }

    /** What runs on a node that is there is not forgotten, whoever asks. */
    private static Outcome forget(BatchContext run, PlacementCommand.ForgetInstance forget) {
        Optional<Placement> placement = find(run, forget.name(), forget.node(), forget.token())
                .filter(found -> found.stage().isOver() || !found.isNodeLive(run.map()));
        if (placement.isEmpty()) {
            return gone(forget.name(), forget.node(), forget.token());
        }
        remove(run, placement.get());
        ProcessHandler.forgetCause(run, forget.name());
        return ACKNOWLEDGED;
    }

    private static Outcome note(BatchContext run, PlacementCommand.NoteRedistribution note) {
        run.addEvent(
                note.begun() ? "redistribution_begun" : "redistribution_ended",
                "",
                LivenessCommand.Origin.NONE,
                new Field("instances", Integer.toString(note.instances())));
        return ACKNOWLEDGED;
    }

    // -- what nodes say -------------------------------------------------------------------------------------------

    private static Outcome report(BatchContext run, PlacementCommand.ReportInstance told) {
        Optional<Placement> found = find(run, told.name(), told.node(), told.token())
                .filter(placement -> told.node().equals(run.node()));
        if (found.isEmpty()) {
            return gone(told.name(), told.node(), told.token());
        }
        Placement placement = found.get();
        if (hasRetries(run) && placement.stage().isOver()) {
            return ACKNOWLEDGED; // A repeated report must not count as another failure.
        }
        return switch (told.report()) {
            case Report.Running(int restarts) -> running(run, placement, restarts);
            case Report.Ended(int restarts, String reason) -> {
                recordRestarts(run, placement, restarts);
                yield commit(run, placement.reached(Stage.PLACED, restarts, placement.startedAtMillis(), reason));
            }
            case Report.Finished(int restarts) -> {
                Placement over = placement.reached(
                        Stage.FINISHED, restarts, placement.startedAtMillis(), placement.lastFailure());
                yield end(run, over, "process_finished", "");
            }
            case Report.Failed(int restarts, String reason) -> {
                Placement over = placement.reached(Stage.FAILED, restarts, placement.startedAtMillis(), reason);
                yield end(run, over, "process_failed", reason);
            }
            case Report.Released(Optional<Bytes> state) -> released(run, placement, state);
        };
    }

    private static Outcome running(BatchContext run, Placement placement, int restarts) {
        if (placement.stage() == Stage.RUNNING && placement.restarts() == restarts) {
            return ACKNOWLEDGED;
        }
        recordRestarts(run, placement, restarts);
        commit(run, placement.reached(Stage.RUNNING, restarts, run.atMillis(), placement.lastFailure()));
        // A retry gets its event only when it has recovered, so that a crash loop does not flood the hooks.
        if (placement.failures() == 0) {
            addStartEvent(run, placement, restarts);
        }
        return ACKNOWLEDGED;
    }

    /** A node sends only its newest report, so one report can announce several restarts. */
    private static void recordRestarts(BatchContext run, Placement placement, int total) {
        int added = total - placement.restarts();
        // A withdrawn instance must not burden the fresh start that a user's restart or update grants.
        if (added > 0 && !placement.withdrawn() && run.formatLevel() >= EntryCodec.LEVEL_OF_MISSED_RUNS) {
            Processes.find(run.map(), placement.name())
                    .filter(placement::isOf)
                    .ifPresent(process -> RestartHistory.add(
                            run.map(), placement, added, process.specification().restartsMax()));
        }
    }

    private static void addStartEvent(BatchContext run, Placement placement, int restarts) {
        Field token = new Field("token", Long.toString(placement.fencingToken()));
        Bytes cell = SystemKeys.lastNode(placement.name());
        String before = run.map().cell(cell).map(Bytes::utf8).orElse("");
        boolean wanted = Processes.find(run.map(), placement.name()).isPresent();
        if (wanted) {
            run.map().putCell(cell, Bytes.utf8(placement.node()));
        }
        if (restarts > 0) {
            Field times = new Field("restarts", Integer.toString(restarts));
            ProcessHandler.event(run, "process_restarted", placement.node(), placement.name(), token, times);
        } else if (!before.isEmpty() && !before.equals(placement.node()) && isSingleton(run, placement)) {
            Field from = new Field("from", before);
            ProcessHandler.event(run, "process_migrated", placement.node(), placement.name(), token, from);
        } else {
            ProcessHandler.event(run, "process_started", placement.node(), placement.name(), token);
        }
    }

    private static boolean isSingleton(BatchContext run, Placement placement) {
        return Processes.find(run.map(), placement.name())
                .filter(process -> process.specification().isSingleton())
                .isPresent();
    }

    /** It is over, and holds its place so that only a retry replaces it; unless nobody wants it any more. */
    private static Outcome end(BatchContext run, Placement over, String event, String reason) {
        Optional<Process> wanted = Processes.find(run.map(), over.name())
                .filter(process -> process.run() && !over.withdrawn())
                .filter(process -> !hasRetries(run) || over.isOf(process));
        if (wanted.isEmpty()) {
            return released(run, over, Optional.empty());
        }
        RestartHistory.clear(run.map(), over);
        boolean retried = hasRetries(run)
                && over.stage() == Stage.FAILED
                && wanted.get().specification().isRetried();
        int failures = retried ? over.failures() + 1 : 0;
        commit(run, over.withFailures(failures));
        if (failures <= 1) {
            ProcessHandler.event(run, event, over.node(), over.name(), new Field("reason", reason));
        }
        return ACKNOWLEDGED;
    }

    private static boolean hasRetries(BatchContext run) {
        return run.formatLevel() >= EntryCodec.LEVEL_OF_WORKERS;
    }

    private static Outcome released(BatchContext run, Placement placement, Optional<Bytes> state) {
        Optional<Process> process = Processes.find(run.map(), placement.name());
        if (process.filter(wanted -> wanted.specification().handOver()).isPresent()) {
            state.ifPresent(given -> run.map()
                    .putCell(
                            SystemKeys.handedOver(placement.name()),
                            new BinaryWriter(given.size() + 4)
                                    .i32(Processes.crcOf(given))
                                    .raw(given.unsafeArray())
                                    .toBytes()));
        }
        remove(run, placement);
        boolean ended = process.filter(Process::run).isEmpty();
        if (ended && Processes.placements(run.map(), placement.name()).isEmpty()) {
            ProcessHandler.event(run, "process_stopped", placement.node(), placement.name());
        }
        ProcessHandler.forgetCause(run, placement.name());
        return ACKNOWLEDGED;
    }

    private static Optional<Placement> find(BatchContext run, String name, String node, long token) {
        return Bounds.isNode(node)
                ? Processes.placement(run.map(), name, node).filter(placement -> placement.token() == token)
                : Optional.empty();
    }

    static Outcome commit(BatchContext run, Placement placement) {
        List<Change> changes = new ArrayList<>();
        ProcessHandler.write(run, placement, changes);
        run.commit("", changes);
        return ACKNOWLEDGED;
    }

    private static void remove(BatchContext run, Placement placement) {
        List<Change> changes = new ArrayList<>();
        ProcessHandler.remove(run, placement, changes);
        run.commit("", changes);
    }

    private static Outcome gone(String name, String node, long token) {
        // The commands accept a node's name of any length, but the outcome must fit into a remembered response.
        String shown = node.length() > Key.SIZE_BYTES_MAX ? "(name too long)" : node;
        return new Outcome.Superseded("process " + name + " is not on node " + shown + " with token " + token);
    }
}
