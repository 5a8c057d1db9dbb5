package dev.parley.store.config;

import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.MapView;
import dev.parley.store.data.StateMap;
import dev.parley.store.data.SystemKeys;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The archived items of one kind for one path. They are numbered from 0 in the order of their revisions, and only the oldest one is ever
 * removed, so a binary search finds the item for a revision.
 *
 * @param first ordinal of the oldest item that is kept
 * @param next ordinal that the next item gets
 * @param originRevision revision of item 0, even after its removal: before it, the path did not exist
 * @param newestRevision revision of the newest item
 */
record ArchiveSeries(Kind kind, Key path, long first, long next, long originRevision, long newestRevision) {
    /** Roll-out steps have a series of their own, so that they never push versions out of the archive. */
    enum Kind {
        WRITES('w'),
        ROLLOUT_STEPS('r');

        private final char code;

        Kind(char code) {
            this.code = code;
        }

        private Bytes nameOf(Bytes path) {
            return new BinaryWriter(1 + path.size())
                    .u8(code)
                    .raw(path.unsafeArray())
                    .toBytes();
        }
    }

    static ArchiveSeries empty(Kind kind, Key path) {
        return new ArchiveSeries(kind, path, 0, 0, 0, 0);
    }

    static Optional<ArchiveSeries> find(MapView view, Kind kind, Key path) {
        return view.cell(SystemKeys.configSeries(kind.nameOf(path.bytes()))).map(head -> decode(kind, path, head));
    }

    /** Finds a series by its {@link #name}. */
    static Optional<ArchiveSeries> find(MapView view, Bytes name) {
        Kind kind = name.at(0) == Kind.WRITES.code ? Kind.WRITES : Kind.ROLLOUT_STEPS;
        return find(view, kind, new Key(Bytes.copyOf(name.unsafeArray(), 1, name.size() - 1)));
    }

    /** Visits the series in the order of their paths until the visitor returns false. @param range one path, or a prefix */
    static void visit(MapView view, Kind kind, KeyRange range, Predicate<ArchiveSeries> visitor) {
        if (range.onlyKey().isEmpty() && !range.equals(KeyRange.prefix(range.start()))) {
            throw new IllegalArgumentException("the range is neither a path nor a prefix: " + range);
        }
        if (range.start().size() > Key.SIZE_BYTES_MAX) {
            return;
        }
        int offset = SystemKeys.CONFIG_SERIES.size() + 1;
        view.cells(SystemKeys.configSeries(kind.nameOf(range.start())), (name, head) -> {
            Key path = new Key(Bytes.copyOf(name.unsafeArray(), offset, name.size() - offset));
            return range.contains(path) && visitor.test(decode(kind, path, head));
        });
    }

    private static ArchiveSeries decode(Kind kind, Key path, Bytes head) {
        BinaryReader in = new BinaryReader(head);
        return new ArchiveSeries(kind, path, in.i64(), in.i64(), in.i64(), in.i64());
    }

    Bytes name() {
        return kind.nameOf(path.bytes());
    }

    /** Returns empty if the item was removed. */
    Optional<Bytes> content(MapView view, long ordinal) {
        return view.cell(SystemKeys.configItem(name(), ordinal));
    }

    Optional<ConfigHistoryItem> item(MapView view, long ordinal) {
        return content(view, ordinal).map(content -> switch (kind) {
            case WRITES -> ConfigHistoryItem.Write.decode(path, content);
            case ROLLOUT_STEPS -> ConfigHistoryItem.RolloutStep.decode(path, content);
        });
    }

    /** Returns 0 if the item was removed. Both kinds of item begin with their revision. */
    long revisionOf(MapView view, long ordinal) {
        if (ordinal == next - 1) {
            return newestRevision;
        }
        return content(view, ordinal)
                .map(content -> new BinaryReader(content).i64())
                .orElse(0L);
    }

    /** The ordinal of the newest item at or before a revision; {@code first - 1} if all items that are kept are newer. */
    long ordinalAt(MapView view, long revision) {
        if (newestRevision <= revision) {
            return next - 1;
        }
        long atOrBefore = first - 1;
        long after = next - 1;
        while (after - atOrBefore > 1) {
            long middle = atOrBefore + (after - atOrBefore) / 2;
            if (revisionOf(view, middle) <= revision) {
                atOrBefore = middle;
            } else {
                after = middle;
            }
        }
        return atOrBefore;
    }

    /** The revision from which no item is missing; 0 if none was ever removed. */
    long completeSince(MapView view) {
        return first == 0 ? 0 : revisionOf(view, first);
    }

    ArchiveSeries append(StateMap map, long revision, Bytes content) {
        map.putCell(SystemKeys.configItem(name(), next), content);
        return new ArchiveSeries(kind, path, first, next + 1, next == 0 ? revision : originRevision, revision)
                .store(map);
    }

    void removeOldest(StateMap map) {
        new ArchiveSeries(kind, path, first + 1, next, originRevision, newestRevision).store(map);
        map.removeCell(SystemKeys.configItem(name(), first));
    }

    private ArchiveSeries store(StateMap map) {
        BinaryWriter head =
                new BinaryWriter(32).i64(first).i64(next).i64(originRevision).i64(newestRevision);
        map.putCell(SystemKeys.configSeries(name()), head.toBytes());
        return this;
    }
}
