package dev.parley.consistency.checker;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.consistency.checker.StallChecker.Observation;
import dev.parley.consistency.checker.StallChecker.Probe;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Each stall begins at 1,000 ms, and is observed until 9,000 ms. */
class StallCheckerTest {
    private static final List<Probe> STEADY = acknowledgedAt(3_000, 5_000, 7_000);

    private static List<Probe> acknowledgedAt(long... millis) {
        return LongStream.of(millis).mapToObj(at -> new Probe(at - 10, at, 200)).toList();
    }

    private static Observation seen(List<Probe> writesThroughN3, List<Probe> liveness, List<Probe> victimLiveness) {
        return new Observation(
                "the log of n1",
                1_000,
                9_000,
                Map.of("n2", STEADY, "n3", writesThroughN3),
                List.of(STEADY, liveness),
                victimLiveness);
    }

    private static Observation seen(List<Probe> writesThroughN3) {
        return seen(writesThroughN3, STEADY, STEADY);
    }

    private static List<String> kinds(Observation seen) {
        return StallChecker.check(seen).stream().map(Finding::kind).toList();
    }

    @Test
    void aGapOfFiveSecondsIsAllowed() {
        Observation seen = seen(acknowledgedAt(2_000, 7_000));
        assertEquals(List.of(), kinds(seen));
        assertEquals(5_000, StallChecker.longestGapMillis(seen));
    }

    @Test
    void aLongerGapOfOneNodeIsAViolationEvenIfWritesContinuedAtFirst() {
        assertEquals(
                List.of(new Finding(
                        "stalled",
                        "",
                        "From 1000 ms after the stall of the log of n1 began, n3 acknowledged no write for 5001 ms.")),
                StallChecker.check(seen(acknowledgedAt(2_000, 7_001))));
    }

    @Test
    void gapsAtTheBeginningAndAtTheEndCount() {
        assertEquals(List.of("stalled"), kinds(seen(acknowledgedAt(6_001))));
        assertEquals(List.of("stalled"), kinds(seen(acknowledgedAt(3_999))));
        assertEquals(8_000, StallChecker.longestGapMillis(seen(acknowledgedAt(500, 9_500))));
    }

    @Test
    void aRefusedWriteDoesNotEndAGap() {
        assertEquals(List.of("stalled"), kinds(seen(List.of(new Probe(4_000, 5_000, 503)))));
    }

    @Test
    void anOverloadedMachineExcusesOnlyThePartOfTheGapThatItOverlaps() {
        List<Probe> writes = acknowledgedAt(2_000, 8_000);
        Observation excused = seen(writes, List.of(new Probe(3_000, 4_000, 200)), STEADY);
        assertEquals(List.of(), kinds(excused));
        assertEquals(6_000, StallChecker.longestGapMillis(excused));
        assertEquals(List.of("stalled"), kinds(seen(writes, List.of(new Probe(1_000, 2_900, 200)), STEADY)));
    }

    @Test
    void aHealthyNodeThatHangsIsNoExcuse() {
        List<Probe> unanswered = List.of(new Probe(2_000, 7_000, 0));
        assertEquals(List.of("stalled"), kinds(seen(acknowledgedAt(2_000, 8_000), unanswered, STEADY)));
    }

    @Test
    void theVictimMustStayLive() {
        assertEquals(List.of("not-live"), kinds(seen(STEADY, STEADY, List.of(new Probe(2_000, 2_010, 503)))));
        assertEquals(List.of("not-live"), kinds(seen(STEADY, STEADY, List.of(new Probe(2_000, 7_000, 0)))));
    }
}
