package dev.parley.store.chat;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;

class NumberRangesTest {
    /** Judged by a plain set. */
    @RepeatedTest(100)
    void itIsTheSetOfWhatWasAdded(RepetitionInfo repetition) {
        Random random = new Random(repetition.getCurrentRepetition());
        NumberRanges ranges = new NumberRanges();
        TreeSet<Long> plain = new TreeSet<>();
        for (int step = 0; step < 60; step++) {
            long first = 1 + random.nextInt(40);
            if (random.nextBoolean()) {
                assertEquals(plain.add(first), ranges.add(first));
            } else {
                long last = first + random.nextInt(6) - 1;
                ranges.add(first, last);
                for (long number = first; number <= last; number++) {
                    plain.add(number);
                }
            }
        }
        for (long number = 0; number < 60; number++) {
            assertEquals(plain.contains(number), ranges.contains(number), "" + number);
        }
        NumberRanges one = new NumberRanges();
        plain.descendingIterator().forEachRemaining(one::add);
        assertEquals(one, ranges, "one set has one form");
        NumberRanges some = new NumberRanges();
        NumberRanges others = new NumberRanges();
        for (long number = 1; number < 60; number++) {
            if (random.nextInt(4) == 0) {
                some.add(number);
            } else if (random.nextInt(4) == 0) {
                others.add(number);
            }
        }
        assertEquals(
                plain.stream()
                        .filter(number -> !some.contains(number) && !others.contains(number))
                        .count(),
                ranges.minus(some).minus(others).size());
        assertEquals(some.minus(ranges).size() == 0, ranges.containsAll(some));
        NumberRanges joined = new NumberRanges();
        joined.addAll(ranges);
        assertEquals(ranges, joined);
    }
}
