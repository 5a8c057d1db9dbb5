package dev.parley.store.table.file;

import dev.parley.store.data.MemoryBudget;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.concurrent.locks.StampedLock;
import org.jspecify.annotations.Nullable;

/**
 * A bounded cache of the blocks of immutable files. Thread-safe.
 *
 * <p>Blocks live in <i>frames</i> outside the heap, which are allocated on demand and then reused. A new array for each miss would live
 * just long enough to be promoted, so a large data set would cause one full collection after another.
 *
 * <p>A hit takes no lock. The reader copies the bytes that it needs, and then checks that nobody has claimed the frame meanwhile. After a
 * miss, the reader claims a frame by taking its write lock, and fills it. Nobody ever waits for that lock, so a stalled read holds up only
 * its own thread. Two readers may therefore load the same block, and the spare copy is evicted in time.
 *
 * <p>Eviction follows the CLOCK algorithm: a hand goes round the frames, and takes the first one without a hit since its last visit.
 */
public final class BlockCache {
    static final int BLOCK_BYTES = 8 << 10;

    /** The cache of all table directories in this process. */
    static final BlockCache SHARED = new BlockCache(MemoryBudget.blockCacheBytes());

    /** If the hand finds no victim among this many frames, the block is read without being cached. */
    private static final int VISITS_MAX = 64;

    private static final long NO_BLOCK = -1;

    @FunctionalInterface
    interface Loader {
        /** Fills the buffer, from its start to its limit, with the block at this offset. If this throws, nothing is cached. */
        void load(long offset, ByteBuffer into);
    }

    private static final class Frame {
        private final StampedLock lock = new StampedLock();
        private final ByteBuffer bytes;
        private long blockId = NO_BLOCK;

        /** Not synchronized, because a lost update only changes which block is evicted. */
        private boolean wasHit;

        /** A new frame is claimed by its creator. */
        Frame(ByteBuffer bytes) {
            this.bytes = bytes;
            lock.tryWriteLock(); // always succeeds, because nobody else knows the frame yet
        }

        boolean tryClaim() {
            return lock.asWriteLock().tryLock();
        }

        void release() {
            lock.asWriteLock().unlock();
        }

        /** @return false if the frame no longer holds the block; the target may then contain anything */
        boolean tryCopy(long wantedId, int from, byte[] target, int at, int length) {
            long stamp = lock.tryOptimisticRead();
            if (blockId != wantedId) {
                return false;
            }
            bytes.get(from, target, at, length);
            if (!wasHit) {
                wasHit = true;
            }
            return lock.validate(stamp);
        }
    }

    private final long framesMax;
    private final AtomicLong nextBlockId = new AtomicLong();
    private final List<Frame> frames = new ArrayList<>();

    /** The frames of closed files. They stay claimed while they are here. */
    private final Deque<Frame> free = new ArrayDeque<>();

    private int hand;

    public BlockCache(long bytesMax) {
        this.framesMax = Math.max(1, bytesMax / BLOCK_BYTES);
    }

    CachedFile open(long sizeBytes, Loader loader) {
        return new CachedFile(sizeBytes, loader);
    }

    synchronized long allocatedBytes() {
        return (long) frames.size() * BLOCK_BYTES;
    }

    private synchronized @Nullable Frame claim() {
        if (!free.isEmpty()) {
            return free.pop();
        }
        if (frames.size() < framesMax) {
            frames.add(new Frame(ByteBuffer.allocateDirect(BLOCK_BYTES)));
            return frames.getLast();
        }
        for (int visits = 0; visits < VISITS_MAX; visits++) {
            hand = (hand + 1) % frames.size();
            Frame frame = frames.get(hand);
            if (!frame.wasHit && frame.tryClaim()) {
                return frame;
            }
            frame.wasHit = false;
        }
        return null;
    }

    private synchronized void recycle(Frame claimed) {
        claimed.blockId = NO_BLOCK;
        free.push(claimed);
    }

    /** One file, read through the cache. */
    final class CachedFile implements ByteSource, AutoCloseable {
        private final long sizeBytes;
        private final Loader loader;
        private final long firstBlockId;

        /** The frame into which each block was last loaded. It may hold another block by now. */
        private final AtomicReferenceArray<@Nullable Frame> lastFrames;

        private CachedFile(long sizeBytes, Loader loader) {
            this.sizeBytes = sizeBytes;
            this.loader = loader;
            this.lastFrames = new AtomicReferenceArray<>(Math.toIntExact(Math.ceilDiv(sizeBytes, BLOCK_BYTES)));
            this.firstBlockId = nextBlockId.getAndAdd(lastFrames.length());
        }

        @Override
        public byte[] copy(long offset, int length) {
            Objects.checkFromIndexSize(offset, length, sizeBytes);
            byte[] target = new byte[length];
            for (int done = 0; done < length; ) {
                int block = (int) ((offset + done) / BLOCK_BYTES);
                int from = (int) ((offset + done) % BLOCK_BYTES);
                int part = Math.min(length - done, BLOCK_BYTES - from);
                Frame frame = lastFrames.get(block);
                if (frame == null || !frame.tryCopy(firstBlockId + block, from, target, done, part)) {
                    loadAndCopy(block, from, target, done, part);
                }
                done += part;
            }
            return target;
        }

        private void loadAndCopy(int block, int from, byte[] target, int at, int length) {
            Frame frame = claim();
            if (frame == null) {
                load(block, ByteBuffer.allocate(BLOCK_BYTES)).get(from, target, at, length);
                return;
            }
            try {
                frame.blockId = NO_BLOCK;
                load(block, frame.bytes).get(from, target, at, length);
                frame.blockId = firstBlockId + block;
                lastFrames.set(block, frame);
            } finally {
                frame.release();
            }
        }

        private ByteBuffer load(int block, ByteBuffer into) {
            long offset = (long) block * BLOCK_BYTES;
            loader.load(offset, into.slice(0, (int) Math.min(BLOCK_BYTES, sizeBytes - offset)));
            return into;
        }

        /** Frees the file's frames, so that merges do not make the cache grow. */
        @Override
        public void close() {
            for (int block = 0; block < lastFrames.length(); block++) {
                Frame frame = lastFrames.get(block);
                // If another file takes the frame between these two checks, that file merely loses a cached block.
                if (frame != null && frame.blockId == firstBlockId + block && frame.tryClaim()) {
                    recycle(frame);
                }
            }
        }
    }
}
