package dev.parley.store.table.file;

import static dev.parley.store.table.file.BlockCache.BLOCK_BYTES;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.parley.store.storage.DamagedTables;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
final class BlockCacheTest {
    private final byte[] content = new byte[5 * BLOCK_BYTES + 17];
    private final AtomicInteger loads = new AtomicInteger();

    BlockCacheTest() {
        new SplittableRandom(1).nextBytes(content);
    }

    private BlockCache.CachedFile open(BlockCache cache) {
        return cache.open(content.length, (offset, into) -> {
            loads.incrementAndGet();
            into.put(content, (int) offset, into.remaining());
        });
    }

    private void assertReads(ByteSource file, int from, int to) {
        assertArrayEquals(Arrays.copyOfRange(content, from, to), file.copy(from, to - from));
    }

    @Test
    void readersThatEvictEachOthersBlocksGetTheRightBytes() {
        var cache = new BlockCache(3 * BLOCK_BYTES);
        ByteSource file = open(cache);
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            IntStream.range(0, 6)
                    .mapToObj(seed -> CompletableFuture.runAsync(() -> readAtRandom(file, seed), threads))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
        assertEquals(3 * BLOCK_BYTES, cache.allocatedBytes());
    }

    private void readAtRandom(ByteSource file, int seed) {
        var random = new SplittableRandom(seed);
        for (int read = 0; read < 10_000; read++) {
            int from = random.nextInt(content.length);
            assertReads(file, from, random.nextInt(from, content.length + 1));
        }
    }

    @Test
    void aBlockInUseSurvivesAScan() {
        ByteSource file = open(new BlockCache(3 * BLOCK_BYTES));
        for (int block = 1; block <= 5; block++) {
            assertReads(file, 0, 1);
            assertReads(file, block * BLOCK_BYTES, block * BLOCK_BYTES + 1);
        }
        assertEquals(6, loads.get());
    }

    @Test
    void theFramesOfAClosedFileAreReusedBeforeTheCacheGrows() {
        var cache = new BlockCache(100 * BLOCK_BYTES);
        for (int round = 0; round < 3; round++) {
            try (BlockCache.CachedFile file = open(cache)) {
                assertReads(file, 0, content.length);
            }
        }
        assertEquals(6 * BLOCK_BYTES, cache.allocatedBytes());
    }

    @Test
    void aFailedLoadLeavesNoBytesForAnyReader() {
        var cache = new BlockCache(BLOCK_BYTES);
        ByteSource sound = open(cache);
        ByteSource damaged = cache.open(8, (offset, into) -> {
            into.putLong(-1);
            throw new DamagedTables("wrong checksum");
        });
        assertReads(sound, 0, 8);
        assertThrows(DamagedTables.class, () -> damaged.copy(0, 8));
        assertThrows(DamagedTables.class, () -> damaged.copy(0, 8));
        assertReads(sound, 0, 8);
    }

    @Test
    void aLoadThatOccupiesTheLastFrameHoldsUpNoOtherReader() {
        var cache = new BlockCache(BLOCK_BYTES);
        ByteSource other = open(cache);
        ByteSource stalled = cache.open(1, (offset, into) -> {
            CompletableFuture.runAsync(() -> assertReads(other, 0, content.length))
                    .join();
            into.put((byte) 7);
        });
        assertArrayEquals(new byte[] {7}, stalled.copy(0, 1));
    }
}
