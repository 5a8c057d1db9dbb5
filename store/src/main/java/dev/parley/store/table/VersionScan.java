package dev.parley.store.table;

import dev.parley.store.data.Version;
import dev.parley.store.table.file.EncodedKeys;
import dev.parley.store.table.file.Layer;
import dev.parley.store.table.file.Layer.Probe;
import dev.parley.store.table.file.Layer.VersionEntry;
import dev.parley.store.turns.Turns;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Walks the keys of all layers at once, in order or backwards, and finds of each the newest version at or below a
 * revision. A key with a long history costs a search, not a walk through its versions. So does a long stretch of deleted keys:
 * {@link DeletedRanges} cover the tables in advance, and {@link EmptyRanges} remember what earlier scans have passed, which helps with
 * memtables and old revisions.
 */
final class VersionScan {
    /** So many further versions of a key are stepped over before searching for the next key. */
    private static final int STEPS_MAX = 8;

    /** After so many more keys that do not live, it looks whether others behind them are known not to. */
    private static final int KEYS_BETWEEN_LOOKS = 8;

    /** So many keys in a row that do not live are worth remembering. */
    private static final int STRETCH_MIN = 64;

    /** A longer stretch is remembered in parts, so that what was found is not lost when the end comes too late. */
    private static final int STRETCH_MAX = 4_096;

    private final long revision;
    private final boolean reverse;
    private final byte[] end;
    private final EmptyRanges empty;
    private final DeletedRanges deleted;
    private final List<Cursor> cursors = new ArrayList<>();

    /** The cursor that comes first, while no other one was moved; it has entries left. */
    private @Nullable Cursor first;

    /** Up to here, encoded, the first cursor is alone; absent when there is no other one. */
    private byte @Nullable [] aloneUpTo;

    /** No key is known to live between this bound and where the scan is, unless one was just visited. */
    private byte[] stretchBegin;

    private boolean visited;

    /** Keys passed since the stretch began. */
    private int stretch;

    /**
     * @param from encoded, inclusive; {@code to} is exclusive; in this order also when {@code reverse}
     * @param newLayers how many of the layers are newer than those that {@code deleted} describes
     */
    VersionScan(
            List<Layer> layers,
            byte[] from,
            byte[] to,
            long revision,
            boolean reverse,
            EmptyRanges empty,
            DeletedRanges deleted,
            int newLayers) {
        this.deleted = deleted;
        this.revision = revision;
        this.reverse = reverse;
        this.end = reverse ? from : to;
        this.empty = empty;
        byte[] begin = reverse ? to : from;
        this.stretchBegin = empty.reach(begin, revision, reverse).orElse(begin);
        if (isBefore(stretchBegin, end)) {
            for (int i = 0; i < layers.size(); i++) {
                Cursor cursor = new Cursor(
                        layers.get(i), i >= newLayers, reverse ? from : stretchBegin, reverse ? stretchBegin : to);
                if (cursor.entry != null) {
                    cursors.add(cursor);
                }
            }
        }
    }

    /** @param visitor gets the version of each key that lives, and says whether to go on */
    void run(Predicate<VersionEntry> visitor) {
        run(visitor, key -> true);
    }

    /**
     * @param passing gets each key that the scan reads although it is not live, and says whether to go on; a forward scan gives it the
     *     key's newest version
     */
    void run(Predicate<VersionEntry> visitor, Predicate<byte[]> passing) {
        while (!cursors.isEmpty()) {
            Cursor foremost = first;
            if (foremost == null || !isAlone(foremost.key())) {
                foremost = findFirst();
            }
            byte[] key = foremost.key();
            Turns.step(key.length);
            Optional<VersionEntry> newest = isAlone(key) ? foremost.leaveKey(Optional.empty()) : leaveEverywhere(key);
            if (foremost.entry == null) {
                cursors.remove(foremost);
                first = null;
            }
            if (newest.isPresent() && newest.get().isLive()) {
                if (stretch >= STRETCH_MIN) {
                    remember(before(key));
                }
                stretch = 0;
                visited = true;
                if (!visitor.test(newest.get())) {
                    return;
                }
            } else if (passing.test(key)) {
                passed(key);
            } else {
                return;
            }
        }
        if (stretch >= STRETCH_MIN) {
            remember(end);
        }
    }

    /** The key does not live at the revision. */
    private void passed(byte[] key) {
        if (visited) {
            stretchBegin = before(key);
            visited = false;
        }
        stretch++;
        if (stretch % KEYS_BETWEEN_LOOKS == 1) {
            // A search in each table costs more than passing a few keys.
            if (stretch > KEYS_BETWEEN_LOOKS) {
                skipDeletedRange(key);
            }
            leap(behind(key));
        } else if (stretch == STRETCH_MAX) {
            remember(behind(key));
            goOnFrom(behind(key));
        }
    }

    /** Moves the tables past the deleted range around a key. Newer layers may have live keys there, so their cursors stay. */
    private void skipDeletedRange(byte[] key) {
        Optional<DeletedRanges.Range> range = deleted.around(key).filter(found -> found.since() <= revision);
        if (range.isEmpty()) {
            return;
        }
        byte[] bound = reverse ? range.get().start() : range.get().end();
        first = null;
        for (Cursor cursor : cursors) {
            if (cursor.swept) {
                cursor.skipTo(bound);
            }
        }
        cursors.removeIf(cursor -> cursor.entry == null);
    }

