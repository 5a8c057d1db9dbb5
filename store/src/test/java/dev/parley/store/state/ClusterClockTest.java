package dev.parley.store.state;

import static dev.parley.store.state.StateScript.put;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.LeaderCommand;
import dev.parley.store.view.ClusterState;
import java.time.Duration;
import org.junit.jupiter.api.Test;

final class ClusterClockTest {
    private static final long NOW = 1_750_000_000_000L;
    private static final long YEAR_2036 = 2_090_000_000_000L;
    private static final long LEAD = Duration.ofSeconds(10).toMillis();

    private final StateScript script = new StateScript();

    @Test
    void aClockInTheFarFutureMovesTheAgreedTimeByTenSecondsAtMost() {
        begin();

        assertEquals(NOW + LEAD, timeOfAWriteAt(YEAR_2036));
        assertEquals(NOW + LEAD, timeOfAWriteAt(NOW + 1));
        assertEquals(NOW + LEAD, ClusterState.timeMillis(script.map));
    }

    @Test
    void aClockThatIsBehindDoesNotMoveTheAgreedTimeBack() {
        begin();
        timeOfAWriteAt(NOW + 500);

        assertEquals(NOW + 500, timeOfAWriteAt(0));
        assertEquals(NOW + 500, timeOfAWriteAt(-1));
        assertEquals(NOW + 501, timeOfAWriteAt(NOW + 501));
    }

    @Test
    void aTickMovesTheAgreedTimeOnAndNeverBack() {
        long epoch = begin();
        script.run(new LeaderCommand.Tick(epoch, NOW + 60_000));
        assertEquals(NOW + 60_000, ClusterState.timeMillis(script.map));

        script.run(new LeaderCommand.Tick(epoch, NOW));
        assertEquals(NOW + 60_000, ClusterState.timeMillis(script.map));
        assertEquals(NOW + 60_000, timeOfAWriteAt(YEAR_2036), "ten seconds after the last tick are long past");
    }

    @Test
    void beforeTheFirstTickWritesBearTheWritersClockAndNothingOfItIsKept() {
        assertEquals(YEAR_2036, timeOfAWriteAt(YEAR_2036));
        assertEquals(0, ClusterState.timeMillis(script.map));

        begin();
        assertEquals(NOW, timeOfAWriteAt(NOW));
    }

    @Test
    void theTimeCanAlwaysBeWrittenDown() {
        long epoch = script.lead();
        script.run(new LeaderCommand.Tick(epoch, Long.MAX_VALUE));

        assertEquals(253_402_300_799_999L, timeOfAWriteAt(Long.MAX_VALUE));
        assertEquals(253_402_300_799_999L, timeOfAWriteAt(Long.MIN_VALUE));
    }

    @Test
    void changesGetTheRightDateAgainAfterALeadersClockWasAhead() {
        long epoch = beginAt(EntryCodec.LEVEL_OF_LASTING_CHAT);

        for (long now = NOW; now < NOW + 1_000_000; now += 200_000) {
            tickFor(epoch, YEAR_2036, 100);
            tickFor(epoch, now + 100_000, 100);
            assertEquals(now + 200_000, timeOfAWriteAt(now + 200_000));
        }
    }

    @Test
    void aLeaderWhoseClockIsBehindDoesNotBackdateChanges() {
        long epoch = beginAt(EntryCodec.LEVEL_OF_LASTING_CHAT);
        tickFor(epoch, 1_000, 2);
        assertEquals(NOW, timeOfAWriteAt(3_000));

        // An outage of two minutes cannot explain a step back of five.
        tickFor(epoch, NOW + 120_000, 601);
        tickFor(epoch, NOW + 420_000, 1);
        assertEquals(NOW + 720_000, timeOfAWriteAt(NOW + 420_000));
    }

    @Test
    void belowItsFormatLevelAJumpStaysAsOnReleasedNodes() {
        long epoch = beginAt(EntryCodec.LEVEL_OF_LASTING_CHAT - 1);
        tickFor(epoch, YEAR_2036, 1);
        tickFor(epoch, NOW, 1);

        assertEquals(YEAR_2036, timeOfAWriteAt(NOW));
    }

    private long beginAt(int formatLevel) {
        script.clockMillis = NOW;
        long epoch = script.leadUpgraded();
        script.run(new LeaderCommand.RaiseFormatLevel(epoch, formatLevel));
        tickFor(epoch, NOW, 1);
        return epoch;
    }

    private void tickFor(long epoch, long fromMillis, int seconds) {
        for (int second = 0; second < seconds; second++) {
            script.clockMillis = fromMillis + second * 1_000L;
            script.run(new LeaderCommand.Tick(epoch, script.clockMillis));
        }
    }

    private long begin() {
        script.clockMillis = NOW;
        long epoch = script.lead();
        script.run(new LeaderCommand.Tick(epoch, NOW));
        return epoch;
    }

    private long timeOfAWriteAt(long clockMillis) {
        script.clockMillis = clockMillis;
        script.run(put("a", "x"));
        return script.map.revision(script.revision()).orElseThrow().atMillis();
    }
}
