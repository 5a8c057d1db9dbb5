package dev.parley.http.cli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.http.cli.node.HeapPolicy.Action;
import dev.parley.http.cli.node.HeapPolicy.Sample;
import dev.parley.http.cli.node.HeapPolicy.Sizes;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class HeapPolicyTest {
    private static final long MIB = 1 << 20;
    private static final long MILLISECOND = 1_000_000;
    private static final Optional<Action> NOTHING = Optional.empty();
    private static final Optional<Action> COLLECT = Optional.of(Action.COLLECT);
    private static final Optional<Action> GROW = Optional.of(Action.GROW);
    private static final Optional<Action> EXPAND = Optional.of(Action.EXPAND);
    private static final Optional<Action> SHRINK = Optional.of(Action.SHRINK);

    private final HeapPolicy policy = new HeapPolicy(new Sizes(16 * MIB, 1_365 * MIB, 16 * MIB), () -> 0);

    private Optional<Action> withOld(long atMillis, long oldMib, long liveMib) {
        return policy.next(new Sample(atMillis * MILLISECOND, oldMib * MIB, liveMib * MIB, 224 * MIB, 0, 0, 0));
    }

    private Optional<Action> withYoungPauses(long atMillis, long pausedMillis, boolean canGrow) {
        return policy.next(new Sample(
                atMillis * MILLISECOND, 0, 0, (canGrow ? 224 : 1_000) * MIB, 0, pausedMillis * MILLISECOND, 0));
    }

    private Optional<Action> withYoung(long atMillis, long youngMib, long collections) {
        return policy.next(new Sample(atMillis * MILLISECOND, 30 * MIB, 0, youngMib * MIB, collections, 0, 0));
    }

    @Test
    void aLoadExpandsTheYoungGenerationButAStartOrATrickleDoesNot() {
        assertEquals(NOTHING, withYoung(0, 16, 0));
        assertEquals(NOTHING, withYoung(1_000, 16, 12));
        for (int second = 2; second <= 10; second++) {
            assertEquals(NOTHING, withYoung(second * 1_000L, 16, 11 + second));
        }
        assertLoadExpandsAfterTenSeconds(10_000, 21);
        assertEquals(NOTHING, withYoung(21_000, 200, 70));
    }

    private void assertLoadExpandsAfterTenSeconds(long fromMillis, long collections) {
        for (int second = 1; second <= 10; second++) {
            Optional<Action> action = withYoung(fromMillis + second * 1_000L, 16, collections + 4L * second);
            assertEquals(second < 10 ? NOTHING : EXPAND, action);
        }
    }

    @Test
    void theBurstsOfMergesDoNotExpandTheYoungGeneration() {
        long collections = 100;
        for (int second = 0; second < 300; second++) {
            collections += second % 20 < 4 ? 10 : 0;
            assertEquals(NOTHING, withYoung(second * 1_000L, 16, collections));
        }
    }

    @Test
    void anArrivingFleetExpandsTheYoungGenerationAtOnce() {
        assertEquals(NOTHING, withYoung(0, 16, 100));
        assertEquals(EXPAND, policy.next(new Sample(1_000 * MILLISECOND, 60 * MIB, 0, 16 * MIB, 104, 0, 0)));
    }

    @Test
    void slowYoungCollectionsExpandTheHeapOnlyAfterTheStart() {
        assertEquals(NOTHING, withYoung(0, 16, 3));
        assertEquals(NOTHING, policy.next(new Sample(2_000 * MILLISECOND, 0, 0, 16 * MIB, 4, 600 * MILLISECOND, 0)));
        assertEquals(EXPAND, policy.next(new Sample(4_000 * MILLISECOND, 0, 0, 16 * MIB, 13, 1_200 * MILLISECOND, 0)));
    }

    @Test
    void aQuietMinuteShrinksTheHeapAndTheNextLoadExpandsItAgain() {
        assertEquals(NOTHING, withYoung(0, 224, 48));
        assertEquals(NOTHING, withYoung(25_000, 224, 49));
        assertEquals(NOTHING, withYoung(30_000, 224, 50));
        assertEquals(NOTHING, withYoung(89_000, 224, 51), "rare collections are ordinary traffic");
        assertEquals(SHRINK, withYoung(90_000, 224, 51));
        policy.done(Action.SHRINK, 90_000 * MILLISECOND, 90_600 * MILLISECOND);

        assertEquals(NOTHING, withYoung(91_000, 16, 51));
        assertLoadExpandsAfterTenSeconds(91_000, 51);
    }

    @Test
    void aHeapThatCannotShrinkFurtherIsLeftAlone() {
        policy.done(Action.SHRINK, 0, 50 * MILLISECOND);

        assertEquals(NOTHING, withYoung(1_000, 60, 50));
        assertEquals(NOTHING, withYoung(600_000, 60, 50));
    }

    @Test
    void theHeapOfAWaitingFleetDoesNotShrink() {
        assertEquals(NOTHING, withOld(0, 500, 480));
        assertEquals(NOTHING, withOld(600_000, 500, 480));
    }

    @Test
    void aLittleGarbageIsNotWorthAPause() {
        assertEquals(NOTHING, withOld(0, 100, 20));
        assertEquals(COLLECT, withOld(500, 120, 20));
    }

    @Test
    void theGarbageOfOrdinaryTrafficDoesNotEnlargeTheYoungGeneration() {
        assertEquals(SHRINK, policy.next(new Sample(0, 120 * MIB, 20 * MIB, 48 * MIB, 500, 0, 0)));
    }

    @Test
    void aLargerLiveHeapMayHoldMoreGarbage() {
        assertEquals(NOTHING, withOld(0, 1_400, 1_000));
        assertEquals(COLLECT, withOld(500, 1_500, 1_000));
    }

    @Test
    void aLargeInitialHeapIsNotCollectedEarly() {
        var fixed = new HeapPolicy(new Sizes(1_365 * MIB, 1_365 * MIB, 2_700 * MIB), () -> 0);

        assertEquals(NOTHING, fixed.next(new Sample(0, 2_000 * MIB, 0, 1_365 * MIB, 0, 0, 0)));
        assertEquals(NOTHING, fixed.next(new Sample(600_000 * MILLISECOND, 20 * MIB, 0, 1_365 * MIB, 0, 0, 0)));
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
        assertEquals(NOTHING, withYoungPauses(7_000, 3_000, true));
    }
}
