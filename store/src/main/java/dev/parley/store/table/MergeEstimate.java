package dev.parley.store.table;

import dev.parley.store.table.file.StoredValue;
import dev.parley.store.table.file.Table;
import java.util.List;
import java.util.function.BooleanSupplier;

/** How much a merge would keep of tables, and how much it would get rid of, in bytes of keys and contents. */
record MergeEstimate(long keptBytes, long droppedBytes) {
    static final MergeEstimate NOTHING = new MergeEstimate(0, 0);

    /** Goes through all of it, as the merge would. */
    static MergeEstimate of(List<Table> tables, MergeRetention retention, BooleanSupplier stopped) {
        Count count = new Count();
        new MergeScan(tables, retention, stopped).run(count);
        return new MergeEstimate(count.kept, count.dropped);
    }

    MergeEstimate plus(MergeEstimate other) {
        return new MergeEstimate(keptBytes + other.keptBytes, droppedBytes + other.droppedBytes);
    }

    /** How much of the tables' files stays. An estimate counts keys and contents, so the files' overhead is shared out in proportion. */
    long keptOf(long fileBytes) {
        long counted = keptBytes + droppedBytes;
        return counted == 0 ? fileBytes : (long) Math.ceil((double) fileBytes * keptBytes / counted);
    }

    /** When a third of it goes. What stays otherwise makes the files half as large again as they need be. */
    boolean isWorthAMerge() {
        return droppedBytes > 0 && 2 * droppedBytes >= keptBytes;
    }

    /** Whether a fifth of it goes. This confirms a sample's {@link #isWorthAMerge}, with room for the sample's error. */
    boolean isNearlyWorthAMerge() {
        return droppedBytes > 0 && 4 * droppedBytes >= keptBytes;
    }

    static long bytesOf(byte[] key, StoredValue stored) {
        return key.length + stored.length() + (stored.kind() == StoredValue.SPILLED ? stored.spilledLength() : 0);
    }

    private static final class Count implements MergeScan.Visitor {
        private long kept;
        private long dropped;

        @Override
        public void kept(byte[] key, StoredValue stored, Table table) {
            kept += bytesOf(key, stored);
        }

        @Override
        public void dropped(byte[] key, StoredValue stored) {
            dropped += bytesOf(key, stored);
        }
    }
}