    /** Leaves out what is known not to live. @param place where the scan is */
    private void leap(byte[] place) {
        Optional<byte[]> known = empty.reach(stretchBegin, revision, reverse).filter(bound -> !isBefore(bound, place));
        if (known.isEmpty()) {
            known = empty.reach(place, revision, reverse);
            if (known.isEmpty()) {
                return;
            }
            remember(place);
        }
        byte[] bound = known.get();
        first = null;
        cursors.forEach(cursor -> cursor.skipTo(bound));
        cursors.removeIf(cursor -> cursor.entry == null);
        goOnFrom(bound);
    }

    private void goOnFrom(byte[] bound) {
        stretchBegin = bound;
        stretch = 0;
    }

    private void remember(byte[] bound) {
        empty.found(reverse ? bound : stretchBegin, reverse ? stretchBegin : bound, revision);
    }

    /** In the direction of the scan. */
    private boolean isBefore(byte[] one, byte[] other) {
        int order = Arrays.compareUnsigned(one, other);
        return reverse ? order > 0 : order < 0;
    }

    /** The bound between this key and the one that comes before it in the direction of the scan. */
    private byte[] before(byte[] key) {
        return reverse ? EncodedKeys.behindKey(key) : EncodedKeys.beforeKey(key);
    }

    /** The bound between this key and the next one in the direction of the scan. */
    private byte[] behind(byte[] key) {
        return reverse ? EncodedKeys.beforeKey(key) : EncodedKeys.behindKey(key);
    }

    /** Of many keys in a row only one layer knows something, so they pass without a look at the others. */
    private boolean isAlone(byte[] key) {
        byte[] bound = aloneUpTo;
        return bound == null || isBefore(key, bound);
    }

    /** @return the newest version that a layer has of the key, which some of them hold */
    private Optional<VersionEntry> leaveEverywhere(byte[] key) {
        first = null;
        Optional<VersionEntry> newest = Optional.empty();
        for (Cursor cursor : cursors) { // newest first
            if (EncodedKeys.sameKey(cursor.key(), key)) {
                newest = cursor.leaveKey(newest);
            }
        }
        cursors.removeIf(cursor -> cursor.entry == null);
        return newest;
    }

    private Cursor findFirst() {
        Cursor foremost = cursors.getFirst();
        byte[] second = null;
        for (int i = 1; i < cursors.size(); i++) {
            Cursor cursor = cursors.get(i);
            if (isBefore(cursor.key(), foremost.key())) {
                second = foremost.key();
                foremost = cursor;
            } else if (second == null || isBefore(cursor.key(), second)) {
                second = cursor.key();
            }
        }
        first = foremost;
        aloneUpTo = second == null ? null : before(second);
        return foremost;
    }

    /** An older version of a key, which had to be searched for. @param key that of another version */
    private record Found(byte[] key, Version version) implements VersionEntry {
        @Override
        public boolean isLive() {
            return version instanceof Version.Live;
        }
    }

    /** One layer's place in the scan: at the first entry, in the direction of the scan, of some key. */
    private final class Cursor {
        private final Layer layer;

        /** Whether the deleted ranges describe this layer. */
        private final boolean swept;

        private byte[] from;
        private byte[] to;
        private Iterator<VersionEntry> entries;
        private @Nullable VersionEntry entry;

        Cursor(Layer layer, boolean swept, byte[] from, byte[] to) {
            this.swept = swept;
            this.layer = layer;
            this.from = from;
            this.to = to;
            this.entries = layer.versions(from, to, reverse);
            step();
        }

        private void step() {
            entry = entries.hasNext() ? entries.next() : null;
        }

        byte[] key() {
            VersionEntry current = entry;
            if (current == null) {
                throw new IllegalStateException("the cursor is exhausted");
            }
            return current.key();
        }

        /** Goes on to the next key. @return {@code newer}, or else what this layer holds of the key it leaves */
        Optional<VersionEntry> leaveKey(Optional<VersionEntry> newer) {
            VersionEntry first = entry;
            if (first == null) {
                return newer;
            }
            step();
            boolean alone = entry == null || !EncodedKeys.sameKey(entry.key(), first.key());
            Optional<VersionEntry> found = newer.isPresent() ? newer : find(first, alone);
            leave(first.key());
            return found;
        }

        private Optional<VersionEntry> find(VersionEntry first, boolean alone) {
            boolean visible = EncodedKeys.revisionOf(first.key()) <= revision;
            if (visible && (alone || !reverse)) {
                return Optional.of(first);
            }
            return alone
                    ? Optional.empty()
                    : layer.version(Probe.of(EncodedKeys.atRevision(first.key(), revision)))
                            .map(version -> new Found(first.key(), version));
        }

        private void leave(byte[] key) {
            for (int steps = 0; entry != null && EncodedKeys.sameKey(entry.key(), key); steps++) {
                if (steps == STEPS_MAX) {
                    search(behind(key));
                    return;
                }
                step();
            }
        }

        /** Goes on at a bound, unless it is there already. */
        void skipTo(byte[] bound) {
            if (entry != null && (Arrays.compareUnsigned(entry.key(), bound) < 0) != reverse) {
                search(bound);
            }
        }

        private void search(byte[] bound) {
            if (reverse) {
                to = bound;
            } else {
                from = bound;
            }
            if (Arrays.compareUnsigned(from, to) < 0) {
                entries = layer.versions(from, to, reverse);
                step();
            } else {
                entry = null;
            }
        }
    }
}
