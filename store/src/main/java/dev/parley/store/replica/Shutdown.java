package dev.parley.store.replica;

import dev.parley.store.replica.Replica.Refusal;

/**
 * The end of a replica: new requests are refused, those under way are answered, and the writer is closed, so that the
 * cluster need not remember it. Confined to the owner thread.
 *
 * <pre>
 *   running --begin()--> begun --nothing under way--> closing the writer --resolved--> over
 *                          +----------- deadline, or the log out of reach ---------------^
 * </pre>
 */
final class Shutdown {
    private final ProposeQueue queue;
    private final Pipeline pipeline;
    private final PendingReads reads;
    private final BatchSender sender;
    private boolean begun;
    private long deadlineNanos;
    private boolean writerClosed;
    private boolean over;

    Shutdown(ProposeQueue queue, Pipeline pipeline, PendingReads reads, BatchSender sender) {
        this.queue = queue;
        this.pipeline = pipeline;
        this.reads = reads;
        this.sender = sender;
    }

    boolean hasBegun() {
        return begun;
    }

    boolean isOver() {
        return over;
    }

    /** @return false when it began before */
    boolean begin(long untilNanos) {
        boolean first = !begun;
        if (first) {
            begun = true;
            deadlineNanos = untilNanos;
        }
        return first;
    }

    /**
     * Goes on with a shutdown that has begun.
     *
     * @param reachable whether the log can still resolve what is under way
     */
    void proceed(boolean reachable, long nowNanos) {
        if (!begun || over) {
            return;
        }
        if (reachable && nowNanos < deadlineNanos) {
            if (!queue.isDrained() || pipeline.hasUnresolved() || reads.isAwaitingBarrier()) {
                return;
            }
            if (!writerClosed) {
                writerClosed = true;
                pipeline.closeWriter().ifPresent(close -> sender.propose(close, result -> {}));
                return;
            }
        }
        over = true;
        queue.refuseAll(Refusal.STOPPING);
        pipeline.abandon();
        reads.refuse(Refusal.STOPPING, true);
    }
}
