package dev.parley.http.cli.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.http.cli.run.TrialHeartbeat.Beat;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TrialHeartbeatTest {
    private static final long SECOND = Duration.ofSeconds(1).toNanos();

    private final TrialHeartbeat heartbeat = new TrialHeartbeat(0);

    /** Each character of the timeline is a second, in which a probe passes (p) or nothing happens. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        a program that is starting   | 2 | .....       | TRYING0 TRYING2 TRYING4
        a healthy program            | 2 | .p.p..p     | TRYING0 HEALTHY1 HEALTHY3 HEALTHY6
        a probe that hangs           | 2 | .p.......p  | TRYING0 HEALTHY1 TRYING6 TRYING8 HEALTHY9
        a large fleet reports rarely | 7 | .p.p.p.p.p. | TRYING0 HEALTHY1 HEALTHY9
        """)
    void healthyIsOnlyReportedRightAfterAProbe(String name, int interval, String timeline, String expected) {
        List<String> sent = new ArrayList<>();
        for (int second = 0; second < timeline.length(); second++) {
            if (timeline.charAt(second) == 'p') {
                heartbeat.probePassed(second * SECOND);
            }
            if (heartbeat.nanosUntilDue(second * SECOND) <= 0) {
                sent.add(heartbeat.take(second * SECOND).name() + second);
                heartbeat.delivered(Duration.ofSeconds(interval));
            }
        }

        assertEquals(expected, String.join(" ", sent));
    }

    @Test
    void aProbeThatCouldNotBeReportedInTimeIsDiscarded() {
        heartbeat.probePassed(SECOND);

        assertEquals(Beat.TRYING, heartbeat.take(60 * SECOND));
    }

    @Test
    void aRejectionIsFinalAndStaysDue() {
        heartbeat.delivered(Duration.ofSeconds(2));
        heartbeat.reject("crashed");
        heartbeat.probePassed(SECOND);
        heartbeat.leave();

        assertEquals(Beat.REJECTED, heartbeat.take(SECOND));
        assertEquals(0, heartbeat.nanosUntilDue(SECOND));
        assertEquals(Optional.of("crashed"), heartbeat.rejection());
    }
}
