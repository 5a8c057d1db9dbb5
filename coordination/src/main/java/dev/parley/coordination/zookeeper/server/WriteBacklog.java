package dev.parley.coordination.zookeeper.server;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Measures the transactions that the ensemble has committed and that this server has not written yet. Thread-safe.
 *
 * <p>A majority commits without waiting for a slow disk, even if that disk is the leader's. ZooKeeper keeps such transactions in the heap,
 * in a queue that has no limit.
 */
final class WriteBacklog {
    private record Transaction(long zxid, long bytes) {}

    private final Deque<Transaction> unwritten = new ArrayDeque<>();
    private long bytes;
    private long writtenZxid;
    private boolean serving;

    /** A server that is not serving applies what it reads from its own disk or from a snapshot, and none of that waits to be written. */
    synchronized void setServing(boolean value) {
        serving = value;
    }

    synchronized void committed(long zxid, long size) {
        if (serving && zxid > writtenZxid) {
            unwritten.add(new Transaction(zxid, size));
            bytes += size;
        }
    }

    /** All transactions up to this one are on disk. */
    synchronized void written(long zxid) {
        writtenZxid = zxid;
        while (!unwritten.isEmpty() && unwritten.element().zxid() <= zxid) {
            bytes -= unwritten.remove().bytes();
        }
    }

    /** The server has shut down, so it has written or discarded its whole queue. */
    synchronized void clear() {
        unwritten.clear();
        bytes = 0;
    }

    synchronized long bytes() {
        return bytes;
    }
}
