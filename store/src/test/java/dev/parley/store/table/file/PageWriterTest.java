package dev.parley.store.table.file;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.parley.store.table.SimulatedDisk;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mapdb.SortedTableMap;
import org.mapdb.volume.ByteBufferMemoryVol;
import org.mapdb.volume.Volume;

/** The file must hold what MapDB writes to one of its own volumes. */
final class PageWriterTest {
    private final SimulatedDisk disk = new SimulatedDisk();

    @ParameterizedTest
    @CsvSource({"1, 10, 10", "7, 10, 10", "8, 10, 10", "9, 10, 10", "100003, 3, 1", "60000, 30, 300", "1001, 2060, 4097"
    })
    void thePagesAreThoseThatMapDbWrites(int count, int keyBytesMax, int valueBytesMax) {
        SplittableRandom random = new SplittableRandom(count);
        Map<byte[], byte[]> entries = new TreeMap<>(Arrays::compareUnsigned);
        while (entries.size() < count) {
            entries.put(bytes(random, keyBytesMax), bytes(random, valueBytesMax));
        }

        assertArrayEquals(ofMapDb(entries), written(entries));
    }

    @Test
    void aTableRefusesKeysThatDoNotAscend() {
        try (TableWriter writer = new TableWriter(disk, 1, 2048, 2)) {
            writer.put(EncodedKeys.revision(2), new byte[1]);
            assertThrows(IllegalArgumentException.class, () -> writer.put(EncodedKeys.revision(2), new byte[1]));
            assertThrows(IllegalArgumentException.class, () -> writer.put(EncodedKeys.revision(1), new byte[1]));
        }
    }

    private static byte[] bytes(SplittableRandom random, int lengthMax) {
        byte[] bytes = new byte[1 + random.nextInt(lengthMax)];
        random.nextBytes(bytes);
        return bytes;
    }

    private byte[] written(Map<byte[], byte[]> entries) {
        try (Disk.Output out = disk.create("pages")) {
            PageWriter writer = new PageWriter(out, () -> {});
            entries.forEach((key, value) -> writer.add(key, value[0], ByteBuffer.wrap(value), 1, value.length - 1));
            ByteBuffer pages = ByteBuffer.allocate(writer.finish().length * PageVolume.PAGE_BYTES);
            disk.read("pages", 0, pages);
            return pages.array();
        }
    }

    private static byte[] ofMapDb(Map<byte[], byte[]> entries) {
        Volume volume = new ByteBufferMemoryVol(false, PageVolume.PAGE_SHIFT, false, 0);
        var sink = SortedTableMap.create(volume, new KeySerializer(), new NodeSerializer.Values())
                .pageSize(PageVolume.PAGE_BYTES)
                .nodeSize(PageWriter.NODE_ENTRIES)
                .createFromSink();
        entries.forEach(sink::put);
        sink.create();
        byte[] pages = new byte[(int) volume.length()];
        for (int at = 0; at < pages.length; at += PageVolume.PAGE_BYTES) {
            volume.getData(at, pages, at, PageVolume.PAGE_BYTES);
        }
        return pages;
    }
}
