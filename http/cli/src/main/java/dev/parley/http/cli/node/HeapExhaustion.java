package dev.parley.http.cli.node;

import java.time.Duration;

/**
 * Decides whether a node does nothing but collect garbage. The serial collector throws an {@code OutOfMemoryError} only when a collection
 * cannot satisfy one allocation. As long as each collection frees a few kilobytes, it keeps collecting, and the node answers nobody.
 *
 * <p>Time is divided into periods. A period is <i>wasted</i> if collections took almost all of it and the heap never had much
 * room. The heap is exhausted after several wasted periods in a row. Each condition protects a node that can still work:
 *
 * <ul>
 *   <li>Long collections, whether of a large heap or on a starved processor, leave room.
 *   <li>A full heap that is rarely collected leaves time for requests.
 *   <li>A pause of the whole process counts as collection time if it interrupts a collection, but it falls into a single period.
 * </ul>
 */
final class HeapExhaustion {
    private static final int COLLECTING_PERCENT_MIN = 90;

    /** A survivor space, which new objects cannot use, counts as room and can take a twentieth of the heap. */
    private static final int ROOM_PERCENT_MAX = 10;

    private static final long PERIOD_NANOS_MIN = Duration.ofSeconds(4).toNanos();
    private static final int WASTED_PERIODS_MAX = 5;

    private final long heapBytesMax;
    private boolean hasBegun;
    private long periodStartNanos;
    private long collectingNanosBeforePeriod;
    private int wastedPeriods;

    HeapExhaustion(long heapBytesMax) {
        this.heapBytesMax = heapBytesMax;
    }

    /**
     * Takes the next sample, and returns whether the node should exit. Allocates nothing.
     *
     * @param collectingNanos how long all collections so far have stopped the process
     * @param roomBytes how much of the heap's largest size is unused
     */
    boolean isReachedWith(long nowNanos, long collectingNanos, long roomBytes) {
        long elapsed = nowNanos - periodStartNanos;
        if (!hasBegun || 100 * roomBytes > ROOM_PERCENT_MAX * heapBytesMax) {
            wastedPeriods = 0;
        } else if (elapsed >= PERIOD_NANOS_MIN) {
            boolean isWasted =
                    100 * (collectingNanos - collectingNanosBeforePeriod) >= COLLECTING_PERCENT_MIN * elapsed;
            wastedPeriods = isWasted ? wastedPeriods + 1 : 0;
        } else {
            return false;
        }
        hasBegun = true;
        periodStartNanos = nowNanos;
        collectingNanosBeforePeriod = collectingNanos;
        return wastedPeriods >= WASTED_PERIODS_MAX;
    }
}
