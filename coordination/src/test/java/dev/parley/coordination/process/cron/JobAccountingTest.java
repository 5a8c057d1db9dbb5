package dev.parley.coordination.process.cron;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.process.cron.TickPlan.Unfinished;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.JobCommand;
import dev.parley.store.command.ProcessCommand.SteerProcess.Wish;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Every due time of a job ends as done, failed or missed, exactly once. */
final class JobAccountingTest {
    private static final Duration HOUR = Duration.ofHours(1);

    private static JobSimulation job(String schedule, int formatLevel) {
        return new JobSimulation(
                new TickPlan(Schedule.parse(schedule, ZoneOffset.UTC), Duration.ofSeconds(10), Unfinished.SKIP, 100),
                formatLevel);
    }

    @Test
    void randomHistoriesAccountForEveryDueTime() {
        IntStream.range(0, 40).forEach(JobAccountingTest::check);
    }

    @Test
    @Tag("slow")
    @Tag("exhaustive")
    void moreRandomHistories() {
        IntStream.range(40, 300).forEach(JobAccountingTest::check);
    }

    private static void check(int seed) {
        var scenario = new Scenario(seed);
        assertDoesNotThrow(scenario::play, () -> "seed " + seed + ": " + scenario);
    }

    @Test
    void anOutageOfAWeekIsReportedOnce() {
        JobSimulation job = job("* * * * * *", EntryCodec.FORMAT_LEVEL);
        job.pass(Duration.ofDays(7));
        job.catchUp();

        assertEquals(List.of("process_run_failed", "process_run_recovered"), job.events());
        List<CronRun> runs = CronRun.of(job.cluster.state(), JobSimulation.NAME);
        assertEquals(11, runs.size());
        assertEquals("missed", runs.getLast().state());
        assertTrue(runs.getLast().result().startsWith("missed at least 10000 runs"), runs::toString);
    }

    @Test
    void aJobThatIsSlowerThanItsScheduleIsReportedOnceAnHour() {
        JobSimulation job = job("*/10 * * * * *", EntryCodec.FORMAT_LEVEL);
        job.work = () -> {
            job.pass(Duration.ofMinutes(5));
            return true;
        };
        job.pass(Duration.ofSeconds(10));
        while (job.now.isBefore(JobSimulation.START.plus(Duration.ofMinutes(110)))) {
            assertTrue(job.step());
        }
        assertEquals(2, Collections.frequency(job.events(), "process_run_failed"));
    }

    @Test
    void aStopIsNotReportedButALaterOutageIs() {
        JobSimulation job = job("0 * * * *", EntryCodec.FORMAT_LEVEL);
        job.catchUp();
        job.pass(Duration.ofMinutes(40));
        job.catchUp();
        job.steer(Wish.STOP);
        job.pass(Duration.ofMinutes(150));
        job.steer(Wish.RESTART);
        job.catchUp();
        job.crash();
        job.catchUp();
        assertEquals(List.of(), job.events());

        job.crash();
        job.pass(HOUR);
        job.catchUp();
        assertEquals(List.of("process_run_failed"), job.events());
    }

    @Test
    void aJobThatIsNotDueWritesNothing() {
        JobSimulation job = job("@yearly", EntryCodec.FORMAT_LEVEL);
        job.catchUp();
        job.pass(Duration.ofDays(100));
        long index = job.cluster.status().appliedIndex();
        job.catchUp();
        assertEquals(index, job.cluster.status().appliedIndex());
    }

    /** Disturbs an hourly job at random, also during its runs, and compares its records with the hours that have passed. */
    private static final class Scenario {
        private final SplittableRandom random;
        private final JobSimulation job;
        private final boolean hasClockJumps;

        /** The due times that were still open when a user cancelled them. */
        private final Set<Instant> cancelled = new HashSet<>();

        private Instant activeSince = JobSimulation.START;

        Scenario(int seed) {
            random = new SplittableRandom(seed);
            hasClockJumps = random.nextBoolean();
            // The runs under a wrong clock would evict a short history.
            var plan = new TickPlan(
                    Schedule.parse("0 * * * *", ZoneOffset.UTC),
                    Duration.ofMinutes(random.nextInt(5, 150)),
                    random.nextBoolean() ? Unfinished.RETRY : Unfinished.SKIP,
                    hasClockJumps ? 100 : 1);
            job = new JobSimulation(plan, EntryCodec.FORMAT_LEVEL);
        }

