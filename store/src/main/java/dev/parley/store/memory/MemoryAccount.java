package dev.parley.store.memory;

import java.util.concurrent.atomic.AtomicLong;

/** Counts bytes against a limit that several buffers share. Thread-safe; never blocks. */
public interface MemoryAccount {
    /** Counts the bytes if they fit within the limit, and returns whether they did. */
    boolean take(long bytes);

    /** Returns bytes that were taken before. */
    void release(long bytes);

    static MemoryAccount limitedTo(long bytesMax) {
        AtomicLong held = new AtomicLong();
        return new MemoryAccount() {
            @Override
            public boolean take(long bytes) {
                return held.getAndUpdate(now -> now + bytes <= bytesMax ? now + bytes : now) + bytes <= bytesMax;
            }

            @Override
            public void release(long bytes) {
                held.addAndGet(-bytes);
            }
        };
    }
}
