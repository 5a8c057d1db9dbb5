package dev.parley.coordination.gossip.chat;

import dev.parley.store.turns.Mutex;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * The idempotency keys of the posts that are on their way to this node's disk, where a lookup cannot find them yet. A retry waits for
 * such a post instead of writing a twin. There is at most one claim for each request and each entry of the write queue. Thread-safe.
 */
final class KeyClaims {
    private record Claim(String room, long key) {}

    private final Mutex lock = new Mutex();
    private final Set<Claim> claims = new HashSet<>();
    private final LongSupplier nanos;

    KeyClaims(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** Returns false if another post still holds the key at the deadline. */
    boolean tryClaim(String room, long key, long deadlineNanos) {
        try {
            return lock.get(() -> {
                while (!claims.add(new Claim(room, key))) {
                    long left = deadlineNanos - nanos.getAsLong();
                    if (left <= 0) {
                        return false;
                    }
                    lock.await(Duration.ofNanos(left));
                }
                return true;
            });
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    void release(String room, long key) {
        lock.run(() -> {
            claims.remove(new Claim(room, key));
            lock.signalAll();
        });
    }
}
