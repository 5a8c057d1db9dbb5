package dev.parley.coordination.process.cron;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.process.Assignment;
import dev.parley.coordination.process.Effects;
import dev.parley.coordination.process.JobLog;
import dev.parley.store.command.JobCommand;
import dev.parley.store.view.JobStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The wall clock stands still unless a test moves it, and a job that nothing wakes sleeps for longer than any test waits. */
final class JobTimerTest {
    private static final Duration LONG = Duration.ofSeconds(30);
    private static final Instant NOON = Instant.parse("2026-03-01T12:00:00Z");
    private static final Instant DUE = NOON.plus(Duration.ofMinutes(30));

    /** One call of the timer for the requested runs. */
    private record Check(Thread thread, Set<String> jobs) {}

    private final AtomicReference<Instant> now = new AtomicReference<>(NOON);
    private final List<Check> checks = new CopyOnWriteArrayList<>();
    private final List<Thread> sleepers = new ArrayList<>();
    private final JobTimer timer = new JobTimer(new Requests(), () -> now.get().toEpochMilli(), System::nanoTime);
    private volatile Set<String> requested = Set.of();
    private volatile Runnable duringCheck = () -> {};

    private final class Requests implements JobLog {
        @Override
        public Set<String> withRequestedRun(Set<String> jobs) {
            checks.add(new Check(Thread.currentThread(), jobs));
            duringCheck.run();
            return jobs.stream().filter(requested::contains).collect(Collectors.toSet());
        }

        @Override
        public Optional<Long> stepsOfOneSinceMillis() {
            throw new UnsupportedOperationException();
        }

        @Override
        public JobStatus status(String job) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Effects.Effect write(Assignment instance, JobCommand.RunRecord record) {
            throw new UnsupportedOperationException();
        }
    }

    @AfterEach
    void endSleeps() {
        sleepers.forEach(Thread::interrupt);
    }

    private Thread sleep(String job, Instant due, Alarm alarm) {
        Thread sleeper = Thread.ofVirtual().start(() -> timer.sleep(job, NOON, due, alarm));
        sleepers.add(sleeper);
        return sleeper;
    }

    private Thread asleep(String job) {
        Thread sleeper = sleep(job, DUE, new Alarm());
        await().atMost(LONG)
                .until(() -> checks.stream().anyMatch(check -> check.jobs().contains(job)));
        return sleeper;
    }

    private static void awaitEnd(Thread thread) {
        await().atMost(LONG).until(() -> !thread.isAlive());
    }

    @Test
    void aRequestWakesOnlyItsJob() {
        Thread other = asleep("other");
        Thread job = asleep("job");

        requested = Set.of("job");

        awaitEnd(job);
        int before = checks.size();
        await().atMost(LONG).until(() -> checks.size() > before + 1);
        assertTrue(other.isAlive());
        assertEquals(1, checks.stream().map(Check::thread).distinct().count(), "one thread serves all jobs");
    }

    @Test
    void aRequestFromBeforeTheSleepIsNoticed() {
        requested = Set.of("job");

        awaitEnd(sleep("job", DUE, new Alarm()));
    }

    @Test
    void ringsFromBeforeTheSleepEndThatSleepButNotTheNext() {
        var alarm = new Alarm();
        alarm.ring();
        alarm.ring();

        awaitEnd(sleep("first", DUE, alarm));

        sleep("second", DUE, alarm);
        await().atMost(LONG)
                .until(() -> checks.stream().anyMatch(check -> check.jobs().contains("second")));
    }

    @Test
    void aJumpForwardWakesAJobThatWouldOversleep() {
        Thread job = asleep("job");

        now.set(DUE.minusSeconds(1));

        awaitEnd(job);
    }

    @Test
    void aJumpBackBehindTheLastTickWakesTheJob() {
        Thread job = asleep("job");

        now.set(NOON.minusSeconds(60));

        awaitEnd(job);
    }

    @Test
    void aJumpBackByCenturiesJustBeforeTheSleepWakesTheJobToo() {
        now.set(NOON.minus(Duration.ofDays(365L * 400)));

        assertTimeoutPreemptively(LONG, () -> timer.sleep("job", NOON, DUE, new Alarm()));
    }

    /** A process that is paused just before the job parks makes the job sleep for longer than the timer expects. */
    @Test
    void aSleepIsOutdatedAtItsDueTimeButNotWhileTheClocksAgree() {
        long end = Duration.between(NOON, DUE).toNanos();
        var sleep = new JobTimer.Sleep("job", NOON, DUE, end, new Alarm());

        assertFalse(sleep.isOutdated(NOON, 0));
        assertFalse(sleep.isOutdated(NOON.plusMillis(2), 0));
        assertFalse(sleep.isOutdated(NOON.minusSeconds(1), 0));
        assertFalse(sleep.isOutdated(DUE.minusMillis(1), end - 1_000_000));
        assertTrue(sleep.isOutdated(NOON.plusMillis(100), 0));
        assertTrue(sleep.isOutdated(DUE, end));
    }

    @Test
    void aJobWakesAtItsDueTimeWhileTheTimerIsStuck() {
        var released = new CompletableFuture<Void>();
        duringCheck = released::join;
        try {
            asleep("other");

            awaitEnd(sleep("job", NOON.plusMillis(20), new Alarm()));
        } finally {
            released.complete(null);
        }
    }

    @Test
    void aFailedCheckLetsEachJobLookForItselfAndTheTimerContinues() {
        Thread first = asleep("first");
        duringCheck = () -> {
            throw new IllegalStateException("damaged tables");
        };
        awaitEnd(first);
        duringCheck = () -> {};

        requested = Set.of("second");

        awaitEnd(sleep("second", DUE, new Alarm()));
    }

    @Test
    void theThreadEndsWithTheLastSleepAndReturnsWithTheNext() {
        asleep("first").interrupt();
        awaitEnd(checks.getFirst().thread());

        requested = Set.of("second");

        awaitEnd(sleep("second", DUE, new Alarm()));
    }
}
