package dev.parley.consistency.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AimingTest {

    @Test
    void eachPartOfARangeGetsOneOffset() {
        for (int seed = 0; seed < 100; seed++) {
            List<Duration> offsets =
                    Deadline.offsets(5, Duration.ofMillis(-20), Duration.ofMillis(30), new Random(seed));

            assertEquals(
                    List.of(-2L, -1L, 0L, 1L, 2L),
                    offsets.stream()
                            .map(offset -> Math.floorDiv(offset.toNanos(), 10_000_000L))
                            .toList());
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {4, 25, 300})
    void halfOfTheChangesTimeOutOnAnyMachineAlsoAfterAnOutage(int voteMillis) {
        var timeout = new VoteTimeout();
        var random = new Random(voteMillis);
        for (int change = 0; change < 1_000; change++) {
            timeout.record(false);
        }
        int inTime = 0;
        for (int change = 0; change < 400; change++) {
            boolean isInTime = timeout.nextMillis(random) > voteMillis;
            timeout.record(isInTime);
            inTime += isInTime ? 1 : 0;
        }

        assertTrue(inTime >= 180 && inTime <= 220, inTime + " of 400 changes were in time");
    }
}
