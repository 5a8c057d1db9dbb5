package dev.parley.store.state;

import dev.parley.store.command.Outcome;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.LeaseId;
import dev.parley.store.data.Limits;
import dev.parley.store.data.LockName;
import dev.parley.store.data.MapView;
import dev.parley.store.data.RevisionRecord.Change;
import dev.parley.store.data.Version;
import dev.parley.store.data.Version.Live;
import dev.parley.store.data.Version.Tombstone;
import dev.parley.store.view.Leases;
import dev.parley.store.view.Leases.Lease;
import dev.parley.store.view.Locks;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * What one command is about to change, all in one revision. Reads see the changes made so far; the map changes only
 * with {@link #commit}. Which keys leave which lease follows from the versions before and after, so no command has to
 * think of it.
 */
final class PendingChanges {
    private final BatchContext run;
    private final Map<Key, Numbers> before = new HashMap<>(4);
    private final Map<Key, Changed> after = new LinkedHashMap<>(4);
    private SortedSet<Long> ended = Collections.emptySortedSet();
    private Optional<Lease> granted = Optional.empty();
    private String ownerOfGranted = "";
    private int weight;
    private boolean touched;

    PendingChanges(BatchContext run) {
        this.run = run;
    }

    /**
     * The numbers of a key; all 0 when it is missing. Kept instead of versions, whose values may be large.
     *
     * @param valueBytes what the value measures
     */
    record Numbers(long createRevision, long modRevision, long version, long lease, int valueBytes) {
        static final Numbers OF_MISSING = new Numbers(0, 0, 0, LeaseId.NONE, 0);

        static Numbers of(Version version) {
            return switch (version) {
                case Live live ->
                    new Numbers(
                            live.createRevision(),
                            live.modRevision(),
                            live.version(),
                            live.lease(),
                            live.value().size());
                case Tombstone gone -> OF_MISSING;
            };
        }

        static Numbers of(Optional<Live> live) {
            return live.isPresent() ? of(live.get()) : OF_MISSING;
        }

        /** The version that a put makes of the key. */
        Live next(long revision, long nextLease, String contentType, Bytes value) {
            return new Live(exists() ? createRevision : revision, revision, version + 1, nextLease, contentType, value);
        }

        boolean exists() {
            return version > 0;
        }

        /** As how many keys it counts, from 1, see {@link Limits#VALUE_BYTES_PER_KEY}. */
        int weight() {
            return 1 + valueBytes / Limits.VALUE_BYTES_PER_KEY;
        }
    }

    /** @param before the key as the command found it */
    private record Changed(Numbers before, Version version) {}

    /** The revision this makes, if it makes one. */
    long revision() {
        return run.nextRevision();
    }

    /** The newest revision with the pending changes. */
    long newestRevision() {
        return touched ? revision() : run.revision();
    }

    /** The key as the command found it. */
    Numbers before(Key key) {
        Numbers known = before.get(key);
        if (known == null) {
            known = Numbers.of(live(key, run));
            before.put(key, known);
        }
        return known;
    }

    /** Saves the lookup of {@link #before} for a key that the command has already met in a scan. */
    void found(Key key, Numbers numbers) {
        before.putIfAbsent(key, numbers);
    }

    /** The key with the pending changes. */
    Numbers numbers(Key key) {
        Changed changed = after.get(key);
        return changed == null ? before(key) : Numbers.of(changed.version());
    }

    /** The key with its value, with the pending changes. */
    Optional<Live> live(Key key) {
        Changed changed = after.get(key);
        if (changed == null) {
            return live(key, run);
        }
        return changed.version() instanceof Live value ? Optional.of(value) : Optional.empty();
    }

    private static Optional<Live> live(Key key, BatchContext run) {
        return run.map().liveAt(Keyspace.KV, key, run.revision());
    }

    /** Of what is replaced, all together; no command may go beyond {@link Limits#KEYS_PER_COMMAND_MAX}. */
    int weight() {
        return weight;
    }

    /** @param lease must exist or be the one granted here; {@link LeaseId#NONE} for none */
    Live put(Key key, Bytes value, String contentType, long lease) {
        Numbers former = numbers(key);
        Live live = former.next(revision(), lease, contentType, value);
        change(key, former, live);
        return live;
    }

    private void change(Key key, Numbers former, Version version) {
        after.merge(key, new Changed(former, version), (first, last) -> new Changed(first.before(), last.version()));
        weight += former.weight();
        touched = true;
    }

    /** @return whether there was something to delete */
    boolean delete(Key key) {
        Numbers former = numbers(key);
        if (!former.exists()) {
            return false;
        }
        change(key, former, new Tombstone(revision()));
        return true;
    }

    /** What a delete of a range came to. @param more whether it left some, because one command may not delete them all */
    record Cleared(int keys, boolean more) {}

    /** Deletes the first keys of the range, as many as this command may. */
    Cleared delete(KeyRange range) {
        List<Key> found = new ArrayList<>();
        int[] left = {Limits.KEYS_PER_COMMAND_MAX - weight};
        scan(range, (key, live) -> {
            Numbers numbers = Numbers.of(live);
            left[0] -= numbers.weight();
            if (left[0] >= 0) {
                before.putIfAbsent(key, numbers);
                found.add(key);
            }
            return left[0] >= 0;
        });
        found.forEach(this::delete);
        return new Cleared(found.size(), left[0] < 0);
    }

    /** Visits the live keys of the range with the pending changes, in their order. */
    void scan(KeyRange range, MapView.Visitor visitor) {
        if (range.isEmpty()) {
            return;
        }
        SortedMap<Key, Version> changed = new TreeMap<>();
        after.forEach((key, change) -> {
            if (range.contains(key)) {
                changed.put(key, change.version());
            }
        });
        if (changed.isEmpty()) {
            run.map().scan(Keyspace.KV, range, run.revision(), false, visitor);
        } else {
            new PendingChangesScan(changed, visitor).over(run, range);
        }
    }

    /** Grants a lease with an id of the cluster's choice. At most once. */
    long grant(Duration ttl, boolean own) {
        return grant(Lease.granted(Leases.newId(run.map(), revision()), ttl, own), run.user());
    }

    /**
     * Grants a lease, whose id must be free. At most once.
     *
     * @param owner empty for nobody
     */
    long grant(Lease lease, String owner) {
        ownerOfGranted = owner;
        granted = Optional.of(lease);
        touched = true;
        return lease.id();
    }

    /**
     * Ends a lease and deletes its keys.
     *
     * @return how many keys
     */
    int end(long lease) {
        List<Key> keys = Leases.keys(run.map(), lease);
        keys.forEach(this::delete);
        addEnded(lease);
        touched = true;
        return keys.size();
    }

    private void addEnded(long lease) {
        if (ended.isEmpty()) {
            ended = new TreeSet<>();
        }
        ended.add(lease);
    }

    /** The refusal when a lease or a quota would get more than it may have. */
    Optional<Outcome> refusal() {
        return leaseRefusal().or(() -> growth().refusal(run.revision()));
    }

    /** What the quotas of the keys gain and lose. */
    private QuotaBook.Growth growth() {
        QuotaBook.Growth growth = run.quotas().begin();
        if (!run.quotas().isEmpty()) {
            after.forEach((key, changed) -> growth.add(key, changed.before(), Numbers.of(changed.version())));
        }
        return growth;
    }

    private Optional<Outcome> leaseRefusal() {
        for (Map.Entry<Long, Integer> gain : leaseGains().entrySet()) {
            int keys = Leases.find(run.map(), gain.getKey()).map(Lease::keys).orElse(0);
            if (gain.getValue() > 0 && keys + gain.getValue() > Limits.KEYS_PER_LEASE_MAX) {
                return Optional.of(new Outcome.LimitReached("keys-per-lease", Limits.KEYS_PER_LEASE_MAX));
            }
        }
        return Optional.empty();
    }

    /** By how many keys each lease grows or shrinks, counted by their weight. */
    private SortedMap<Long, Integer> leaseGains() {
        SortedMap<Long, Integer> gains = Collections.emptySortedMap();
        for (Changed changed : after.values()) {
            Numbers from = changed.before();
            Numbers to = Numbers.of(changed.version());
            if ((from.lease() != LeaseId.NONE || to.lease() != LeaseId.NONE)
                    && (from.lease() != to.lease() || from.weight() != to.weight())) {
                if (gains.isEmpty()) {
                    gains = new TreeMap<>();
                }
                if (from.lease() != LeaseId.NONE) {
                    gains.merge(from.lease(), -from.weight(), Integer::sum);
                }
                if (to.lease() != LeaseId.NONE) {
                    gains.merge(to.lease(), to.weight(), Integer::sum);
                }
            }
        }
        return gains;
    }

    /**
     * Makes the revision, if anything changed.
     *
     * @return newest revision after it; if it ended leases that held locks, more may follow for those who waited
     */
    long commit(String author) {
        if (!touched) {
            return run.revision();
        }
        growth().apply();
        List<Change> changes = new ArrayList<>(after.size() + 1);
        SortedMap<Long, Integer> gains = leaseGains();
        // The map copies each value, so the originals go one by one.
        for (var pending = after.entrySet().iterator(); pending.hasNext(); pending.remove()) {
            Map.Entry<Key, Changed> changed = pending.next();
            write(
                    changed.getKey(),
                    changed.getValue().before(),
                    changed.getValue().version(),
                    changes);
        }
        granted.ifPresent(lease -> {
            run.grant(lease, ownerOfGranted);
            changes.add(new Change(Keyspace.LEASE, Leases.keyOf(lease.id())));
        });
        gains.forEach(this::resize);
        Set<LockName> freed = ended.isEmpty() ? Set.of() : new LinkedHashSet<>();
        for (long lease : ended) {
            freed.addAll(Locks.endClaims(run.map(), lease, revision(), changes));
            Leases.end(run.map(), lease, revision());
            changes.add(new Change(Keyspace.LEASE, Leases.keyOf(lease)));
        }
        run.commit(author, changes);
        long made = run.revision();
        freed.forEach(lock -> LockHandler.grantNext(run, lock));
        return made;
    }

    private void write(Key key, Numbers former, Version version, List<Change> changes) {
        if (version instanceof Tombstone && !former.exists()) {
            return; // put and deleted again within this very command
        }
        if (former.exists()) {
            run.map().put(Keyspace.KV, key, version);
        } else {
            run.map().create(Keyspace.KV, key, version);
        }
        changes.add(new Change(Keyspace.KV, key));
        long lease = Numbers.of(version).lease();
        if (former.lease() != lease) {
            if (former.lease() != LeaseId.NONE) {
                Leases.detach(run.map(), former.lease(), key);
            }
            if (lease != LeaseId.NONE) {
                Leases.attach(run.map(), lease, key);
            }
        }
    }

    private void resize(long id, int gain) {
        Leases.find(run.map(), id).ifPresent(lease -> {
            Lease resized = lease.withKeys(lease.keys() + gain);
            Leases.put(run.map(), resized);
            if (resized.isOverWithItsUse()) {
                addEnded(id);
            }
        });
    }
}
