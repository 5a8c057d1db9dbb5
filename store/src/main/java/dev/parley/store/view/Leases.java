package dev.parley.store.view;

import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.CountedLimit;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.LeaseId;
import dev.parley.store.data.Limits;
import dev.parley.store.data.MapView;
import dev.parley.store.data.StateMap;
import dev.parley.store.data.SystemKeys;
import dev.parley.store.data.Version;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The leases, read from any view. What a lease is stands in two places: that it exists and its ttl are a version in
 * {@link Keyspace#LEASE}, so that they have a history; what moves without a revision is a cell.
 */
public final class Leases {
    private Leases() {}

    /**
     * A lease that has not ended.
     *
     * @param left of the ttl, as the leader wrote it down last; the whole ttl after the grant or a keepalive. For the
     *     next leader: nobody counts it down here
     * @param keepalives since the grant; for an id chosen by a client counted from {@link #countedFrom}
     * @param keys tied to it; one with a large value counts as several, see {@link Limits#VALUE_BYTES_PER_KEY}
     * @param claims locks and the like that it holds or waits for
     * @param own made with a key or a claim for that alone; ends when nothing is left
     */
    public record Lease(long id, Duration ttl, Duration left, long keepalives, int keys, int claims, boolean own) {
        /** One that begins now. */
        public static Lease granted(long id, Duration ttl, boolean own) {
            return new Lease(id, ttl, ttl, 0, 0, 0, own);
        }

        /**
         * Where the keepalives of a lease begin to count whose id a client chose: above the last count of any earlier lease of that
         * id, so that what is proposed about that one does not hit this one. An entry of the log has fewer keepalives than 2^16.
         *
         * @param index of the entry that grants it
         */
        public Lease countedFrom(long index) {
            return new Lease(id, ttl, left, index << 16, keys, claims, own);
        }

        public Lease withLeft(Duration remaining) {
            return new Lease(id, ttl, remaining.compareTo(ttl) < 0 ? remaining : ttl, keepalives, keys, claims, own);
        }

        public Lease keptAlive() {
            return new Lease(id, ttl, ttl, keepalives + 1, keys, claims, own);
        }

        public Lease withKeys(int count) {
            return new Lease(id, ttl, left, keepalives, count, claims, own);
        }

        Lease withClaims(int count) {
            return new Lease(id, ttl, left, keepalives, keys, count, own);
        }

        public boolean isOverWithItsUse() {
            return own && keys == 0 && claims == 0;
        }
    }

    /** Empty when it ended or never was. */
    public static Optional<Lease> find(MapView view, long id) {
        return view.cell(SystemKeys.lease(id)).map(content -> decode(id, content));
    }

    public static long count(MapView view) {
        return SystemKeys.number(view, SystemKeys.LEASE_COUNT, 0);
    }

    /** Visits all leases, oldest first, until the visitor says false. There may be {@link CountedLimit#LEASES}. */
    public static void visit(MapView view, Predicate<Lease> visitor) {
        view.cells(
                SystemKeys.LEASES,
                (name, content) -> visitor.test(decode(SystemKeys.numberOf(SystemKeys.LEASES, name), content)));
    }

    /** As {@link #visit}, for the leases whose ids come after this one as unsigned numbers. */
    public static void visitAfter(MapView view, long after, Predicate<Lease> visitor) {
        view.cellsAfter(
                SystemKeys.LEASES,
                SystemKeys.lease(after),
                (name, content) -> visitor.test(decode(SystemKeys.numberOf(SystemKeys.LEASES, name), content)));
    }

    /** As {@link #visitAfter}, for the leases of some owners. */
    public static void visitOwned(MapView view, long after, Predicate<String> isOwner, Predicate<Lease> visitor) {
        view.cellsAfter(SystemKeys.LEASE_OWNERS, SystemKeys.leaseOwner(after), (name, stored) -> {
            long id = SystemKeys.numberOf(SystemKeys.LEASE_OWNERS, name);
            String owner = stored.utf8();
            // Most leases belong to others, and need no further lookup.
            boolean isWanted = (isOwner.test(owner) || isOwner.test(Ownership.retired(owner)))
                    && isOwner.test(Ownership.ofLease(view, id, owner));
            return !isWanted || find(view, id).map(visitor::test).orElse(true);
        });
    }

    /** The keys that die with it, in their order; at most {@link Limits#KEYS_PER_LEASE_MAX}. */
    public static List<Key> keys(MapView view, long id) {
        List<Key> keys = new ArrayList<>();
        view.cells(SystemKeys.leased(id), (name, content) -> keys.add(SystemKeys.keyOfLeased(name)));
        return keys;
    }

    /** Counts the keys in the range that have a lease now. Other keys are not read. */
    public static long countKeys(MapView view, KeyRange range) {
        long[] count = {0};
        view.cells(SystemKeys.LEASED, (name, content) -> {
            count[0] += range.contains(SystemKeys.keyOfLeased(name)) ? 1 : 0;
            return true;
        });
        return count[0];
    }

    /** The first key of a lease that sorts at or after a position. */
    static Optional<Key> firstKeyFrom(MapView view, long id, Bytes position) {
        Bytes start = SystemKeys.leased(id, position);
        if (view.cell(start).isPresent()) {
            return Optional.of(SystemKeys.keyOfLeased(start));
        }
        List<Key> first = new ArrayList<>(1);
        view.cellsAfter(SystemKeys.leased(id), start, (name, content) -> {
            first.add(SystemKeys.keyOfLeased(name));
            return false;
        });
        return first.stream().findFirst();
    }

    /** Name of a lease in {@link Keyspace#LEASE}: the id in decimal digits. */
    public static Key keyOf(long id) {
        return Key.of(Long.toString(id));
    }

    public static void put(StateMap map, Lease lease) {
        map.putCell(
                SystemKeys.lease(lease.id()),
                new BinaryWriter(40)
                        .i64(lease.ttl().toMillis())
                        .i64(lease.left().toMillis())
                        .i64(lease.keepalives())
                        .i32(lease.keys())
                        .i32(lease.claims())
                        .flag(lease.own())
                        .toBytes());
    }

    /** The id of a lease that is granted at {@code revision}: that number, unless a client chose it for another lease. */
    public static long newId(MapView view, long revision) {
        long id = revision;
        for (long other = revision + (1L << 62); find(view, id).isPresent(); other++) {
            id = other;
        }
        return id;
    }

    /** Makes it exist, as of {@code revision}. */
    public static void grant(StateMap map, Lease lease, long revision) {
        Bytes ttl = new BinaryWriter(8).i64(lease.ttl().toMillis()).toBytes();
        map.put(Keyspace.LEASE, keyOf(lease.id()), new Version.Live(revision, revision, 1, LeaseId.NONE, "", ttl));
        put(map, lease);
        SystemKeys.putNumber(map, SystemKeys.LEASE_COUNT, count(map) + 1);
    }

    /** Its keys must have been taken off before. */
    public static void end(StateMap map, long id, long revision) {
        Access.ownerOfLease(map, id).ifPresent(owner -> {
            map.removeCell(SystemKeys.leaseOwner(id));
            Holdings.LEASES.add(map, owner, -1);
            Ownership.leaseEnded(map, owner);
        });
        map.put(Keyspace.LEASE, keyOf(id), new Version.Tombstone(revision));
        map.removeCell(SystemKeys.lease(id));
        SystemKeys.putNumber(map, SystemKeys.LEASE_COUNT, count(map) - 1);
    }

    public static void attach(StateMap map, long id, Key key) {
        map.putCell(SystemKeys.leased(id, key), Bytes.EMPTY);
    }

    public static void detach(StateMap map, long id, Key key) {
        map.removeCell(SystemKeys.leased(id, key));
    }

    private static Lease decode(long id, Bytes content) {
        BinaryReader in = new BinaryReader(content);
        return new Lease(
                id, Duration.ofMillis(in.i64()), Duration.ofMillis(in.i64()), in.i64(), in.i32(), in.i32(), in.flag());
    }
}
