package dev.parley.store.table;

import dev.parley.store.table.file.EncodedKeys;
import dev.parley.store.table.file.StoredValue;
import dev.parley.store.table.file.Table;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Goes through neighbouring tables entry by entry, in order, and says of each whether a merge of them keeps it. */
final class MergeScan {
    private static final int ENTRIES_BETWEEN_LOOKS = 1024;

    /** Told of each entry. What is stored is valid until the return. */
    interface Visitor {
        void kept(byte[] key, StoredValue stored, Table table);

        void dropped(byte[] key, StoredValue stored);
    }

    private final List<Source> sources = new ArrayList<>();
    private final MergeRetention retention;
    private final BooleanSupplier stopped;

    /** The table with the lowest entry, while no other one was moved. */
    private @Nullable Source first;

    /** The lowest key of the others; absent when there are none. */
    private byte @Nullable [] second;

    /**
     * @param tables newest first; held until the end
     * @param retention not asked before
     * @param stopped asked now and then
     */
    MergeScan(List<Table> tables, MergeRetention retention, BooleanSupplier stopped) {
        for (Table table : tables) {
            sources.add(new Source(table));
        }
        this.retention = retention;
        this.stopped = stopped;
    }

    /** @throws CancellationException when it was stopped */
    void run(Visitor visitor) {
        for (long count = 1; !sources.isEmpty(); count++) {
            visitNext(visitor);
            if (count % ENTRIES_BETWEEN_LOOKS == 0 && stopped.getAsBoolean()) {
                throw new CancellationException("the store is closed");
            }
        }
    }

    /** Takes the lowest entry; the newest table's when several have it, as happens with cells. */
    private void visitNext(Visitor visitor) {
        Source lowest = first;
        if (lowest == null || !isAlone(lowest.key())) {
            lowest = findFirst();
        }
        byte[] key = lowest.key();
        if (keeps(lowest)) {
            visitor.kept(key, lowest.entry.getValue(), lowest.table);
        } else {
            visitor.dropped(key, lowest.entry.getValue());
        }
        if (isAlone(key)) {
            if (!lowest.step()) {
                sources.remove(lowest);
                first = null;
            }
            return;
        }
        first = null;
        for (Iterator<Source> each = sources.iterator(); each.hasNext(); ) {
            Source source = each.next();
            if (Arrays.equals(source.key(), key)) {
                if (source != lowest) {
                    visitor.dropped(key, source.entry.getValue());
                }
                if (!source.step()) {
                    each.remove();
                }
            }
        }
    }

    /** Of many entries in a row only one table has something, so they pass without a look at the others. */
    private boolean isAlone(byte[] key) {
        byte[] other = second;
        return other == null || Arrays.compareUnsigned(key, other) < 0;
    }

    private Source findFirst() {
        Source lowest = sources.getFirst();
        byte[] other = null;
        for (int i = 1; i < sources.size(); i++) {
            Source source = sources.get(i);
            if (Arrays.compareUnsigned(source.key(), lowest.key()) < 0) {
                other = lowest.key();
                lowest = source;
            } else if (other == null || Arrays.compareUnsigned(source.key(), other) < 0) {
                other = source.key();
            }
        }
        first = lowest;
        second = other;
        return lowest;
    }

    private boolean keeps(Source source) {
        byte[] key = source.key();
        return switch (key[0]) {
            case EncodedKeys.VERSION -> retention.keepsVersion(key, source.isTombstone());
            case EncodedKeys.REVISION -> retention.keepsRecord(EncodedKeys.recordedRevision(key));
            default -> retention.keepsCell(key, source.entry.getValue().kind() == StoredValue.REMOVED);
        };
    }

    private static final class Source {
        private final Table table;
        private final Iterator<Map.Entry<byte[], StoredValue>> entries;
        private Map.Entry<byte[], StoredValue> entry;

        Source(Table table) {
            this.table = table;
            this.entries = table.all();
            this.entry = entries.next(); // no table is empty
        }

        byte[] key() {
            return entry.getKey();
        }

        boolean isTombstone() {
            return entry.getValue().isTombstone();
        }

        /** @return false at the end */
        boolean step() {
            if (!entries.hasNext()) {
                return false;
            }
            entry = entries.next();
            return true;
        }
    }
}
