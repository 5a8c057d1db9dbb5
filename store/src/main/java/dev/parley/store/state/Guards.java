package dev.parley.store.state;

import dev.parley.store.command.Command;
import dev.parley.store.command.Command.ClientCommand;
import dev.parley.store.command.Command.Operation;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.EtcdTransaction;
import dev.parley.store.command.LockCommand;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.Submission.Fence;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.CountedLimit;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.LockName;
import dev.parley.store.data.MapView;
import dev.parley.store.data.RevisionRecord.Change;
import dev.parley.store.data.SystemKeys;
import dev.parley.store.data.Version;
import dev.parley.store.view.Leases;
import dev.parley.store.view.Locks;
import dev.parley.store.view.Processes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Guards make fences mandatory: a write below the prefix must bring a fence of the guard's lock, or of the singleton of that name.
 * The cluster itself is exempt, so a lease that expires takes its keys along; a client that ends one is not.
 */
public final class Guards {
    private Guards() {}

    /** @param lock name of the lock whose holder may write below {@code prefix} */
    public record Guard(String lock, String id, Bytes prefix) {}

    /** The guards of a lock, in the order of their ids. */
    public static List<Guard> of(MapView view, String lock, long revision) {
        return scan(view, KeyRange.prefix(Bytes.utf8(LockName.segment(lock) + "/")), revision);
    }

    /** All of them; at most {@link CountedLimit#GUARDS}. */
    static List<Guard> all(MapView view, long revision) {
        return SystemKeys.number(view, SystemKeys.GUARD_COUNT, 0) == 0 ? List.of() : scan(view, KeyRange.ALL, revision);
    }

    private static List<Guard> scan(MapView view, KeyRange range, long revision) {
        List<Guard> guards = new ArrayList<>();
        view.scan(Keyspace.GUARD, range, revision, false, (key, live) -> {
            String name = key.toString();
            int slash = name.indexOf('/');
            guards.add(
                    new Guard(LockName.ofSegment(name.substring(0, slash)), name.substring(slash + 1), live.value()));
            return true;
        });
        return List.copyOf(guards);
    }

    /** The refusal of a command that writes where a guard wants a fence and brings none of that lock. */
    static Optional<Outcome> refusal(BatchContext run, ClientCommand command, List<Fence> fences) {
        List<Guard> guards = run.guards().all();
        if (guards.isEmpty()) {
            return Optional.empty(); // every write comes through here, and most clusters have none
        }
        Set<String> opened = fences.stream()
                .filter(fence -> guards.stream().anyMatch(guard -> guard.lock().equals(fence.name())))
                .filter(fence -> opensGuards(run, fence))
                .map(Fence::name)
                .collect(Collectors.toSet());
        Predicate<Guard> lacksFence = guard -> !opened.contains(guard.lock());
        if (guards.stream().noneMatch(lacksFence)) {
            return Optional.empty();
        }
        return run.guards().overlapping(command.writes(new Found(run))).stream()
                .filter(lacksFence)
                .findFirst()
                .map(guard -> new Outcome.Guarded(guard.lock(), guard.prefix()));
    }

    /** A fence that is no longer held passes here, so that its sender is refused as fenced and learns of its loss. */
    private static boolean opensGuards(BatchContext run, Fence fence) {
        if (fence.kind().equals(LockName.Kind.LOCK.text())) {
            return true;
        }
        boolean isTerm = fence.kind().equals(LockName.Kind.ELECTION.text())
                || fence.kind().equals(Processes.FENCE);
        return isTerm
                && run.formatLevel() >= EntryCodec.LEVEL_OF_ONE_HOLDER
                && (!Locks.isHeld(run.map(), fence) || isSoleWriter(run.map(), fence));
    }

    /**
     * Several kinds can hold a name at once: holders from before format level 28, and a process with its own program. Only one of them may
     * write, so the lock comes first, then the election, and then the process.
     */
    private static boolean isSoleWriter(MapView view, Fence term) {
        if (hasHolder(view, LockName.Kind.LOCK, term.name())) {
            return false;
        }
        return !term.kind().equals(Processes.FENCE)
                || (!hasHolder(view, LockName.Kind.ELECTION, term.name())
                        && Processes.find(view, term.name())
                                .filter(process -> process.specification().isSingleton())
                                .isPresent());
    }

    private static boolean hasHolder(MapView view, LockName.Kind kind, String name) {
        return Locks.find(view, new LockName(kind, name))
                .filter(lock -> !lock.holders().isEmpty())
                .isPresent();
    }

    /** What the state says of the keys that a command writes. */
    private record Found(BatchContext run) implements Command.Found {
        @Override
        public List<Operation> branch(Command.Transaction transaction) {
            return TransactionHandler.branch(run, transaction);
        }

        @Override
        public List<KeyRange> writtenBy(EtcdTransaction transaction) {
            return EtcdTransactionHandler.writtenBy(run, transaction);
        }

        @Override
        public List<Key> keysOf(long lease) {
            return Leases.keys(run.map(), lease);
        }
    }

    static Outcome put(BatchContext run, String author, LockCommand.PutGuard put) {
        Key key = LockName.guardKey(put.lock(), put.id());
        boolean isNew = run.map().liveAt(Keyspace.GUARD, key, run.revision()).isEmpty();
        long count = SystemKeys.number(run.map(), SystemKeys.GUARD_COUNT, 0);
        Optional<Outcome> full = isNew ? run.limitRefusal(CountedLimit.GUARDS) : Optional.empty();
        if (full.isPresent()) {
            return full.get();
        }
        if (isNew) {
            run.addToShare(CountedLimit.GUARDS, key, author);
        }
        run.put(Keyspace.GUARD, key, "", put.prefix());
        SystemKeys.putNumber(run.map(), SystemKeys.GUARD_COUNT, count + (isNew ? 1 : 0));
        run.commit(author, List.of(new Change(Keyspace.GUARD, key)));
        run.guardsChanged();
        return new Outcome.GuardStored(run.revision(), isNew);
    }

    static Outcome delete(BatchContext run, String author, LockCommand.DeleteGuard delete) {
        Key key = LockName.guardKey(delete.lock(), delete.id());
        if (run.map().liveAt(Keyspace.GUARD, key, run.revision()).isEmpty()) {
            return new Outcome.GuardUnknown(delete.lock(), delete.id());
        }
        run.removeFromShare(CountedLimit.GUARDS, key);
        run.map().put(Keyspace.GUARD, key, new Version.Tombstone(run.nextRevision()));
        SystemKeys.putNumber(
                run.map(), SystemKeys.GUARD_COUNT, SystemKeys.number(run.map(), SystemKeys.GUARD_COUNT, 0) - 1);
        run.commit(author, List.of(new Change(Keyspace.GUARD, key)));
        run.guardsChanged();
        return new Outcome.Acknowledged();
    }
}
