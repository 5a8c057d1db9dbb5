package dev.parley.store.table.file;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.Version;
import dev.parley.store.data.VersionCodec;
import dev.parley.store.table.SimulatedDisk;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Judged by a sorted map with the same entries. */
final class PageSearchTest {
    private static final int SPILL_BYTES = 2048;

    private final SimulatedDisk disk = new SimulatedDisk();

    private static byte[] name(SplittableRandom random) {
        byte[] name = new byte[1 + random.nextInt(12)];
        random.nextBytes(name);
        return EncodedKeys.cell(Bytes.wrap(name));
    }

    private static void expectSame(TreeMap<byte[], byte[]> entries, Table table, byte[] key) {
        Map.Entry<byte[], byte[]> expected = entries.ceilingEntry(key);
        Optional<PageSearch.Found> found = table.ceiling(key);
        assertEquals(expected != null, found.isPresent());
        if (expected != null) {
            assertArrayEquals(expected.getKey(), found.get().key());
            assertArrayEquals(expected.getValue(), table.content(found.get().stored()));
        }
    }

    @Test
    void theFirstEntryAtOrAboveAnyKeyIsFoundOverManyPages() {
        for (int count : new int[] {1, 7, 8, 9, 4_000}) {
            SplittableRandom random = new SplittableRandom(count);
            TreeMap<byte[], byte[]> entries = new TreeMap<>(Arrays::compareUnsigned);
            while (entries.size() < count) {
                byte[] content = new byte[random.nextInt(200)];
                random.nextBytes(content);
                entries.put(name(random), content);
            }
            TableInfo info;
            try (TableWriter writer = new TableWriter(disk, count, SPILL_BYTES, count)) {
                entries.forEach(writer::put);
                info = writer.finish();
            }
            Table table = Table.open(disk, info);
            assertTrue(count < 4_000 || info.sizeBytes() > 5 * PageVolume.PAGE_BYTES, "few pages: " + info);
            entries.keySet().forEach(key -> expectSame(entries, table, key));
            for (int i = 0; i < 4_000; i++) {
                expectSame(entries, table, name(random));
            }
            expectSame(entries, table, new byte[] {0});
            expectSame(entries, table, new byte[] {(byte) 0xFF});
            entries.forEach((key, content) -> assertEquals(
                    Optional.of(new Layer.CellState.Present(Bytes.wrap(content))), table.cell(Layer.Probe.of(key))));
            table.release();
        }
    }

    /** The volume copies only as many bytes as MapDB asks for, so MapDB must ask for enough at every edge of a node or a page. */
    @Test
    void scansInBothDirectionsSeeEveryValueWhole() {
        var random = new SplittableRandom(1);
        List<Version> versions = new ArrayList<>();
        try (var writer = new TableWriter(disk, 1, SPILL_BYTES, 3_001)) {
            for (int i = 0; i < 3_001; i++) {
                byte[] value = new byte[random.nextInt(random.nextInt(8) == 0 ? 2_500 : 100)];
                random.nextBytes(value);
                versions.add(new Version.Live(1, 1, 1, 0, "", Bytes.wrap(value)));
                writer.put(
                        EncodedKeys.version(Keyspace.KV, Key.of("%05d".formatted(i)), 1),
                        VersionCodec.encode(versions.getLast()).toArray());
            }
            Table table = Table.open(disk, writer.finish());
            for (boolean reverse : List.of(false, true)) {
                List<Version> scanned = new ArrayList<>();
                table.versions(new byte[] {0}, new byte[] {(byte) 0xFF}, reverse)
                        .forEachRemaining(entry -> scanned.add(entry.version()));
                assertEquals(reverse ? versions.reversed() : versions, scanned);
            }
            table.release();
        }
    }
}
