package dev.parley.store.state;

import dev.parley.store.command.Command;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.Outcome;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.LeaseId;
import dev.parley.store.data.Limits;
import dev.parley.store.data.MapView;
import dev.parley.store.data.Version.Live;
import dev.parley.store.state.PendingChanges.Numbers;
import dev.parley.store.view.ClusterState;
import dev.parley.store.view.Leases;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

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

    /**
     * A key as it is now.
     *
     * @param kept null if the value must be read again, because the values of a range may not fit into the heap together
     */
    private record Current(
            Key key, Numbers numbers, @Nullable Live kept) {}

    /** Lists the keys that are live now, and then walks that list along the scan of the earlier revision. Both are sorted. */
    private static final class Progress {
        private static final int KEPT_BYTES_MAX = 4 << 20;

        private final BatchContext run;
        private final Command.Restore restore;
        private final PendingChanges pending;
        private final boolean keepsLeases;
        private final Deque<Current> current = new ArrayDeque<>();
        private final Map<Long, Boolean> survivingLeases = new HashMap<>();

        /** Where the next command must go on; empty while this one can reach the end of the range. */
        private Optional<Bytes> next = Optional.empty();

        private int scannedKeys;
        private long scannedBytes;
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
            scan(
                    run.revision(),
                    (key, now) -> current.add(
                            new Current(key, Numbers.of(now), scannedBytes <= KEPT_BYTES_MAX ? now : null)));
            scan(restore.revision(), (key, then) -> {
                deleteWhile(added -> added.compareTo(key) < 0);
                if (!admits(key)) {
                    return false;
                }
                boolean exists = !current.isEmpty() && current.element().key().equals(key);
                bringBack(then, exists ? current.remove() : new Current(key, Numbers.OF_MISSING, null));
                return true;
            });
            deleteWhile(added -> true);
            return pending.refusal()
                    .orElseGet(() -> new Outcome.Restored(pending.commit(author), restored, deleted, next, skipped));
        }

        /** Visits as many of the keys that are live at the revision as one command may compare. */
        private void scan(long revision, MapView.Visitor visitor) {
            if (restore.range().isEmpty()) {
                return;
            }
            scannedKeys = 0;
            scannedBytes = 0;
            run.map().scan(Keyspace.KV, restore.range(), revision, false, (key, live) -> {
                scannedKeys++;
                scannedBytes += live.value().size();
                if (!visitor.visit(key, live)) {
                    return false;
                }
                if (scannedKeys <= Limits.KEYS_PER_RESTORE_MAX && scannedBytes <= Limits.VALUE_BYTES_COMPARED_MAX) {
                    return true;
                }
                byte[] last = key.bytes().unsafeArray();
                next = Optional.of(Bytes.wrap(Arrays.copyOf(last, last.length + 1)));
                return false;
            });
        }

        /** Whether this command handles the key. If the command is full, the next one begins there. */
        private boolean admits(Key key) {
            if (next.isPresent() && key.bytes().compareTo(next.get()) >= 0) {
                return false;
            }
            if (restored + deleted == Limits.KEYS_PER_COMMAND_MAX || valueBytes >= Limits.VALUE_BYTES_PER_RESTORE_MAX) {
                next = Optional.of(key.bytes());
                return false;
            }
            return true;
        }

        /** Deletes the first keys of the list, which the scan of the earlier revision has passed without meeting them. */
        private void deleteWhile(Predicate<Key> isPassed) {
            while (!current.isEmpty()
                    && isPassed.test(current.element().key())
                    && admits(current.element().key())) {
                Current added = current.remove();
                pending.found(added.key(), added.numbers());
                pending.delete(added.key());
                deleted++;
            }
        }

        private void bringBack(Live then, Current now) {
            if (Numbers.of(then).equals(now.numbers())) {
                return;
            }
            boolean hasSameContent = hasSameContent(then, now);
            long lease = keepsLeases ? then.lease() : LeaseId.NONE;
            if (lease != LeaseId.NONE && !survivingLeases.computeIfAbsent(lease, this::hasSurvived)) {
                skipped += hasSameContent ? 0 : 1;
            } else if (!hasSameContent || (keepsLeases && lease != now.numbers().lease())) {
                pending.found(now.key(), now.numbers());
                pending.put(now.key(), then.value(), then.contentType(), lease);
                restored++;
                valueBytes += then.value().size();
            }
        }

        /** A client of etcd's API can grant the id of an ended lease again, but that is another lease. */
        private boolean hasSurvived(long lease) {
            return run.map()
                    .liveAt(Keyspace.LEASE, Leases.keyOf(lease), run.revision())
                    .filter(grant -> grant.createRevision() <= restore.revision())
                    .isPresent();
        }

        private boolean hasSameContent(Live then, Current now) {
            if (!now.numbers().exists()
                    || now.numbers().valueBytes() != then.value().size()) {
                return false;
            }
            Live live =
                    now.kept() != null ? now.kept() : pending.live(now.key()).orElseThrow();
            return then.value().equals(live.value()) && then.contentType().equals(live.contentType());
        }
    }
}
