package dev.parley.http.node.process;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class SweepScheduleTest {
    private final SweepSchedule schedule = new SweepSchedule();

    private boolean isDue(long store, long revision) {
        return schedule.isDue(Optional.of(new SweepSchedule.Version(new UUID(0, store), revision)));
    }

    @Test
    void aSweepFollowsTheStartAndEachChangeOfTheProcessesOrTheTables() {
        assertTrue(isDue(1, 7));
        assertFalse(isDue(1, 7));
        assertTrue(isDue(1, 8));
        assertFalse(isDue(1, 8));
        assertTrue(isDue(2, 8));
    }

    @Test
    void aSweepWaitsUntilTheNodeKnowsAllProcessesAgain() {
        assertTrue(isDue(1, 7));
        assertFalse(schedule.isDue(Optional.empty()));
        assertTrue(isDue(1, 7), "the node may have lost its majority before the first sweep read the processes");
    }

    @Test
    void unchangedProcessesAreSweptNowAndThen() {
        for (int sweep = 0; sweep < 3; sweep++) {
            assertTrue(isDue(1, 7));
            for (int round = 1; round < SweepSchedule.ROUNDS_BETWEEN_SWEEPS_MAX; round++) {
                assertFalse(isDue(1, 7));
            }
        }
    }
}
