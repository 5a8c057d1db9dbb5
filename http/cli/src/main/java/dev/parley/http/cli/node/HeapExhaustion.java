package dev.parley.http.cli.node;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a node does nothing but collect garbage. The serial collector throws an {@code OutOfMemoryError} only when a collection
 * cannot satisfy one allocation. As long as each collection frees a few kilobytes, it keeps collecting, and the node answers nobody.
 *
 * <p>Time is divided into periods. A period is <i>wasted</i> if collections took almost all of it and the last of them left almost no
 * room. The heap is exhausted after several wasted periods in a row. Each condition protects a node that can still work:
 *
 * <ul>
 *   <li>Long collections, whether of a large heap or on a starved processor, leave room.
 *   <li>A full heap that is rarely collected leaves time for requests.
 *   <li>A pause of the whole process counts as collection time if it interrupts a collection, but it falls into a single period.
 * </ul>
 */
final class HeapExhaustion {
    static final int COLLECTING_PERCENT_MIN = 90;
    private static final int ROOM_PERCENT_MAX = 5;
    private static final long PERIOD_NANOS_MIN = Duration.ofSeconds(4).toNanos();
    private static final int WASTED_PERIODS_MAX = 5;

    /**
     * @param collectingNanos how long all collections so far have stopped the process
     * @param roomBytes how much could be allocated after the last collection
     * @param heapBytesMax the largest size of the heap
     */
    record Sample(long atNanos, long collectingNanos, long roomBytes, long heapBytesMax) {}

    private @Nullable Sample periodStart;
    private int wastedPeriods;

    /** Takes the next sample, and returns whether the node should exit. */
    boolean isReachedWith(Sample now) {
        Sample start = periodStart;
        if (start == null || 100 * now.roomBytes() > ROOM_PERCENT_MAX * now.heapBytesMax()) {
            periodStart = now;
            wastedPeriods = 0;
        } else if (now.atNanos() - start.atNanos() >= PERIOD_NANOS_MIN) {
            long collecting = now.collectingNanos() - start.collectingNanos();
            boolean isWasted = 100 * collecting >= COLLECTING_PERCENT_MIN * (now.atNanos() - start.atNanos());
            periodStart = now;
            wastedPeriods = isWasted ? wastedPeriods + 1 : 0;
        }
        return wastedPeriods >= WASTED_PERIODS_MAX;
    }
}
