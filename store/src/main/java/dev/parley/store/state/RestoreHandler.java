package dev.parley.store.state;

import dev.parley.store.command.Command;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.Outcome;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.LeaseId;
import dev.parley.store.data.Limits;
import dev.parley.store.data.Version.Live;
import dev.parley.store.state.PendingChanges.Numbers;
import dev.parley.store.view.ClusterState;
import dev.parley.store.view.Leases;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Brings keys back to what they were. A key that has the value, content type and lease it had then is left alone. So is a key whose
 * lease has ended since: it would have expired, and nobody would ever remove it again. Before format level 26, leases are not compared,
 * and a key that is brought back has none. Reads history, which is all there on every node from the compaction revision on.
 */
final class RestoreHandler {
    private RestoreHandler() {}

    static Outcome restore(BatchContext run, String author, Command.Restore restore) {
        if (restore.revision() > run.revision()) {
            return new Outcome.RevisionAhead(run.revision());
        }
        long compacted = ClusterState.compactionRevision(run.map());
        if (restore.revision() < compacted) {
            return new Outcome.RevisionGone(compacted);
        }
        return new Progress(run, restore).restore(author);
    }

    private static final class Progress {
        private final BatchContext run;
        private final Command.Restore restore;
        private final PendingChanges pending;
        private final boolean keepsLeases;
        private final Map<Key, Numbers> earlier = new HashMap<>();
        private final Map<Key, Numbers> current = new HashMap<>();
        private final Map<Long, Boolean> survivingLeases = new HashMap<>();
        private long restored;
        private long deleted;
        private long skipped;
        private long valueBytes;

        Progress(BatchContext run, Command.Restore restore) {
            this.run = run;
            this.restore = restore;
            this.pending = new PendingChanges(run);
            this.keepsLeases = run.formatLevel() >= EntryCodec.LEVEL_OF_SAFE_DEFAULTS;
        }

        Outcome restore(String author) {
            TreeSet<Key> keys = new TreeSet<>();
            Optional<Bytes> next = collect(keys, earlier, restore.revision());
            Optional<Bytes> alsoNext = collect(keys, current, run.revision());
            if (next.isEmpty() || alsoNext.isPresent() && alsoNext.get().compareTo(next.get()) < 0) {
                next = alsoNext;
            }
            for (Key key : keys) {
                if (next.isPresent() && key.bytes().compareTo(next.get()) >= 0) {
                    break; // there may be keys before it that were not collected
                }
                if (isFull()) {
                    next = Optional.of(key.bytes());
                    break;
                }
                bringBack(key);
            }
            Optional<Bytes> rest = next;
            return pending.refusal()
                    .orElseGet(() -> new Outcome.Restored(pending.commit(author), restored, deleted, rest, skipped));
        }

        /** Adds the first keys that are live at the revision, and their numbers. @return what begins behind them, if there are more */
        private Optional<Bytes> collect(TreeSet<Key> keys, Map<Key, Numbers> numbers, long revision) {
            List<Key> found = new ArrayList<>();
            long[] bytes = {0};
            if (!restore.range().isEmpty()) {
                run.map().scan(Keyspace.KV, restore.range(), revision, false, (key, live) -> {
                    found.add(key);
                    numbers.put(key, Numbers.of(live));
                    bytes[0] += live.value().size();
                    return isWithinBounds(found.size(), bytes[0]);
                });
            }
            keys.addAll(found);
            if (isWithinBounds(found.size(), bytes[0])) {
                return Optional.empty();
            }
            byte[] last = found.getLast().bytes().unsafeArray();
            return Optional.of(Bytes.wrap(Arrays.copyOf(last, last.length + 1)));
        }

        private static boolean isWithinBounds(int keys, long valueBytes) {
            return keys <= Limits.KEYS_PER_RESTORE_MAX && valueBytes <= Limits.VALUE_BYTES_COMPARED_MAX;
        }

        private boolean isFull() {
            return restored + deleted == Limits.KEYS_PER_COMMAND_MAX
                    || valueBytes >= Limits.VALUE_BYTES_PER_RESTORE_MAX;
        }

        private void bringBack(Key key) {
            Numbers then = earlier.getOrDefault(key, Numbers.OF_MISSING);
            Numbers now = current.getOrDefault(key, Numbers.OF_MISSING);
            if (then.equals(now)) {
                return;
            }
            pending.found(key, now);
            if (!then.exists()) {
                pending.delete(key);
                deleted++;
                return;
            }
            Live wanted = run.map().liveAt(Keyspace.KV, key, restore.revision()).orElseThrow();
            boolean hasSameContent = now.exists()
                    && now.valueBytes() == then.valueBytes()
                    && haveSameContent(wanted, pending.live(key).orElseThrow());
            long lease = keepsLeases ? then.lease() : LeaseId.NONE;
            if (lease != LeaseId.NONE && !survivingLeases.computeIfAbsent(lease, this::hasSurvived)) {
                skipped += hasSameContent ? 0 : 1;
            } else if (!hasSameContent || (keepsLeases && lease != now.lease())) {
                pending.put(key, wanted.value(), wanted.contentType(), lease);
                restored++;
                valueBytes += wanted.value().size();
            }
        }

        /** A client of etcd's API can grant the id of an ended lease again, but that is another lease. */
        private boolean hasSurvived(long lease) {
            return run.map()
                    .liveAt(Keyspace.LEASE, Leases.keyOf(lease), run.revision())
                    .filter(grant -> grant.createRevision() <= restore.revision())
                    .isPresent();
        }

        private static boolean haveSameContent(Live then, Live now) {
            return then.value().equals(now.value()) && then.contentType().equals(now.contentType());
        }
    }
}
