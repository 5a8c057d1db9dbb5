package dev.parley.store.table;

import dev.parley.store.table.file.EncodedKeys;
import dev.parley.store.table.file.StoredValue;
import dev.parley.store.table.file.Table;
import dev.parley.store.table.file.TableInfo;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;

/**
 * Estimates how much merges would drop of the oldest tables, at a cost that does not depend on their size. One thread at a time may use it.
 *
 * <p>A table is read once, to draw a sample of its entries in which each byte has the same chance. A few large values among many small ones
 * are therefore not overlooked. Tables are immutable, so the sample stays valid, and an estimate only looks up whether each sampled entry
 * has been superseded.
 */
final class GarbageSampler {
    /** The standard error of an estimate is then at most 3% of a table. */
    private static final int SAMPLES_PER_TABLE = 256;

    /**
     * @param marker whether the entry marks a deleted key or a removed cell
     * @param bytes how much of the table the sample stands for
     */
    private record Sample(byte[] key, boolean marker, long bytes) {
        MergeEstimate estimate(boolean isKept) {
            return isKept ? new MergeEstimate(bytes, 0) : new MergeEstimate(0, bytes);
        }
    }

    /**
     * @param alone what a merge would do with the table if the older tables stayed as they are
     * @param withOlder what a merge together with all older tables would do with it; that merge needs no markers
     */
    record TableGarbage(TableInfo info, MergeEstimate alone, MergeEstimate withOlder) {
        /** For a table that has not been sampled. */
        static TableGarbage none(TableInfo info) {
            var allKept = new MergeEstimate(info.totalBytes(), 0);
            return new TableGarbage(info, allKept, allKept);
        }

        long freedBytes() {
            return info.totalBytes() - withOlder.keptOf(info.totalBytes());
        }
    }

    private Map<Table, List<Sample>> samples = Map.of();

    /**
     * @param tables newest first, and including the oldest table of the store; the caller holds them
     * @throws CancellationException when {@code stopped} returns true
     */
    List<TableGarbage> estimate(List<Table> tables, long compactionRevision, BooleanSupplier stopped) {
        Map<Table, List<Sample>> current = new HashMap<>();
        List<TableGarbage> found = new ArrayList<>();
        for (int i = 0; i < tables.size(); i++) {
            Table table = tables.get(i);
            List<Sample> known = samples.get(table);
            List<Sample> drawn = known == null ? draw(table, stopped) : known;
            current.put(table, drawn);
            List<Table> older = tables.subList(i + 1, tables.size());
            MergeEstimate alone = MergeEstimate.NOTHING;
            MergeEstimate withOlder = MergeEstimate.NOTHING;
            for (Sample sample : drawn) {
                boolean isKept = isKept(sample, tables, i, List.of(), compactionRevision);
                withOlder = withOlder.plus(sample.estimate(isKept));
                alone = alone.plus(sample.estimate(
                        isKept || sample.marker() && isKept(sample, tables, i, older, compactionRevision)));
            }
            found.add(new TableGarbage(table.info(), alone, withOlder));
        }
        samples = current;
        return found;
    }

    /** Picks a random byte from each stride. A fixed offset could keep hitting the same version of keys with equal histories. */
    private static List<Sample> draw(Table table, BooleanSupplier stopped) {
        long stride = Math.ceilDiv(table.info().totalBytes(), SAMPLES_PER_TABLE);
        var random = new SplittableRandom(table.info().number());
        List<Sample> drawn = new ArrayList<>();
        long strides = 0;
        long target = random.nextLong(stride);
        long passed = 0;
        for (Iterator<Map.Entry<byte[], StoredValue>> entries = table.all(); entries.hasNext(); ) {
            Map.Entry<byte[], StoredValue> entry = entries.next();
            passed += MergeEstimate.bytesOf(entry.getKey(), entry.getValue());
            long before = strides;
            while (target < passed) {
                strides++;
                target = strides * stride + random.nextLong(stride);
            }
            if (strides > before) {
                drawn.add(new Sample(
                        entry.getKey(), isMarker(entry.getKey(), entry.getValue()), (strides - before) * stride));
                if (stopped.getAsBoolean()) {
                    throw new CancellationException("the store is closed");
                }
            }
        }
        return drawn;
    }

    private static boolean isMarker(byte[] key, StoredValue stored) {
        return key[0] == EncodedKeys.VERSION ? stored.isTombstone() : stored.kind() == StoredValue.REMOVED;
    }

    /**
     * @param index of the sample's table
     * @param older the older tables that stay out of the merge
     */
    private static boolean isKept(
            Sample sample, List<Table> tables, int index, List<Table> older, long compactionRevision) {
        byte[] key = sample.key();
        // A table can hold several versions of a key, so the sample's own table may supersede a version.
        List<Table> newer = tables.subList(0, key[0] == EncodedKeys.VERSION ? index + 1 : index);
        MergeRetention retention = MergeRetention.between(newer, older, compactionRevision);
        return switch (key[0]) {
            case EncodedKeys.VERSION -> retention.keepsVersion(key, sample.marker());
            case EncodedKeys.REVISION -> retention.keepsRecord(EncodedKeys.recordedRevision(key));
            default -> retention.keepsCell(key, sample.marker());
        };
    }
}
