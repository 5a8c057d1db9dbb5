package dev.parley.client;

/** Something that the client keeps up on a daemon thread, through failovers and outages, until it or the client is closed. */
public interface Registration extends AutoCloseable {
    /**
     * Interrupts the work, waits up to one {@linkplain ClientSettings#withLockTtl TTL} for it to end, and withdraws from the cluster. If no
     * node can be reached, the cluster notices after the TTL. Any thread may call this, also repeatedly.
     */
    @Override
    void close();
}
