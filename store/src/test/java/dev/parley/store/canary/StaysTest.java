package dev.parley.store.canary;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.store.rollout.TrialSession;
import dev.parley.store.rollout.TrialStatus;
import dev.parley.store.view.Rollouts;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class StaysTest {
    @ParameterizedTest
    @CsvSource({"0, true", "1000, true", "1001, false", "69000, false"})
    void anOrderlyGoodbyeProvesAStayOnlyIfNoOutageCouldHaveDelayedIt(long outageAge, boolean hasLasted) {
        TrialSession session = TrialSession.begin("s", TrialStatus.HEALTHY, 1_000)
                .withFirstHealthyAge()
                .afterReport(TrialStatus.LEFT, 70_000)
                .describedAs("", "", true, false);
        var stays = new Stays(new Stays.Terms(60_000, 60_000, 61_000, 0, outageAge));

        stays.add(new Rollouts.Reader("web", 1, Rollouts.Said.LEFT), List.of(session), false, false);

        assertEquals(hasLasted, stays.hasLasted(60_000));
    }
}
