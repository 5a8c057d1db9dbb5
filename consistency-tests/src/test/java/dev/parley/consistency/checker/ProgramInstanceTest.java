package dev.parley.consistency.checker;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class ProgramInstanceTest {

    private static List<String> overlaps(String... ticks) {
        return ProgramInstance.overlaps("clock", ProgramInstance.parse(List.of(ticks))).stream()
                .map(Finding::sentence)
                .toList();
    }

    @Test
    void ticksAreGroupedByRunAndHalfWrittenLinesAreIgnored() {
        assertEquals(
                List.of(new ProgramInstance("n2", 9_950, 10_050), new ProgramInstance("n1", 12_000, 12_000)),
                ProgramInstance.parse(List.of("n1 b 12.00", "n1 b 12.0", "n2 a 9.95", "n2 a 10.05", "n2 a")));
    }

    @Test
    void aSuccessorMayStartWithinTheSameHundredthOfASecond() {
        assertEquals(List.of(), overlaps("n1 a 1.00", "n1 a 2.00", "n2 b 2.00", "n2 b 3.00"));
    }

    @Test
    void aTickAfterTheStartOfTheSuccessorIsAnOverlap() {
        assertEquals(
                List.of("The singleton clock still ran on n1 10 ms after its successor had started on n2."),
                overlaps("n1 a 1.00", "n1 a 2.01", "n2 b 2.00", "n2 b 3.00"));
    }

    @Test
    void twoRunsOnOneNodeOverlapToo() {
        assertEquals(1, overlaps("n1 a 1.00", "n1 b 2.00", "n1 a 3.00").size());
    }
}
