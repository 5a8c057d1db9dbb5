package dev.parley.http.cli.run;

/**
 * Keeps the heap of {@code run} near the size of its live objects. The heap's limit has to allow for the largest configuration, and the
 * serial collector grows the old generation up to that limit before it collects it. Garbage from years of requests would fill all of it.
 */
final class HeapTrimmer {
    private static final long GROWTH_BYTES_MAX = 1 << 20;

    private long trimmedBytes = Runtime.getRuntime().totalMemory();

    /** Collects garbage if the heap has grown, which takes some milliseconds at this size. */
    void trim() {
        if (Runtime.getRuntime().totalMemory() - trimmedBytes > GROWTH_BYTES_MAX) {
            System.gc();
            trimmedBytes = Runtime.getRuntime().totalMemory();
        }
    }
}
