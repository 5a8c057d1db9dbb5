package dev.parley.store.watch;

import dev.parley.store.data.Key;
import dev.parley.store.data.MapView;
import dev.parley.store.data.RevisionRecord;
import dev.parley.store.proof.RevisionGap;
import dev.parley.store.turns.Turns;
import dev.parley.store.view.ClusterState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * One watcher's place in the history. Everything before {@link #next} was seen and nothing from there on, so that a
 * watcher that goes on elsewhere, from there, misses nothing and sees nothing twice. One thread.
 */
public final class WatchCursor {
    /** Records looked at in one step, so that a step is short. */
    static final int RECORDS_PER_STEP_MAX = 1_024;

    /** Reading fewer revisions than this costs less than asking the view for a shortcut. */
    private static final int SHORTCUT_REVISIONS_MIN = 32;

    /** The heap that a key takes besides its bytes. */
    private static final int KEY_OVERHEAD_BYTES = 56;

    /** The heap that the keys of a step may take. Any single key fits. */
    private static final int KEPT_KEYS_BYTES_MAX = Key.SIZE_BYTES_MAX + KEY_OVERHEAD_BYTES;

    private final Watch watch;
    private long next;
    private boolean hasStarted;

    /** @param from the first revision to be seen; one that does not exist yet is waited for */
    public WatchCursor(Watch watch, long from) {
        this.watch = watch;
        this.next = Math.max(1, from);
    }

    /** What a step came upon. */
    public sealed interface Step {
        /**
         * A revision that has changed at least one key that the watch wants. The cursor is behind it. A watcher keeps this step while it
         * waits, so the step is small however large the revision is. Equal steps have equal keys in the same view.
         *
         * @param fewKeys the keys, unless there are too many to keep
         * @param selector otherwise, the watch that selects them from the revision
         */
        record Changed(long revision, List<Key> fewKeys, Optional<Watch> selector) implements Step {
            public Changed(long revision, List<Key> keys) {
                this(revision, List.copyOf(keys), Optional.empty());
            }

            /** May wait for a turn first. The caller must drop the keys, or charge them to a budget, before it waits for anything. */
            public List<Key> keys(MapView view) {
                if (selector.isEmpty()) {
                    return fewKeys;
                }
                List<Key> keys = new ArrayList<>();
                select(selector.get(), view, view.revision(revision).orElseThrow(), Long.MAX_VALUE, keys);
                return keys;
            }
        }

        /** Nothing so far, but there are more revisions to look at. */
        record Passed() implements Step {}

        /** Nothing more up to the newest revision. */
        record AtEnd() implements Step {}

        /** The revisions to be seen next are gone; the cursor does not move any more. */
        record Gone(long compactionRevision) implements Step {}
    }

    /** Everything that a step changes. */
    record Position(long next, boolean hasStarted) {}

    Position position() {
        return new Position(next, hasStarted);
    }

    void moveTo(Position position) {
        next = position.next();
        hasStarted = position.hasStarted();
    }

    public Watch watch() {
        return watch;
    }

    /** The first revision that was not looked at. */
    public long next() {
        return next;
    }

    /** Takes somebody's word that nothing up to this revision changed the range. */
    public void skip(long unchangedUpTo) {
        next = Math.max(next, unchangedUpTo + 1);
    }

    /**
     * Goes on to the next revision that the watch wants.
     *
     * @param newest revision of the view; what is above it is not looked at
     */
    public Step step(MapView view, long newest) {
        long compactionRevision = ClusterState.compactionRevision(view);
        if (next < compactionRevision) {
            return new Step.Gone(compactionRevision);
        }
        if (!hasStarted && newest - next >= RECORDS_PER_STEP_MAX) {
            Turns.take(); // One watch catches up quickly, but thousands resume together when their node stops.
        }
        if (!hasStarted && next <= newest) {
            Optional<RevisionGap> gap = RevisionGap.invalidating(view, next - 1);
            if (gap.isPresent()) {
                return new Step.Gone(gap.get().next());
            }
        }
        hasStarted = true;
        for (int read = 0; read < RECORDS_PER_STEP_MAX && next <= newest; read++) {
            Optional<RevisionRecord> record = view.revision(next);
            if (record.isEmpty()) {
                Optional<RevisionGap> gap = RevisionGap.at(view, next);
                if (gap.isPresent() && next == gap.get().before() + 1) {
                    next = gap.get().next(); // saw all that the restore kept, and so misses nothing
                    return new Step.Passed();
                }
                return new Step.Gone(gap.map(RevisionGap::next).orElse(next + 1));
            }
            List<Key> keys = new ArrayList<>(1);
            boolean areFew = select(watch, view, record.get(), KEPT_KEYS_BYTES_MAX, keys);
            long revision = next++;
            if (!keys.isEmpty()) {
                return areFew
                        ? new Step.Changed(revision, keys)
                        : new Step.Changed(revision, List.of(), Optional.of(watch));
            }
            if (newest - next >= SHORTCUT_REVISIONS_MIN) {
                // A shortcut starts at a revision that exists, so it may cross the gap of a restore.
                skip(Math.min(newest, view.unchangedUpTo(watch.keyspace(), watch.range(), next - 1)));
            }
        }
        return next > newest ? new Step.AtEnd() : new Step.Passed();
    }

    /** Collects the wanted keys without waiting for a turn. Stops and returns false once they take more than {@code bytesMax}. */
    private static boolean select(Watch watch, MapView view, RevisionRecord record, long bytesMax, List<Key> into) {
        long bytes = 0;
        for (RevisionRecord.Change change : record.changes()) {
            if (change.keyspace() == watch.keyspace() && watch.wants(view, change.key(), record.revision())) {
                into.add(change.key());
                bytes += KEY_OVERHEAD_BYTES + change.key().bytes().size();
                if (bytes > bytesMax) {
                    return false;
                }
            }
        }
        return true;
    }
}
