package dev.parley.coordination.process.cron;

import dev.parley.coordination.process.JobLog;
import dev.parley.store.turns.Mutex;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches the clock and the requested runs for all idle jobs of a node, so that a job does not have to wake up before it is due.
 * Thread-safe.
 *
 * <p>A job sleeps until its due time by itself, so a slow check never delays a scheduled run. The timer ends a sleep early if a user has
 * requested a run, or if the clock has jumped. Each check compares every sleep with the current state instead of looking for changes, so it
 * also finds what happened just before the sleep began. A needless wake-up is harmless, because the job decides what to do next.
 *
 * <p>The timer has a thread only while a job sleeps.
 */
final class JobTimer {
    private static final Logger LOG = LoggerFactory.getLogger(JobTimer.class);

    // The more jobs sleep, the less often the timer checks them.
    private static final long CHECK_MILLIS_MIN = 250;
    private static final long CHECK_MILLIS_MAX = 2_000;
    private static final long CHECK_MILLIS_PER_JOB = 5;

    /** The two clocks cannot be read at the same instant, so a smaller difference between them does not count as a jump. */
    private static final Duration JUMP_MIN = Duration.ofMillis(50);

    private final JobLog jobs;
    private final LongSupplier epochMillis;
    private final LongSupplier nanos;
    private final Set<Sleep> sleeps = ConcurrentHashMap.newKeySet();
    private final Mutex lock = new Mutex();
    private boolean hasThread;

    /** @param endNanos when the sleep ends by itself, on the monotonic clock that times the waits of threads */
    record Sleep(String job, Instant position, Instant due, long endNanos, Alarm alarm) {
        /** Whether the wall clock is past the due time, would be past it at the end of the sleep, or has fallen behind the last tick. */
        boolean isOutdated(Instant now, long nowNanos) {
            return !now.isBefore(due)
                    || now.plusNanos(endNanos - nowNanos).isAfter(due.plus(JUMP_MIN))
                    || TickPlan.isAhead(position, now);
        }
    }

    JobTimer(JobLog jobs, LongSupplier epochMillis, LongSupplier nanos) {
        this.jobs = jobs;
        this.epochMillis = epochMillis;
        this.nanos = nanos;
    }

    /**
     * Blocks until the due time, or until the timer or anybody else rings the alarm.
     *
     * @param position the newest tick that the job has settled
     */
    void sleep(String job, Instant position, Instant due, Alarm alarm) {
        // The limit keeps a clock that has just jumped back by centuries from overflowing the nanoseconds.
        Duration time = Duration.ofMillis(
                Math.clamp(due.toEpochMilli() - epochMillis.getAsLong(), 0, TickPlan.WAIT_MAX.toMillis()));
        var sleep = new Sleep(job, position, due, nanos.getAsLong() + time.toNanos(), alarm);
        sleeps.add(sleep);
        try {
            lock.run(this::ensureThread);
            alarm.await(time);
        } finally {
            sleeps.remove(sleep);
        }
    }

    private void ensureThread() {
        if (!hasThread) {
            Thread.ofVirtual().name("job-timer").start(this::run);
            hasThread = true;
        }
    }

    private void run() {
        do {
            long millis = Math.clamp(sleeps.size() * CHECK_MILLIS_PER_JOB, CHECK_MILLIS_MIN, CHECK_MILLIS_MAX);
            LockSupport.parkNanos(this, Duration.ofMillis(millis).toNanos());
            checkClock();
            checkRequests();
        } while (lock.get(this::keepsThread));
    }

    /** A job adds its sleep before it takes the lock, so either this thread sees the sleep, or the job starts a new thread. */
    private boolean keepsThread() {
        hasThread = !sleeps.isEmpty();
        return hasThread;
    }

    private void checkClock() {
        Instant now = Instant.ofEpochMilli(epochMillis.getAsLong());
        long nowNanos = nanos.getAsLong();
        for (Sleep sleep : sleeps) {
            if (sleep.isOutdated(now, nowNanos)) {
                sleep.alarm().ring();
            }
        }
    }

    private void checkRequests() {
        try {
            Set<String> requested =
                    jobs.withRequestedRun(sleeps.stream().map(Sleep::job).collect(Collectors.toSet()));
            sleeps.stream().filter(sleep -> requested.contains(sleep.job())).forEach(sleep -> sleep.alarm()
                    .ring());
        } catch (RuntimeException unreadable) {
            // Damage in one job's status must not hide the requests for the others. A job that meets it reports it.
            LOG.atDebug().setCause(unreadable).log("could not read the requested runs; each job reads its own status");
            sleeps.forEach(sleep -> sleep.alarm().ring());
        }
    }
}
