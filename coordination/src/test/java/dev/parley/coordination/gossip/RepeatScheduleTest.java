package dev.parley.coordination.gossip;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class RepeatScheduleTest {
    private static final String SETTLING = "xxxxxxx..x..x.";

    private final RepeatSchedule schedule = new RepeatSchedule(3);

    /** Draws an x for each round in which a message is due. */
    private String rounds(String state, String... peers) {
        return IntStream.range(0, SETTLING.length())
                .mapToObj(round -> schedule.isDue(state, Set.of(peers)) ? "x" : ".")
                .collect(Collectors.joining());
    }

    @Test
    void aSettledStateIsRepeatedRarelyUntilItChanges() {
        assertEquals(SETTLING, rounds("a", "n2"));
        assertEquals(".x..x..x..x..x", rounds("a", "n2"));
        assertEquals(SETTLING, rounds("b", "n2"));
    }

    @Test
    void aPeerThatArrivesHearsTheStateInTheNextRound() {
        assertEquals(SETTLING, rounds("a", "n2"));
        assertEquals(SETTLING, rounds("a", "n2", "n3"));
    }
}
