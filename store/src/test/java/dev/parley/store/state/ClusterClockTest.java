package dev.parley.store.state;

import static dev.parley.store.state.StateScript.put;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.LeaderCommand;
import dev.parley.store.data.SystemKeys;
import dev.parley.store.view.ClusterState;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ClusterClockTest {
    private static final long NOW = 1_750_000_000_000L;
    private static final long YEAR_2036 = 2_090_000_000_000L;
    private static final long MINUTE = Duration.ofMinutes(1).toMillis();
    private static final long DAY = Duration.ofDays(1).toMillis();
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

    @ParameterizedTest
    @ValueSource(ints = {EntryCodec.LEVEL_OF_LASTING_CHAT, EntryCodec.LEVEL_OF_NEAREST_TIME})
    void changesGetTheRightDateAgainAfterALeadersClockWasAhead(int formatLevel) {
        long epoch = beginAt(formatLevel);

        for (long now = NOW; now < NOW + 1_000_000; now += 200_000) {
            tickFor(epoch, YEAR_2036, 100);
            tickFor(epoch, now + 100_000, 100);
            assertEquals(now + 200_000, timeOfAWriteAt(now + 200_000));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {EntryCodec.LEVEL_OF_LASTING_CHAT, EntryCodec.LEVEL_OF_NEAREST_TIME})
    void aLeaderWhoseClockIsBehindDoesNotBackdateChanges(int formatLevel) {
        long epoch = beginAt(formatLevel);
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

    @ParameterizedTest
    @MethodSource("seeds")
    void aClockThatIsBehindByLessThanHalfOfTheLastOutageBackdatesNothing(long seed) {
        var random = new Random(seed);
        long epoch = beginAt(EntryCodec.LEVEL_OF_NEAREST_TIME);
        long now = NOW;
        for (int round = 0; round < 5; round++) {
            long outage = random.nextLong(10 * MINUTE, 2 * DAY);
            now += outage;
            tickFor(epoch, now, 3);
            long earlier = timeOfAWriteAt(now + 3_000);

            long slow = now - random.nextLong(outage / 2 - MINUTE);
            tickFor(epoch, slow, 3);
            assertTrue(timeOfAWriteAt(slow + 3_000) >= earlier);
        }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aClockThatWasAYearAheadRecoversWhateverOutagesItsRepairTakes(long seed) {
        var random = new Random(seed);
        long epoch = beginAt(EntryCodec.LEVEL_OF_NEAREST_TIME);
        long now = NOW;
        for (long error : List.of(0L, 365 * DAY)) {
            for (int outages = random.nextInt(4); outages >= 0; outages--) {
                now += random.nextLong(MINUTE, 2 * DAY);
                tickFor(epoch, now + error, 3);
            }
        }

        now += random.nextLong(MINUTE, 30 * DAY);
        tickFor(epoch, now, 1);
        assertEquals(now + 500, timeOfAWriteAt(now + 500));
    }

    @Test
    void aShortJumpIsStillRevertedAfterAnOutageOfAMonth() {
        long epoch = beginAt(EntryCodec.LEVEL_OF_NEAREST_TIME);
        long now = NOW + 30 * DAY;
        tickFor(epoch, now, 1);
        tickFor(epoch, now + 60 * MINUTE, 1);
        tickFor(epoch, now + 20_000, 1);

        assertEquals(now + 20_000, timeOfAWriteAt(now + 20_000));
    }

    @Test
    void belowItsFormatLevelAnyTickWithinAnOutageCountsAsOnReleasedNodes() {
        long epoch = beginAt(EntryCodec.LEVEL_OF_NEAREST_TIME - 1);
        tickFor(epoch, NOW + 30 * DAY, 1);
        tickFor(epoch, NOW + 31 * DAY, 1);
        long slow = NOW + 31 * DAY - 20 * MINUTE;
        tickFor(epoch, slow, 1);

        assertEquals(slow, timeOfAWriteAt(slow));
        assertTrue(script.map.cell(SystemKeys.TIME_LONG_JUMP).isEmpty());
    }

    static LongStream seeds() {
        return LongStream.range(0, 20);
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
