package dev.parley.client;

import java.time.Duration;

/**
 * Locks, semaphores and elections. Get one from {@link ParleyClient#locks}.
 *
 * <p>A name is held as one kind at a time. Each call queues for as long as its {@code wait}, which may be {@code
 * ChronoUnit.FOREVER.getDuration()}. If others hold the name all that time, the call throws a {@link ParleyException} of the type {@code
 * lock-held}, which {@linkplain ParleyException#heldAs names their kind} if it is another. A call throws at once if it would wait for something that
 * the calling thread holds through this client.
 */
public final class LockClient {
    private final Nodes nodes;

    LockClient(Nodes nodes) {
        this.nodes = nodes;
    }

    /** Acquires a lock that nobody else can hold at the same time. */
    public HeldLock exclusive(String name, Duration wait) {
        return LockRequest.exclusive(name).acquire(nodes, wait);
    }

    /** Acquires a lock that any number of clients can share, but not with an {@link #exclusive} holder. */
    public HeldLock shared(String name, Duration wait) {
        return LockRequest.shared(name).acquire(nodes, wait);
    }

    /**
     * Acquires one permit of a semaphore.
     *
     * @param limit the number of its permits, 1 to 1,000, which must be the same for all clients
     */
    public HeldLock semaphore(String name, int limit, Duration wait) {
        return semaphore(name, limit, 1, wait);
    }

    /** As {@link #semaphore(String, int, Duration)}, but acquires several permits at once. */
    public HeldLock semaphore(String name, int limit, int permits, Duration wait) {
        return LockRequest.semaphore(name, limit, permits).acquire(nodes, wait);
    }

    /**
     * Campaigns in an election, and returns the term.
     *
     * @param value what others see of the leader, such as its address; up to 4,096 bytes
     */
    public HeldLock lead(String election, String value, Duration wait) {
        return LockRequest.election(election, value).acquire(nodes, wait);
    }
}
