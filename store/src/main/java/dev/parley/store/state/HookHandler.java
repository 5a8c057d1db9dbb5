package dev.parley.store.state;

import dev.parley.store.access.AccessKind;
import dev.parley.store.command.Command.Precondition;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.HookCommand;
import dev.parley.store.command.LeaderCommand;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.RecordHookResult;
import dev.parley.store.data.CountedLimit;
import dev.parley.store.data.Key;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.RevisionRecord.Change;
import dev.parley.store.data.SystemKeys;
import dev.parley.store.data.Version;
import dev.parley.store.view.ClusterEvents;
import dev.parley.store.view.Hooks;
import dev.parley.store.view.Hooks.Hook;
import java.util.List;
import java.util.Optional;

/** Who is notified of events, and up to where they were notified. */
final class HookHandler {
    private HookHandler() {}

    static Outcome decide(BatchContext run, String author, HookCommand command, Precondition precondition) {
        return switch (command) {
            case HookCommand.Save put -> put(run, author, put, precondition);
            case HookCommand.DeleteHook delete -> delete(run, author, delete, precondition);
        };
    }

    /** A new one is notified of what happens from now on; a changed one goes on where it was, and belongs to whoever changed it. */
    private static Outcome put(BatchContext run, String author, HookCommand.Save put, Precondition precondition) {
        long former = revision(run, put.id());
        boolean isNew = former == 0;
        long count = Hooks.count(run.map());
        Optional<Outcome> full = isNew ? run.limitRefusal(CountedLimit.HOOKS) : Optional.empty();
        if (full.isPresent()) {
            return full.get();
        }
        Key key = Key.of(put.id());
        Optional<Outcome> changed = KeyHandler.preconditionRefusal(key, former, precondition);
        if (changed.isPresent()) {
            return changed.get();
        }
        run.endHookBacklogs();
        if (!isNew && run.formatLevel() >= EntryCodec.LEVEL_OF_SHARES) {
            skipUnwanted(run, Hooks.find(run.map(), put.id(), run.revision()).orElseThrow());
        }
        run.put(Keyspace.HOOK, key, "", Hooks.encode(put));
        if (isNew) {
            SystemKeys.putNumber(run.map(), SystemKeys.HOOK_COUNT, count + 1);
            SystemKeys.putNumber(run.map(), SystemKeys.hookNotified(put.id()), ClusterEvents.next(run.map()) - 1);
        }
        if (!put.isReseal()) {
            forgetResult(run, put.id());
            run.disown(AccessKind.HOOK, put.id());
            run.own(AccessKind.HOOK, put.id());
        }
        run.commit(author, List.of(new Change(Keyspace.HOOK, key)));
        if (!isNew && !put.isReseal()) {
            Hook saved = Hooks.find(run.map(), put.id(), run.revision()).orElseThrow();
            run.hookBacklogs().ifPresent(backlogs -> backlogs.reset(put.id(), saved::wants));
        }
        return new Outcome.HookStored(run.revision(), isNew);
    }

    /**
     * The leader passes over the events that a hook does not want, but records only deliveries. Without this step, a hook that is changed
     * to want those events would be said to miss them.
     */
    private static void skipUnwanted(BatchContext run, Hook hook) {
        long notified = Hooks.notified(run.map(), hook.id());
        long pending = Hooks.nextEvent(run.map(), hook, notified)
                .map(ClusterEvents.ClusterEvent::sequence)
                .orElseGet(() -> ClusterEvents.next(run.map()));
        if (pending - 1 > notified) {
            SystemKeys.putNumber(run.map(), SystemKeys.hookNotified(hook.id()), pending - 1);
        }
    }

    /** 0 when there is none. */
    private static long revision(BatchContext run, String id) {
        return Hooks.find(run.map(), id, run.revision()).map(Hook::revision).orElse(0L);
    }

    private static Outcome delete(
            BatchContext run, String author, HookCommand.DeleteHook delete, Precondition precondition) {
        Key key = Key.of(delete.id());
        long former = revision(run, delete.id());
        Optional<Outcome> changed = KeyHandler.preconditionRefusal(key, former, precondition);
        if (changed.isPresent()) {
            return changed.get();
        }
        if (former == 0) {
            return new Outcome.HookUnknown(delete.id());
        }
        run.hookBacklogs().ifPresent(backlogs -> backlogs.reset(delete.id(), event -> false));
        run.endHookBacklogs();
        run.map().put(Keyspace.HOOK, key, new Version.Tombstone(run.nextRevision()));
        run.map().removeCell(SystemKeys.hookNotified(delete.id()));
        forgetResult(run, delete.id());
        run.disown(AccessKind.HOOK, delete.id());
        SystemKeys.putNumber(run.map(), SystemKeys.HOOK_COUNT, Hooks.count(run.map()) - 1);
        run.commit(author, List.of(new Change(Keyspace.HOOK, key)));
        return new Outcome.Acknowledged();
    }

    /** The caller has checked that the epoch is current. A hook made anew under the same id begins anew. */
    static Outcome notified(BatchContext run, LeaderCommand.HookNotified notified) {
        boolean same = Hooks.find(run.map(), notified.id(), run.revision())
                .filter(hook -> hook.created() == notified.created())
                .isPresent();
        if (!same || notified.sequence() <= Hooks.notified(run.map(), notified.id())) {
            return new Outcome.Superseded("hook " + notified.id() + " was told of it, or is another one now");
        }
        SystemKeys.putNumber(run.map(), SystemKeys.hookNotified(notified.id()), notified.sequence());
        run.hookBacklogs().ifPresent(backlogs -> backlogs.delivered(notified.id(), notified.sequence()));
        return new Outcome.Acknowledged();
    }

    static Outcome recordResult(BatchContext run, RecordHookResult command) {
        long current = revision(run, command.id());
        if (current == 0 || current != command.revision()) {
            return new Outcome.Superseded("hook " + command.id() + " has changed since it was called");
        }
        var result = new Hooks.LastResult(run.atMillis(), run.node(), command.event(), command.error());
        run.map().putCell(SystemKeys.hookResult(command.id()), result.encode());
        if (command.missed() > 0) {
            run.hookBacklogs().ifPresent(backlogs -> backlogs.missedNodeEvents(command));
        }
        return new Outcome.Acknowledged();
    }

    private static void forgetResult(BatchContext run, String id) {
        if (Hooks.lastResult(run.map(), id).isPresent()) {
            run.map().removeCell(SystemKeys.hookResult(id));
        }
    }
}
