package dev.parley.client;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;

/** One call of {@link ParleyClient#runOnce}, which leads the job's election for the time of one run. */
final class SingleRun {
    private final Nodes nodes;
    private final String name;
    private final RunTimes schedule;
    private final RunClaims claims;
    private boolean isDone;

    SingleRun(Nodes nodes, String name, RunTimes schedule) {
        this.nodes = nodes;
        this.name = name;
        this.schedule = schedule;
        claims = new RunClaims(nodes, name);
    }

    /** Returns whether the run was this instance's. */
    boolean attempt(Consumer<HeldLock> job) {
        RunClaims.Reading reading = claims.read();
        Instant start = schedule.startAt(reading.now());
        if (reading.isFarAhead(start.getEpochSecond())) {
            throw claims.notRun("it is due at " + start + ", but the node's time is only " + reading.now());
        }
        Optional<HeldLock> term = reading.isUnclaimed(start)
                ? LockRequest.election(name, nodes.settings().name()).campaign(nodes, Duration.ZERO)
                : Optional.empty();
        if (term.isEmpty()) {
            return false;
        }
        var runner = new TermRunner(term.get());
        nodes.resources().add(runner);
        try {
            runner.run(() -> claimAndRun(start, term.get(), job));
            return isDone;
        } finally {
            nodes.resources().remove(runner);
        }
    }

    private void claimAndRun(Instant start, HeldLock term, Consumer<HeldLock> job) {
        // The previous leader may have recorded its result since the first read.
        RunClaims.Reading reading = claims.read();
        long readNanos = System.nanoTime();
        Optional<RunClaims.Claim> claim = claims.claim(reading, start, schedule.nextAt(reading.now()), term);
        if (claim.isEmpty()) {
            return;
        }
        try {
            job.accept(term);
            isDone = true;
        } finally {
            long endedNanos = System.nanoTime();
            // A scheduler skips the times that pass during a run.
            Optional<Instant> next = schedule.nextAt(reading.now().plusNanos(endedNanos - readNanos));
            long timeoutNanos = nodes.settings().timeout().toNanos();
            claims.finish(claim.get(), isDone, next, () -> System.nanoTime() - endedNanos < timeoutNanos);
        }
    }
}
