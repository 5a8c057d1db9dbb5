package dev.parley.http.cli.node;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class HeapExhaustionTest {
    private static final long HEAP_BYTES = 512L << 20;
    private static final long NO_ROOM = 140 << 10;
    private static final long YOUNG_GENERATION = HEAP_BYTES / 4;

    private final HeapExhaustion exhaustion = new HeapExhaustion(HEAP_BYTES);
    private final Random random = new Random(1);
    private long millis;
    private long collectingMillis;

    @Test
    void aNodeThatOnlyCollectsExitsWithinHalfAMinute() {
        while (!runAndCollect(6, 800 + random.nextInt(1_200), NO_ROOM)) {
            assertTrue(millis < 30_000, "still running");
        }
        assertTrue(millis >= 20_000, "exited after " + millis + " ms");
    }

    @Test
    void longCollectionsThatLeaveRoomAreHarmless() {
        for (int collection = 0; collection < 1_000; collection++) {
            assertFalse(runAndCollect(100, random.nextInt(60_000), YOUNG_GENERATION));
        }
    }

    @Test
    void aFullHeapThatLeavesTimeForRequestsIsHarmless() {
        for (int collection = 0; collection < 1_000; collection++) {
            assertFalse(runAndCollect(500, 1_000 + random.nextInt(1_000), NO_ROOM));
        }
    }

    @Test
    void pausesOfTheProcessDuringCollectionsOfAFullHeapAreHarmless() {
        for (int pause = 0; pause < 100; pause++) {
            assertFalse(runAndCollect(0, TimeUnit.HOURS.toMillis(1), NO_ROOM));
            assertFalse(runAndCollect(5_000, 1_000, NO_ROOM));
        }
    }

    @Test
    void aNodeThatRegainsRoomStartsAfresh() {
        for (int collection = 1; collection < 1_000; collection++) {
            assertFalse(runAndCollect(6, 1_000, collection % 15 == 0 ? YOUNG_GENERATION : NO_ROOM));
        }
    }

    private boolean runAndCollect(long runMillis, long collectMillis, long roomBytes) {
        millis += runMillis + collectMillis;
        collectingMillis += collectMillis;
        return exhaustion.isReachedWith(
                TimeUnit.MILLISECONDS.toNanos(millis), TimeUnit.MILLISECONDS.toNanos(collectingMillis), roomBytes);
    }
}
