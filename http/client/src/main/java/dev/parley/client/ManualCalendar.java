package dev.parley.client;

import dev.parley.client.memory.MemoryCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/** The calendar of {@link InMemoryParley}. It reads no schedule: a job is due only when the test says so. */
final class ManualCalendar implements JobCalendar {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(5);

    private final MemoryCluster cluster;

    /** The latest due time of each job that has asked, which is {@link Instant#MIN} at first. */
    private final Map<String, Instant> dueTimes = new ConcurrentHashMap<>();

    ManualCalendar(MemoryCluster cluster) {
        this.cluster = cluster;
    }

    @Override
    public RecurringJob.Turn ask(Nodes nodes, Schedule schedule, Optional<Instant> from) {
        Instant now = cluster.now();
        Instant latest = dueTimes.computeIfAbsent(schedule.job(), _ -> Instant.MIN);
        Optional<Instant> due = from.filter(first -> !latest.isBefore(first)).map(_ -> latest);
        return new RecurringJob.Turn(
                now, due, due.map(time -> time.plusSeconds(1)).or(() -> from).orElse(now.plusSeconds(1)));
    }

    /** Returns whether the run has succeeded. */
    boolean runNow(Nodes nodes, String job) throws InterruptedException {
        if (!dueTimes.containsKey(job)) {
            throw new IllegalArgumentException("no client has called onSchedule for the job " + job);
        }
        var claims = new RunClaims(nodes, job);
        RunClaims.Reading before = await(claims, job, reading -> reading.revision() != 0);
        // Two runs cannot have the same due time.
        if (before.now().isBefore(before.firstOpenTime())) {
            cluster.advance(Duration.between(before.now(), before.firstOpenTime()));
        }
        long due =
                Math.max(before.now().getEpochSecond(), before.firstOpenTime().getEpochSecond());
        dueTimes.put(job, Instant.ofEpochSecond(due));
        return await(
                        claims,
                        job,
                        after -> after.startSeconds() >= due && !after.state().equals("running"))
                .state()
                .equals("done");
    }

    private static RunClaims.Reading await(RunClaims claims, String job, Predicate<RunClaims.Reading> isReached)
            throws InterruptedException {
        long began = System.nanoTime();
        RunClaims.Reading reading = claims.read();
        while (!isReached.test(reading)) {
            if (System.nanoTime() - began > TIMEOUT.toNanos()) {
                throw new IllegalStateException(
                        "no instance has completed a run of the job " + job + " after " + TIMEOUT.toSeconds() + " s");
            }
            Thread.sleep(POLL_INTERVAL);
            reading = claims.read();
        }
        return reading;
    }
}