        @Override
        public String toString() {
            return job.now + " " + job.status().job()
                    + job.records.values().stream()
                            .map(tick -> tick.at() + " " + tick.state() + " +" + tick.missed())
                            .toList();
        }

        void play() {
            job.work = () -> {
                if (job.clockError.isZero() && random.nextInt(3) == 0) {
                    disturb();
                }
                return random.nextInt(5) > 0;
            };
            for (int round = 0; round < 60; round++) {
                switch (random.nextInt(12)) {
                    case 0 -> jumpClock();
                    case 1, 2 -> catchUp();
                    case 3, 4, 5 -> job.step();
                    default -> disturb();
                }
            }
            job.work = () -> true;
            restart();
            job.pass(HOUR);
            catchUp();
            List<Instant> accounted = accounted();
            for (Instant due : dueTimes()) {
                int count = Collections.frequency(accounted, due);
                assertTrue(
                        count == 1 || (count == 0 && cancelled.contains(due)),
                        () -> due + " is accounted for " + count + " times");
            }
            job.records.values().forEach(tick -> assertNotEquals(Tick.State.CLAIMED, tick.state(), tick::toString));
        }

        private void disturb() {
            switch (random.nextInt(14)) {
                case 0 -> {
                    job.update(random.nextBoolean() ? "ann" : "bob");
                    cancelOpenTimes();
                }
                case 1 -> job.cluster.submit(new JobCommand.RequestRun(JobSimulation.NAME));
                case 2 -> job.steer(Wish.STOP);
                case 3, 4, 5 -> restart();
                case 6 -> job.steer(Wish.MIGRATE);
                case 7, 8 -> {
                    job.crash();
                    job.pass(Duration.ofSeconds(random.nextInt(20_000)));
                }
                default -> job.pass(Duration.ofSeconds(random.nextInt(5_000)));
            }
        }

        private void restart() {
            if (!job.status().process().run()) {
                activeSince = job.now;
                if (accounted().isEmpty()) {
                    cancelOpenTimes();
                }
            }
            job.steer(Wish.RESTART);
        }

        private void jumpClock() {
            if (hasClockJumps) {
                job.clockError = random.nextBoolean() ? Duration.ofDays(30) : Duration.ofMinutes(-4);
                job.cluster.tick();
                IntStream.range(0, random.nextInt(5)).forEach(each -> job.step());
                job.clockError = Duration.ZERO;
                job.cluster.tick();
            }
        }

        /** An idle job has a record of its latest due time, and a warning if it has just missed that time. */
        private void catchUp() {
            Set<Instant> before = Set.copyOf(job.records.keySet());
            job.catchUp();
            Instant due = job.now.truncatedTo(ChronoUnit.HOURS);
            if (job.status().process().run() && due.isAfter(activeSince) && !cancelled.contains(due)) {
                assertTrue(job.records.containsKey(due), () -> due + " has no record");
                if (!before.contains(due) && job.records.get(due).isMissed()) {
                    assertTrue(job.status().runWarning().isPresent(), () -> due + " was missed without a warning");
                }
            }
        }

        private void cancelOpenTimes() {
            Instant settled = accounted().stream().max(Instant::compareTo).orElse(JobSimulation.START);
            dueTimes().stream().filter(settled::isBefore).forEach(cancelled::add);
        }

        private List<Instant> dueTimes() {
            Instant first = JobSimulation.START.truncatedTo(ChronoUnit.HOURS).plus(HOUR);
            return Stream.iterate(first, due -> !due.isAfter(job.now), due -> due.plus(HOUR))
                    .toList();
        }

        private List<Instant> accounted() {
            return job.records.headMap(job.now, true).values().stream()
                    .filter(tick -> !tick.isManual())
                    .flatMap(tick ->
                            Stream.iterate(tick.at(), due -> due.minus(HOUR)).limit(tick.missed() + 1L))
                    .toList();
        }
    }
}
