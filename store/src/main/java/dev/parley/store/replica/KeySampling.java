package dev.parley.store.replica;

/**
 * Decides for which commands {@link CostEstimate} looks up the one key that they return. Most transactions return a small value if their
 * comparison fails, and a lookup for each would cost a node about a twentieth of its rate. A burst of large values is still noticed after a
 * few commands, whose answers fit into the memory that waiting commands leave free. One thread.
 */
final class KeySampling {
    static final int EVERY = 8;

    /** After a large value, and after the start, so many commands in a row are sampled. */
    static final int AFTER_LARGE = 1_024;

    private static final long LARGE_BYTES = 32 << 10;

    private int inARow = AFTER_LARGE;
    private int skipped;

    /** Called once for each command that returns a single key. */
    boolean isDue() {
        if (inARow > 0) {
            inARow--;
            return true;
        }
        skipped = (skipped + 1) % EVERY;
        return skipped == 0;
    }

    void found(long bytes) {
        if (bytes >= LARGE_BYTES) {
            inARow = AFTER_LARGE;
        }
    }
}
