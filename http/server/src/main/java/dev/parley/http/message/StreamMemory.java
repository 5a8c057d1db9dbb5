package dev.parley.http.message;

import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Takes memory for the messages of a stream that the node has admitted. Such a stream is not refused when memory is short. It drops the
 * message that it could not {@link #take} memory for, {@linkplain #await waits}, and makes the message again, so a waiting stream holds
 * nothing. Streams leave a part of the {@link HeapShare} free for requests, which cannot wait. Thread-safe, with one thread that waits.
 */
public final class StreamMemory {
    static final Duration WAIT_MAX = Duration.ofMinutes(1);

    /** Clients become stalled as time passes, without any event, so the first waiting stream polls. */
    private static final long FIRST_POLLS_NANOS = 10_000_000;

    private static final long OTHERS_POLL_NANOS = 1_000_000_000;

    private final HeapShare.Part heap;
    private final LongSupplier nanos;
    private final BooleanSupplier over;
    private final AtomicLong reserved = new AtomicLong();
    private volatile long lacking;

    /** @param over whether the stream has ended */
    public StreamMemory(HeapShare.Part heap, LongSupplier nanos, BooleanSupplier over) {
        this.heap = heap;
        this.nanos = nanos;
        this.over = over;
    }

    public HeapShare.Part heap() {
        return heap;
    }

    /** Takes bytes from {@link #heap} without waiting. The caller releases them there. */
    public boolean take(long bytes) {
        long awaited = reserved.getAndSet(0);
        if (awaited >= bytes) {
            heap.release(awaited - bytes);
            return true;
        }
        heap.release(awaited);
        boolean isNext =
                bytes <= HeapShare.SMALL_BYTES || heap.share().waitingStreams.isEmpty();
        if (isNext && heap.share().isFree(heap.share().withHeadroom(bytes)) && heap.take(bytes)) {
            return true;
        }
        lacking = bytes;
        return false;
    }

    /**
     * Waits for the bytes that {@link #take} last failed to get, and reserves them for its next call.
     *
     * @return false if the stream has ended, or if no waiting stream has been served for {@link #WAIT_MAX}
     * @throws Problem if the bytes exceed the whole share
     */
    public boolean await() {
        long bytes = lacking;
        long began = nanos.getAsLong();
        long served = heap.share().servedStreams.get();
        Thread self = Thread.currentThread();
        Queue<Thread> queue = heap.share().waitingStreams;
        queue.add(self);
        try {
            while (!over.getAsBoolean() && !self.isInterrupted() && nanos.getAsLong() - began < WAIT_MAX.toNanos()) {
                if (bytes > heap.share().limit()) {
                    throw HeapShare.full();
                }
                boolean isFirst = self.equals(queue.peek());
                if (isFirst && heap.hasRoom(heap.share().withHeadroom(bytes)) && heap.take(bytes)) {
                    reserved.addAndGet(bytes);
                    heap.share().servedStreams.incrementAndGet();
                    return true;
                }
                LockSupport.parkNanos(this, isFirst ? FIRST_POLLS_NANOS : OTHERS_POLL_NANOS);
                if (served != heap.share().servedStreams.get()) { // the queue moves, so this stream's time will come
                    served = heap.share().servedStreams.get();
                    began = nanos.getAsLong();
                }
            }
            return false;
        } finally {
            queue.remove(self);
            LockSupport.unpark(queue.peek());
        }
    }

    /** Releases what {@link #await} has reserved, unless it was taken. */
    public void cancelReservation() {
        if (reserved.get() > 0) {
            heap.release(reserved.getAndSet(0));
        }
    }
}
