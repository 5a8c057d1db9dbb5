package dev.parley.http.etcd;

import dev.parley.http.message.HeapShare;
import java.util.function.LongConsumer;

/** Takes memory for an answer while it is gathered: for what it is made of, and for the message. */
final class AnswerRoom implements LongConsumer {
    /** So much more is taken at once, because the share is common to all threads. */
    private static final long STEP_BYTES = 64 << 10;

    private static final long MESSAGE_BYTES_MAX = Integer.MAX_VALUE / 2;

    private final HeapShare.Part heap;
    private long taken = HeapShare.UNCOUNTED_BYTES;

    AnswerRoom(HeapShare.Part heap) {
        this.heap = heap;
    }

    /** @throws dev.parley.http.message.Problem when other requests hold too much */
    @Override
    public void accept(long bytes) {
        if (bytes > MESSAGE_BYTES_MAX) {
            throw EtcdFailure.tooLarge();
        }
        if (2 * bytes > taken) {
            long more = Math.max(2 * bytes - taken, STEP_BYTES);
            heap.require(more);
            taken += more;
        }
    }

    /** Gives the memory back, because the answer was discarded. */
    void release() {
        heap.release(taken - HeapShare.UNCOUNTED_BYTES);
        taken = HeapShare.UNCOUNTED_BYTES;
    }
}
