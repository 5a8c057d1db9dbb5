package dev.parley.client;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/** The work of the singleton behind {@link ParleyClient#oncePer}: it claims each period, and runs the job for those that it gets. */
final class PeriodicJob implements SingletonCampaign.Work {
    private static final Duration SLEEP_MIN = Duration.ofMillis(250);

    private final Nodes nodes;
    private final String name;
    private final JobPeriod period;
    private final BiConsumer<Instant, HeldLock> job;
    private final Duration sleepMax;
    private final RunClaims claims;

    /** @param sleepMax how soon the job notices that the cluster's clock has jumped */
    PeriodicJob(Nodes nodes, String name, JobPeriod period, BiConsumer<Instant, HeldLock> job, Duration sleepMax) {
        this.nodes = nodes;
        this.name = name;
        this.period = period;
        this.job = job;
        this.sleepMax = sleepMax;
        claims = new RunClaims(nodes, name);
    }

    @Override
    public void checkAccess() {
        new RunClaims(nodes.briefly(), name).read();
    }

    @Override
    public void run(HeldLock term, BackgroundLoop loop) throws InterruptedException {
        while (term.isHeld() && loop.isRunning()) {
            RunClaims.Reading reading = claims.read();
            Instant start = period.startAt(reading.now());
            Instant next = start.plus(period.length());
            Optional<RunClaims.Claim> claim = claims.claim(reading, start, Optional.of(next), term);
            if (claim.isPresent()) {
                boolean isDone = false;
                try {
                    isDone = runJob(start, term);
                } finally {
                    claims.finish(claim.get(), isDone, Optional.of(next), loop::isRunning);
                }
                if (!isDone) {
                    // The instance resigns, because the job may succeed on another one.
                    return;
                }
            } else if (!reading.isUnclaimed(start)) {
                claims.postpone(reading, next, term);
                // The node's time is rounded down, so the next period may begin up to a second sooner.
                Duration sleep =
                        Collections.max(List.of(period.leftAt(reading.now()).minusSeconds(1), SLEEP_MIN));
                loop.pause(Collections.min(List.of(sleep, sleepMax)));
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
