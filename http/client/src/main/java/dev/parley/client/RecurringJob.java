package dev.parley.client;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;

/** The work of the singleton behind a job: it claims each due time of a {@link Timetable}, and runs the job for those that it gets. */
final class RecurringJob implements SingletonCampaign.Work {
    private static final Duration SLEEP_MIN = Duration.ofMillis(250);

    /** Decides when a job is due. */
    interface Timetable {
        /** Sends the requests that reveal a mistake before the first campaign. */
        default void check() {}

        /** Says what to do in the state that was read, and corrects the record's next due time if nothing is due. */
        Turn turn(RunClaims claims, RunClaims.Reading reading, HeldLock term);
    }

    /**
     * @param now the node's time
     * @param due the run to claim
     */
    record Turn(Instant now, Optional<Instant> due, Instant next) {}

    private final Nodes nodes;
    private final String name;
    private final Timetable timetable;
    private final BiConsumer<Instant, HeldLock> job;
    private final Duration sleepMax;
    private final RunClaims claims;

    /** @param sleepMax how soon the job notices that the cluster's clock has jumped */
    RecurringJob(Nodes nodes, String name, Timetable timetable, BiConsumer<Instant, HeldLock> job, Duration sleepMax) {
        this.nodes = nodes;
        this.name = name;
        this.timetable = timetable;
        this.job = Objects.requireNonNull(job, "the job is null");
        this.sleepMax = sleepMax;
        claims = new RunClaims(nodes, name);
    }

    @Override
    public void checkAccess() {
        timetable.check();
        new RunClaims(nodes.briefly(), name).read();
    }

    @Override
    public void run(HeldLock term, BackgroundLoop loop) throws InterruptedException {
        while (term.isHeld() && loop.isRunning()) {
            RunClaims.Reading reading = claims.read();
            Turn turn = timetable.turn(claims, reading, term);
            if (turn.due().isEmpty()) {
                // The node's time is rounded down, so the next run may be due up to a second sooner.
                Duration left = Duration.between(turn.now(), turn.next()).minusSeconds(1);
                loop.pause(Collections.min(List.of(Collections.max(List.of(left, SLEEP_MIN)), sleepMax)));
                continue;
            }
            Instant start = turn.due().get();
            Optional<Instant> next = Optional.of(turn.next());
            Optional<RunClaims.Claim> claim = claims.claim(reading, start, next, term);
            if (claim.isPresent()) {
                boolean isDone = false;
                try {
                    isDone = runJob(start, term);
                } finally {
                    claims.finish(claim.get(), isDone, next, loop::isRunning);
                }
                if (!isDone) {
                    // The instance resigns, because the job may succeed on another one.
                    return;
                }
            }
        }
    }

    private boolean runJob(Instant start, HeldLock term) {
        try {
            job.accept(start, term);
            return true;
        } catch (RuntimeException failure) {
            BackgroundLoop.LOG.log(
                    Level.WARNING, "the job " + name + " has failed in the period from " + start, failure);
            return false;
        }
    }
}
