package dev.parley.consistency.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class TicksTest {
    @Test
    void everyAxisHasAFewTicksAtMultiplesOfARoundStep() {
        var random = new Random(1);
        for (int round = 0; round < 2_000; round++) {
            double length = Math.pow(10, random.nextDouble(-3, 6));
            double from = random.nextDouble(1_000);
            Ticks ticks = Ticks.dividing(length, 10);
            List<Ticks.Tick> inside = ticks.between(from, from + length);

            assertTrue(List.of(1, 2, 5).contains(ticks.step().unscaledValue().intValue()), ticks::toString);
            assertTrue(inside.size() >= 3 && inside.size() <= 11, inside::toString);
            assertTrue(inside.getFirst().value() >= from, inside::toString);
            assertTrue(ticks.ceiling(length) >= length);
        }
    }

    @Test
    void labelsHaveNoRoundingErrorsAndNoExponents() {
        assertEquals(List.of("0", "0.1", "0.2", "0.3"), labels(0.3, 3));
        assertEquals(List.of("0", "50", "100", "150"), labels(170, 4));
    }

    private static List<String> labels(double length, int intervals) {
        return Ticks.dividing(length, intervals).between(0, length).stream()
                .map(Ticks.Tick::text)
                .toList();
    }
}
