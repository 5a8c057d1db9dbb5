package dev.parley.store.table;

import dev.parley.store.table.file.BloomFilter;
import dev.parley.store.table.file.EncodedKeys;
import dev.parley.store.table.file.StoredValue;
import dev.parley.store.table.file.Table;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;

/**
 * Estimates how much a merge of the oldest tables would drop, at a cost that does not depend on their size. One thread at a time may use it.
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
    private record Sample(byte[] key, boolean marker, long bytes) {}

    private Map<Table, List<Sample>> samples = Map.of();

    /**
     * @param tables newest first, and including the oldest table of the store; the caller holds them
     * @throws CancellationException when {@code stopped} returns true
     */
    MergeEstimate estimate(List<Table> tables, long compactionRevision, BooleanSupplier stopped) {
        Map<Table, List<Sample>> current = new HashMap<>();
        long kept = 0;
        long dropped = 0;
        for (int i = 0; i < tables.size(); i++) {
            Table table = tables.get(i);
            List<Sample> known = samples.get(table);
            List<Sample> drawn = known == null ? draw(table, stopped) : known;
            current.put(table, drawn);
            for (Sample sample : drawn) {
                if (isKept(sample, tables.subList(0, i + 1), compactionRevision)) {
                    kept += sample.bytes();
                } else {
                    dropped += sample.bytes();
                }
            }
        }
        samples = current;
        return new MergeEstimate(kept, dropped);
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

    /** @param tables the sample's table and those that are newer, newest first */
    private static boolean isKept(Sample sample, List<Table> tables, long compactionRevision) {
        MergeRetention retention = MergeRetention.withOldest(compactionRevision);
        byte[] key = sample.key();
        return switch (key[0]) {
            case EncodedKeys.VERSION -> {
                // The retention expects to have seen the version that supersedes this one.
                newest(tables, EncodedKeys.atRevision(key, compactionRevision))
                        .filter(found -> EncodedKeys.revisionOf(found) > EncodedKeys.revisionOf(key))
                        .ifPresent(found -> retention.keepsVersion(found, false));
                yield retention.keepsVersion(key, sample.marker());
            }
            case EncodedKeys.REVISION -> retention.keepsRecord(EncodedKeys.recordedRevision(key));
            default ->
                !sample.marker()
                        && newest(tables.subList(0, tables.size() - 1), key).isEmpty();
        };
    }

    /** Finds the first entry at or after an encoded key that belongs to the same key or cell, without reading its value. */
    private static Optional<byte[]> newest(List<Table> tables, byte[] from) {
        long hash = BloomFilter.hash(from, EncodedKeys.subjectLength(from));
        for (Table table : tables) {
            Optional<byte[]> found = table.mayHold(hash) ? table.firstKeyFrom(from) : Optional.empty();
            if (found.isPresent() && EncodedKeys.sameSubject(found.get(), from)) {
                return found;
            }
        }
        return Optional.empty();
    }
}
