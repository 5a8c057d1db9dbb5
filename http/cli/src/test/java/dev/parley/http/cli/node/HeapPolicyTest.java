package dev.parley.http.cli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.http.cli.node.HeapPolicy.Action;
import dev.parley.http.cli.node.HeapPolicy.Sample;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class HeapPolicyTest {
    private static final long MIB = 1 << 20;
    private static final long MILLISECOND = 1_000_000;
    private static final Optional<Action> NOTHING = Optional.empty();
    private static final Optional<Action> COLLECT = Optional.of(Action.COLLECT);
    private static final Optional<Action> GROW = Optional.of(Action.GROW);

    private final HeapPolicy policy = new HeapPolicy();

    private Optional<Action> withOld(long atMillis, long oldMib, long liveMib) {
        return policy.next(new Sample(atMillis * MILLISECOND, oldMib * MIB, 64 * MIB, liveMib * MIB, 0, true));
    }

    private Optional<Action> withYoungPauses(long atMillis, long pausedMillis, boolean canGrow) {
        return policy.next(new Sample(atMillis * MILLISECOND, 0, 64 * MIB, 0, pausedMillis * MILLISECOND, canGrow));
    }

    @Test
    void aLittleGarbageIsNotWorthAPause() {
        assertEquals(NOTHING, withOld(0, 100, 20));
        assertEquals(COLLECT, withOld(500, 120, 20));
    }

    @Test
    void aLargerLiveHeapMayHoldMoreGarbage() {
        assertEquals(NOTHING, withOld(0, 1_400, 1_000));
        assertEquals(COLLECT, withOld(500, 1_500, 1_000));
    }

    @Test
    void aLargeInitialHeapIsNotCollectedEarly() {
        assertEquals(NOTHING, policy.next(new Sample(0, 2_000 * MIB, 2_700 * MIB, 0, 0, false)));
    }

    @Test
    void collectionsTakeAtMostAHundredthOfTheTime() {
        policy.done(Action.COLLECT, 0, 50 * MILLISECOND);

        assertEquals(NOTHING, withOld(5_000, 500, 20));
        assertEquals(COLLECT, withOld(5_050, 500, 20));
    }

    @Test
    void aPauseThatCouldCauseAnElectionIsNotRepeatedForAnHour() {
        policy.done(Action.COLLECT, 0, 600 * MILLISECOND);

        assertEquals(NOTHING, withOld(3_600_000, 1_500, 500));
        assertEquals(COLLECT, withOld(3_600_600, 1_500, 500));
    }

    @Test
    void theHeapGrowsWhenRecentYoungCollectionsTookAQuarterOfTheTime() {
        assertEquals(NOTHING, withYoungPauses(0, 0, true));
        assertEquals(NOTHING, withYoungPauses(1_000, 400, true));
        assertEquals(NOTHING, withYoungPauses(2_000, 400, true));
        assertEquals(NOTHING, withYoungPauses(3_000, 800, true));
        assertEquals(GROW, withYoungPauses(4_000, 900, true));
        assertEquals(NOTHING, withYoungPauses(5_000, 1_500, false));
    }

    @Test
    void growingWaitsForAnEarlierGrowthButNotForACollection() {
        policy.done(Action.COLLECT, 0, 500 * MILLISECOND);
        assertEquals(NOTHING, withYoungPauses(1_000, 0, true));
        assertEquals(GROW, withYoungPauses(3_000, 1_000, true));

        policy.done(Action.GROW, 3_000 * MILLISECOND, 3_500 * MILLISECOND);
        assertEquals(NOTHING, withYoungPauses(5_000, 2_000, true));
    }
}
