package dev.parley.store.view;

import dev.parley.store.command.Outcome;
import dev.parley.store.command.Submission.Fence;
import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.Limits;
import dev.parley.store.data.Lock;
import dev.parley.store.data.Lock.Claim;
import dev.parley.store.data.Lock.Holder;
import dev.parley.store.data.Lock.Waiter;
import dev.parley.store.data.LockName;
import dev.parley.store.data.MapView;
import dev.parley.store.data.RevisionRecord.Change;
import dev.parley.store.data.StateMap;
import dev.parley.store.data.SystemKeys;
import dev.parley.store.data.Version.Live;
import dev.parley.store.data.Version.Tombstone;
import dev.parley.store.view.Leases.Lease;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The locks, semaphores and elections, read from any view. All of one stands in one cell, so that reading it is one
 * look and a change of a long queue leaves nothing behind; each grant is also a version in {@link Keyspace#LOCK}, so
 * that it has a revision, which is its token, and a history.
 */
public final class Locks {
    private Locks() {}

    /** Empty when nobody holds it or waits for it. */
    public static Optional<Lock> find(MapView view, LockName name) {
        return find(view, name.kind(), name.name());
    }

    /** Spares a request the validation of its name for each other kind. */
    static Optional<Lock> find(MapView view, LockName.Kind kind, String name) {
        return view.cell(SystemKeys.lock(kind, name)).map(Locks::decode);
    }

    private static Lock decode(Bytes content) {
        BinaryReader in = new BinaryReader(content);
        int limit = in.i32();
        List<Holder> holders = holders(in);
        return new Lock(limit, holders, in.list(Limits.WAITERS_PER_LOCK_MAX, () -> Waiter.read(in)));
    }

    /** Called for each one in use. */
    @FunctionalInterface
    public interface Visitor {
        /** @return false to stop */
        boolean visit(LockName name, Lock lock);
    }

    /** Visits those of a kind in the order of their names. @param after the name to go on from; empty: from the first */
    public static void visit(MapView view, LockName.Kind kind, String after, Visitor visitor) {
        Bytes prefix = SystemKeys.locks(kind);
        Bytes last = Bytes.utf8(prefix.utf8() + after);
        view.cells(prefix, (cell, content) -> {
            String name = cell.utf8().substring(prefix.size());
            return cell.compareTo(last) <= 0 || visitor.visit(new LockName(kind, name), decode(content));
        });
    }

    /** The grant under this lease and owner as of a revision. */
    public static Optional<Holder> grant(MapView view, LockName name, long lease, String owner, long revision) {
        return view.liveAt(Keyspace.LOCK, name.grantKey(lease, owner), revision)
                .map(live -> decode(live, lease, owner));
    }

    /** All grants of it as of a revision, in the order of their tokens. */
    public static List<Holder> holders(MapView view, LockName name, long revision) {
        List<Holder> holders = new ArrayList<>();
        Bytes prefix = name.prefix();
        view.scan(Keyspace.LOCK, KeyRange.prefix(prefix), revision, false, (key, live) -> {
            String rest = key.toString().substring(prefix.utf8().length());
            int slash = rest.indexOf('/');
            holders.add(decode(live, Long.parseLong(rest.substring(0, slash)), rest.substring(slash + 1)));
            return true;
        });
        holders.sort(java.util.Comparator.comparingLong(Holder::token));
        return List.copyOf(holders);
    }

    public static boolean isHeld(MapView view, Fence fence) {
        if (fence.kind().equals(Processes.FENCE)) {
            return Processes.isHeld(view, fence.name(), fence.token());
        }
        return LockName.Kind.ofText(fence.kind())
                .filter(kind -> LockName.isValid(fence.name()))
                .flatMap(kind -> view.cell(SystemKeys.lock(new LockName(kind, fence.name()))))
                .map(content -> {
                    BinaryReader in = new BinaryReader(content);
                    in.i32();
                    return holders(in).stream().anyMatch(holder -> holder.token() == fence.token());
                })
                .orElse(false);
    }

    /** Whether this leader has said that its function has returned. */
    public static boolean hasReturned(MapView view, LockName name, Holder leader) {
        return name.kind() == LockName.Kind.ELECTION
                && SystemKeys.number(view, SystemKeys.returned(name), 0) == leader.token();
    }

    /** The first fence that is not held. */
    public static Optional<Outcome> fenceRefusal(MapView view, List<Fence> fences) {
        for (Fence fence : fences) {
            if (!isHeld(view, fence)) {
                return Optional.of(new Outcome.Fenced(fence));
            }
        }
        return Optional.empty();
    }

    // -- writing --------------------------------------------------------------------------------------------------

    public static void put(StateMap map, LockName name, Lock lock) {
        if (lock.isUnused()) {
            map.removeCell(SystemKeys.lock(name));
            return;
        }
        BinaryWriter out = new BinaryWriter(
                64 * (1 + lock.holders().size() + lock.waiters().size()));
        out.i32(lock.limit()).i32(lock.holders().size());
        lock.holders().forEach(holder -> holder.writeTo(out));
        out.i32(lock.waiters().size());
        lock.waiters().forEach(waiter -> waiter.writeTo(out));
        map.putCell(SystemKeys.lock(name), out.toBytes());
    }

    /** Writes a grant as of {@code revision}: a new one, or one whose value changed. */
    public static void putGrant(StateMap map, LockName name, Holder holder, long revision, long version) {
        Claim claim = holder.claim();
        Bytes content = new BinaryWriter(32 + holder.value().size())
                .i64(holder.ask())
                .i32(claim.permits())
                .raw(holder.value().unsafeArray())
                .toBytes();
        map.put(
                Keyspace.LOCK,
                name.grantKey(claim.lease(), claim.owner()),
                new Live(holder.token(), revision, version, claim.lease(), "", content));
    }

    private static Holder decode(Live live, long lease, String owner) {
        BinaryReader in = new BinaryReader(live.value());
        long ask = in.i64();
        Claim claim = new Claim(lease, owner, in.i32());
        return new Holder(live.createRevision(), ask, claim, in.rest());
    }

    private static List<Holder> holders(BinaryReader in) {
        return in.list(Limits.PERMITS_MAX, () -> Holder.read(in));
    }

    // -- claims of leases: kept so that the end of a lease is the end of its claims, whoever served them ------------

    public static Optional<Outcome> claimRefusal(MapView view, long lease) {
        return Leases.find(view, lease)
                .filter(found -> found.claims() >= Limits.CLAIMS_PER_LEASE_MAX)
                .map(full -> new Outcome.LimitReached("claims-per-lease", Limits.CLAIMS_PER_LEASE_MAX));
    }

    /** What a lease holds or waits for, once for each claim. */
    public static List<LockName> claimedBy(MapView view, long lease) {
        List<LockName> names = new ArrayList<>();
        view.cells(SystemKeys.claims(lease), (cell, content) -> names.add(LockName.read(new BinaryReader(content))));
        return names;
    }

    public static void addClaim(StateMap map, LockName name, Claim claim) {
        map.putCell(cell(name, claim), nameAndOwner(name, claim));
        Leases.find(map, claim.lease()).ifPresent(lease -> Leases.put(map, lease.withClaims(lease.claims() + 1)));
    }

    /** Ends a claim as of {@code revision}; a lease that was made for it alone ends with it. */
    public static void endClaim(StateMap map, LockName name, Claim claim, long revision, List<Change> changes) {
        map.removeCell(cell(name, claim));
        Leases.find(map, claim.lease()).ifPresent(found -> {
            Lease lease = found.withClaims(found.claims() - 1);
            Leases.put(map, lease);
            if (lease.isOverWithItsUse()) {
                Leases.end(map, lease.id(), revision);
                changes.add(new Change(Keyspace.LEASE, Leases.keyOf(lease.id())));
            }
        });
    }

    /**
     * Ends all claims of a lease that ends at {@code revision}.
     *
     * @return what others may get now
     */
    public static Set<LockName> endClaims(StateMap map, long lease, long revision, List<Change> changes) {
        List<Bytes> cells = new ArrayList<>();
        // The cells of one lock are neighbors, so grouping them keeps their order.
        Map<LockName, List<Claim>> byLock = new LinkedHashMap<>();
        map.cells(SystemKeys.claims(lease), (cell, content) -> {
            BinaryReader in = new BinaryReader(content);
            byLock.computeIfAbsent(LockName.read(in), name -> new ArrayList<>()).add(new Claim(lease, in.text(), 0));
            return cells.add(cell);
        });
        cells.forEach(map::removeCell);
        byLock.forEach((name, claims) -> find(map, name).ifPresent(lock -> {
            Lock rest = lock;
            for (Claim claim : claims) {
                rest = removeClaim(map, name, rest, claim, revision, changes);
            }
            put(map, name, rest);
        }));
        return byLock.keySet();
    }

    /**
     * Ends it, whether it held the lock or waited. The cell of the claim is the caller's, and so is that of the lock: all of a
     * lock is in one cell, and who changes it twice for one command writes down a long queue twice.
     *
     * @return the lock without it
     */
    public static Lock removeClaim(
            StateMap map, LockName name, Lock lock, Claim claim, long revision, List<Change> changes) {
        Optional<Holder> holder = lock.holder(claim.lease(), claim.owner());
        if (holder.isPresent()) {
            if (hasReturned(map, name, holder.get())) {
                map.removeCell(SystemKeys.returned(name));
            }
            Key key = name.grantKey(claim.lease(), claim.owner());
            map.put(Keyspace.LOCK, key, new Tombstone(revision));
            changes.add(new Change(Keyspace.LOCK, key));
        }
        map.removeCell(SystemKeys.candidate(name, claim));
        return lock.without(claim);
    }

    private static Bytes cell(LockName name, Claim claim) {
        return SystemKeys.claim(claim.lease(), name.grantKey(claim.lease(), claim.owner()));
    }

    private static Bytes nameAndOwner(LockName name, Claim claim) {
        BinaryWriter out = new BinaryWriter(64);
        name.writeTo(out);
        return out.text(claim.owner()).toBytes();
    }
}
