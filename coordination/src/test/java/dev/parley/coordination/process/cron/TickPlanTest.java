package dev.parley.coordination.process.cron;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.process.cron.TickPlan.Step;
import dev.parley.coordination.process.cron.TickPlan.Unfinished;
import dev.parley.store.data.Limits;
import dev.parley.store.view.JobStatus;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TickPlanTest {
    private static final Instant NOON = Instant.parse("2026-03-01T12:00:00Z");

    private static TickPlan plan(String schedule, Duration catchUp, int history) {
        return new TickPlan(Schedule.parse(schedule, ZoneOffset.UTC), catchUp, Unfinished.SKIP, history);
    }

    private static List<Tick> done(Instant first, int count) {
        return IntStream.range(0, count)
                .mapToObj(each ->
                        Tick.claimed(first.plusSeconds(each), "c", 1, 7, "n1").ended(Tick.State.DONE, ""))
                .toList();
    }

    /** However long runs and pauses take, each tick is run once, in time, or counted as missed. */
    @Test
    void everyTickIsRunInTimeOrCountedAsMissed() {
        Random random = new Random(1);
        Duration catchUp = Duration.ofSeconds(8);
        TickPlan plan = plan("*/2 * * * * *", catchUp, 10);
        Instant last = NOON;
        Instant now = NOON;
        int run = 0;
        int missed = 0;
        while (now.isBefore(NOON.plusSeconds(3_000))) {
            switch (plan.next(last, now)) {
                case Step.Run(Instant tick) -> {
                    assertTrue(tick.isAfter(last) && tick.isAfter(now.minus(catchUp)) && !tick.isAfter(now));
                    last = tick;
                    run++;
                    now = now.plusMillis(random.nextInt(5_000));
                }
                case Step.Miss(int count, Instant upTo, boolean runFollows) -> {
                    missed += count;
                    last = upTo;
                }
                case Step.Wait(Duration time) -> now = now.plus(time).plusMillis(random.nextInt(20) == 0 ? 15_000 : 0);
                case Step.ClockWentBack back -> throw new AssertionError("the clock went forward only");
            }
        }
        Optional<Instant> next = plan.schedule().after(last);
        assertEquals(Duration.between(NOON, next.orElseThrow()).toSeconds() / 2 - 1, run + missed);
        assertTrue(run > 500 && missed > 100, run + " run, " + missed + " missed");
    }

    @Test
    void aTickThatIsTooLateIsNotRun() {
        TickPlan plan = plan("* * * * *", Duration.ofSeconds(90), 10);
        Instant now = NOON.plusSeconds(3_600 + 31);
        assertEquals(new Step.Miss(59, NOON.plusSeconds(3_540), true), plan.next(NOON, now));
        assertEquals(new Step.Run(NOON.plusSeconds(3_600)), plan.next(NOON.plusSeconds(3_599), now));
        assertTrue(plan.isTooLate(NOON, NOON.plusSeconds(90)));
        assertFalse(plan.isTooLate(NOON, NOON.plusSeconds(89)));
    }

    @Test
    void missedTicksOfAYearAreCountedQuickly() {
        TickPlan plan = plan("* * * * * *", Duration.ofSeconds(8), 10);
        Instant now = NOON.plus(Duration.ofDays(365));
        assertEquals(new Step.Miss(TickPlan.MISSED_COUNTED_MAX, now.minusSeconds(8), true), plan.next(NOON, now));
    }

    @Test
    void afterAClockThatWasAheadItGoesOnAtOnce() {
        TickPlan plan = plan("* * * * * *", Duration.ofSeconds(8), 10);
        List<Tick> ticks = new ArrayList<>(done(NOON, 3));
        ticks.addAll(done(NOON.plusSeconds(3_600), 10));
        Instant now = NOON.plusSeconds(5);
        Instant last = ticks.getLast().at();
        assertEquals(new Step.ClockWentBack(Duration.ofSeconds(3_604)), plan.next(last, now));
        assertEquals(NOON.plusSeconds(2), plan.settledUpTo(ticks, JobStatus.INITIAL, now, now));
        assertEquals(new Step.Run(NOON.plusSeconds(3)), plan.next(NOON.plusSeconds(2), now));
        assertEquals(
                now,
                plan.settledUpTo(done(NOON.plusSeconds(3_600), 10), JobStatus.INITIAL.withActiveSince(1), now, now));
    }

    @Test
    void nodesWhoseClocksDifferALittleWaitForEachOther() {
        TickPlan plan = plan("* * * * * *", Duration.ofSeconds(8), 10);
        assertEquals(new Step.Wait(Duration.ofSeconds(3)), plan.next(NOON.plusSeconds(2), NOON));
        assertEquals(new Step.Wait(Duration.ofMillis(100)), plan.next(NOON, NOON.plusMillis(900)));
    }

    @Test
    void theHistoryIsBoundedAndForgetsNoOpenClaim() {
        TickPlan plan =
                new TickPlan(Schedule.parse("* * * * *", ZoneOffset.UTC), Duration.ofSeconds(90), Unfinished.RETRY, 2);
        Tick open = Tick.claimed(NOON.minusSeconds(1), "c", 1, 7, "n1");
        List<Tick> over = done(NOON, 4);
        List<Tick> all = new ArrayList<>(List.of(open));
        all.addAll(over);
        assertEquals(over.subList(0, 2), plan.tooOld(all, NOON.plusSeconds(4)));
        assertTrue(plan.isRunAgain(open));
        assertFalse(plan.isRunAgain(Tick.claimed(NOON, "c", TickPlan.ATTEMPTS_MAX, 7, "n1")));
    }

    /** What was run too early is known when its time comes, and does not push today's runs out of the history. */
    @Test
    void ticksThatWereRunTooEarlyAreRememberedByThemselves() {
        List<Tick> past = done(NOON, 4);
        List<Tick> early = done(NOON.plusSeconds(3_600), 3);
        List<Tick> all = new ArrayList<>(past);
        all.addAll(early);
        assertEquals(
                List.of(past.get(0), past.get(1), early.get(0)),
                plan("* * * * * *", Duration.ofSeconds(8), 2).tooOld(all, NOON.plusSeconds(4)));
    }

    @Test
    void theLongestHistoryLeavesRoomForTheNextClaim() {
        int max = Limits.RECORDS_PER_PROCESS_MAX;
        TickPlan plan = plan("* * * * * *", Duration.ofSeconds(8), max);
        assertEquals(1, plan.tooOld(done(NOON, max), NOON.plusSeconds(max)).size());
    }

    @Test
    void aRecordIsReadAsItWasWritten() {
        Tick tick = Tick.claimed(NOON, "c", 2, 7, "n1").afterMissed(3).ended(Tick.State.FAILED, "no \"way\"");
        assertEquals(Optional.of(tick), Tick.decode(tick.encoded()));
        assertEquals("tick/2026-03-01T12:00:00Z", tick.key());
        assertEquals(Optional.empty(), Tick.decode(new byte[] {1, 2}));
        assertEquals(Optional.empty(), Tick.decode("{}".getBytes(StandardCharsets.UTF_8)));
    }

    /** The record of a release that did not count missed ticks. */
    @Test
    void aRecordWithoutACountIsRead() {
        String record = "{\"at\":\"2026-03-01T12:00:00.300Z\",\"state\":\"done\",\"claim\":\"c\",\"attempt\":1,"
                + "\"token\":7,\"node\":\"n1\",\"result\":\"exit status 0\"}";
        assertEquals(
                Optional.of(
                        Tick.claimed(NOON.plusMillis(300), "c", 1, 7, "n1").ended(Tick.State.DONE, "exit status 0")),
                Tick.decode(record.getBytes(StandardCharsets.UTF_8)));
    }

    @Test
    void aTickThatAWrongClockHasMissedIsForgottenAndEvictsNoRun() {
        TickPlan plan = plan("0 12 * * *", Duration.ofSeconds(8), 1);
        Tick missed =
                Tick.claimed(NOON.plus(Duration.ofDays(30)), "c", 0, 7, "n1").ended(Tick.State.SKIPPED, "");
        List<Tick> ticks = List.of(done(NOON, 1).getFirst(), missed);
        assertEquals(List.of(), plan.tooOld(ticks, missed.at().plusSeconds(60)));
        assertEquals(List.of(missed), plan.tooOld(ticks, NOON));
    }
}
