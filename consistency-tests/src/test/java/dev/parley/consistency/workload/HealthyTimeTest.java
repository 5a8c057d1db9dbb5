package dev.parley.consistency.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.consistency.workload.HealthyTime.Observation;
import java.time.Duration;
import org.junit.jupiter.api.Test;

final class HealthyTimeTest {
    private static final Duration STEP = Duration.ofMillis(250);
    private static final Observation FIRST_LEADER = new Observation.Pending("1");

    private final HealthyTime time = new HealthyTime();

    @Test
    void timeCountsOnlyWhileTheClusterIsHealthyAndPrompt() {
        time.add(FIRST_LEADER, STEP);
        assertEquals(STEP, time.add(FIRST_LEADER, STEP));

        assertEquals(STEP, time.add(Observation.UNHEALTHY, STEP));
        assertEquals(STEP, time.add(FIRST_LEADER, Duration.ofSeconds(5)));
        assertEquals(STEP.multipliedBy(2), time.add(FIRST_LEADER, STEP));
    }

    @Test
    void aNewLeaderGetsTheFullTime() {
        time.add(FIRST_LEADER, STEP);
        time.add(FIRST_LEADER, STEP);

        assertEquals(Duration.ZERO, time.add(new Observation.Pending("2"), STEP));
    }
}
