package dev.parley.store.state;

import dev.parley.store.data.MapView;
import dev.parley.store.data.RevisionRecord;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;

/**
 * The revisions that one entry makes. Their records stay in memory while they are small, as nearly all are. Otherwise they are read from the
 * map one at a time, because the keys that an entry changes may not fit into the heap together.
 */
final class EntryRevisions {
    private static final long KEPT_BYTES_MAX = 2 << 20;

    /** What a change takes on the heap besides the bytes of its key. */
    private static final int CHANGE_BYTES = 80;

    private final List<RevisionRecord> kept = new ArrayList<>();
    private long bytes;
    private long first;
    private int count;

    void add(RevisionRecord record) {
        if (count++ == 0) {
            first = record.revision();
        }
        for (int i = 0; i < record.changes().size(); i++) {
            bytes += CHANGE_BYTES + record.changes().get(i).key().bytes().size();
        }
        if (bytes <= KEPT_BYTES_MAX) {
            kept.add(record);
        } else {
            kept.clear();
        }
    }

    /** Returns the records in their order. The list is valid until the map applies the next entry. */
    List<RevisionRecord> in(MapView map) {
        if (kept.size() == count) {
            return List.copyOf(kept);
        }
        return new AbstractList<>() {
            @Override
            public RevisionRecord get(int index) {
                return map.revision(first + index).orElseThrow(() -> new IndexOutOfBoundsException(index));
            }

            @Override
            public int size() {
                return count;
            }
        };
    }
}
