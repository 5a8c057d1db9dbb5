package dev.parley.store.table.file;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.disk.DiskMonitor;
import dev.parley.store.disk.FileKind;
import dev.parley.store.storage.DamagedTables;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FileDiskTest {
    private static final int MEBIBYTE = 1 << 20;

    @TempDir
    Path directory;

    /** Writes a file, and returns its size in MiB at each fsync. Every reading of the clock advances it. */
    private List<Integer> sizesAtSyncs(int mebibytes, Duration clockStep) {
        var nanos = new AtomicLong();
        var size = new AtomicInteger();
        List<Integer> sizes = new ArrayList<>();
        try (var monitor = new DiskMonitor(
                        Map.of(directory, FileKind.TABLES), () -> nanos.addAndGet(clockStep.toNanos()));
                FileDisk disk = FileDisk.open(directory);
                Disk.Output file = disk.create("table")) {
            monitor.callsOf(FileKind.TABLES).onSync(duration -> sizes.add(size.get()));
            while (size.get() < mebibytes) {
                file.write((long) size.getAndIncrement() * MEBIBYTE, ByteBuffer.allocate(MEBIBYTE));
            }
        }
        return sizes;
    }

    @Test
    void aLargeFileIsSyncedInParts() {
        assertEquals(List.of(2, 4), sizesAtSyncs(5, Duration.ZERO));
    }

    @Test
    void thePartsGrowWhenFsyncsAreSlow() {
        assertEquals(List.of(2, 10), sizesAtSyncs(11, FileDisk.SLOW_SYNC));
    }

    @Test
    void anInterruptedReaderNeitherFailsNorClosesTheFile(@TempDir Path tables) throws IOException {
        Files.write(tables.resolve("1.table"), new byte[] {1, 2, 3});
        try (FileDisk disk = FileDisk.open(tables);
                Disk.Input file = disk.open("1.table")) {
            Thread.currentThread().interrupt();
            try {
                assertArrayEquals(new byte[] {2, 3}, file.copy(1, 2));
            } finally {
                assertTrue(Thread.interrupted());
            }
            assertArrayEquals(new byte[] {1}, file.copy(0, 1));
        }
    }

    @Test
    void aFileThatIsTruncatedWhileItIsOpenCountsAsDamaged(@TempDir Path tables) throws IOException {
        Files.write(tables.resolve("1.table"), new byte[3]);
        try (FileDisk disk = FileDisk.open(tables);
                Disk.Input file = disk.open("1.table")) {
            Files.write(tables.resolve("1.table"), new byte[2]);
            assertThrows(DamagedTables.class, () -> file.copy(0, 3));
        }
    }
}
