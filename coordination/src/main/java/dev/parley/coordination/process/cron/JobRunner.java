package dev.parley.coordination.process.cron;

import dev.parley.coordination.process.Effects;
import dev.parley.coordination.process.JobLog;
import dev.parley.coordination.process.cron.TickPlan.Step;
import dev.parley.coordination.process.cron.TickRecords.Recorded;
import dev.parley.coordination.process.cron.TickRecords.Written;
import dev.parley.coordination.process.kind.MostlyIdleWork;
import dev.parley.coordination.process.kind.ProcessFactory.Instance;
import dev.parley.store.view.JobStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * One instance of a cron job. It carries out the steps of the {@link TickPlan}, and records every due time as run or missed.
 *
 * <p>The runner's position in the schedule only caches what the log has settled. Each record also counts the missed ticks since the record
 * before it, so a crash at any point neither loses a tick nor counts one twice.
 */
final class JobRunner implements MostlyIdleWork {
    private static final Duration RETRY_PAUSE = Duration.ofMillis(250);

    /** A job that is slower than its schedule misses ticks between all its runs, and must not flood the hooks. */
    private static final Duration BACKLOG_REPORTED_EVERY = Duration.ofHours(1);

    /** What the runners of a node have in common. */
    record Shared(JobLog jobs, LongSupplier epochMillis, Supplier<UUID> ids, JobTimer timer) {}

    private final Instance instance;
    private final TickPlan plan;
    private final Action action;
    private final Shared shared;
    private final TickRecords ledger;
    private final Alarm alarm = new Alarm();

    private Instant began = Instant.EPOCH;
    private Instant position = Instant.EPOCH;
    private Instant reportedAt = Instant.EPOCH;

    /** The missed ticks up to the position that the next record will count. */
    private int missed;

    // Each side sets its own flag before it reads the other, so no run can begin after quiesce() returned true.
    private volatile boolean quiescing;
    private volatile boolean inRun;

    JobRunner(Instance instance, TickPlan plan, Action action, Shared shared) {
        this.instance = instance;
        this.plan = plan;
        this.action = action;
        this.shared = shared;
        this.ledger = new TickRecords(instance.effects(), shared.jobs(), instance.assignment());
    }

    @Override
    public boolean quiesce() {
        quiescing = true;
        return !inRun;
    }

    @Override
    public boolean forwardsStop() {
        return action.forwardsStop();
    }

    @Override
    public void wake() {
        alarm.ring();
    }

    @Override
    public void interruptRuns() {
        action.interrupt();
    }

    @Override
    public void run() {
        begin();
        while (!instance.isStopping()) {
            step().ifPresent(due -> shared.timer().sleep(instance.assignment().name(), position, due, alarm));
        }
    }

    /** Ends the runs that earlier instances left unfinished, and finds the position in the schedule. */
    void begin() {
        began = now();
        for (Recorded each : resume()) {
            if (each.tick().state() == Tick.State.CLAIMED && !instance.isStopping()) {
                recover(each);
            }
        }
    }

    /** Does the next thing that is due. If nothing is, returns the time of the next step. */
    Optional<Instant> step() {
        if (status().runRequested()) {
            claimAndRun(claimed(Tick.manualTime(now()), 1), 0);
        }
        if (quiescing || instance.isStopping()) {
            instance.pause(RETRY_PAUSE); // The next instance continues the schedule.
            return Optional.empty();
        }
        Instant now = now();
        switch (plan.next(position, now)) {
            case Step.Run(Instant tick) -> {
                if (claimAndRun(claimed(tick, 1).afterMissed(missed), 0)) {
                    settle(tick);
                }
            }
            case Step.Miss miss -> miss(miss, now);
            case Step.ClockWentBack back -> {
                began = now;
                resume();
            }
            case Step.Wait(Duration time) -> {
                return Optional.of(now.plus(time));
            }
        }
        return Optional.empty();
    }

    /** Takes the position from the log, and returns the records. */
    private List<Recorded> resume() {
        forget();
        List<Recorded> recorded = records();
        List<Tick> ticks = ticks(recorded);
        Instant now = now();
        settle(plan.settledUpTo(ticks, status(), began, now));
        if (!ticks.isEmpty() && TickPlan.isAhead(ticks.getLast().at(), now)) {
            instance.say("the last run was "
                    + Duration.between(now, ticks.getLast().at()).toSeconds()
                    + " s ahead of this node's clock; future runs follow the current clock");
        }
        return recorded;
    }

    private void settle(Instant upTo) {
        position = upTo;
        missed = 0;
    }

    private void miss(Step.Miss miss, Instant now) {
        // Another instance of a redundant job may have run these ticks, or an update may have cancelled them.
        Instant settled = plan.settledUpTo(ticks(records()), status(), began, now);
        if (instance.isStopping() || settled.isAfter(position)) {
            settle(settled);
            return;
        }
        instance.say("runs skipped because their scheduled time has passed: " + miss.count());
        position = miss.newest();
        missed += miss.count();
        if (needsReport(miss, now)) {
            String runs = missed == 1
                    ? "the run"
                    : (missed < TickPlan.MISSED_COUNTED_MAX ? "" : "at least ") + missed + " runs up to the one";
            String result = "missed " + runs + " due at " + position + ", which could not start within catch_up_ms";
            write(claimed(position, 0).afterMissed(missed - 1).ended(Tick.State.SKIPPED, result), 0);
            missed = 0;
            reportedAt = now;
            forget();
        }
    }

    /** A job is not accountable for the time in which it was stopped, or, during an upgrade, may have been stopped. */
    private boolean needsReport(Step.Miss miss, Instant now) {
        long activeSince = status().activeSinceMillis();
        boolean wasActive = miss.newest().isAfter(began)
                || (activeSince > 0 && miss.newest().toEpochMilli() > activeSince);
        boolean isKnownBacklog =
                miss.runFollows() && Duration.between(reportedAt, now).abs().compareTo(BACKLOG_REPORTED_EVERY) < 0;
        return wasActive && !isKnownBacklog;
    }

    private JobStatus status() {
        return shared.jobs().status(instance.assignment().name());
    }

    private Instant now() {
        return Instant.ofEpochMilli(shared.epochMillis().getAsLong());
    }

    private Tick claimed(Instant at, int attempt) {
        return Tick.claimed(
                at,
                shared.ids().get().toString(),
                attempt,
                instance.assignment().token(),
                instance.assignment().node());
    }

    private static List<Tick> ticks(List<Recorded> recorded) {
        return recorded.stream().map(Recorded::tick).toList();
    }

    private void recover(Recorded left) {
        Tick tick = left.tick();
        if (plan.isRunAgain(tick)) {
            claimAndRun(claimed(tick.at(), tick.attempt() + 1).afterMissed(tick.missed()), left.revision());
        } else {
            write(tick.ended(Tick.State.SKIPPED, "the run did not finish"), left.revision());
        }
    }

    private List<Recorded> records() {
        while (!instance.isStopping()) {
            try {
                return ledger.all();
            } catch (Effects.Unavailable later) {
                instance.say("cannot read the job's history: " + later.getMessage());
                instance.pause(RETRY_PAUSE);
            }
        }
        return List.of();
    }

    /** @return false when it is not known yet who has the tick */
    private boolean claimAndRun(Tick tick, long onlyAt) {
        inRun = true;
        try {
            if (!quiescing) {
                return switch (write(tick, onlyAt)) {
                    case Written.Yes(Recorded claim) -> {
                        runClaimed(claim);
                        yield true;
                    }
                    case Written.Lost lost -> true;
                    case Written.Unclear unclear -> false;
                };
            }
        } finally {
            inRun = false;
        }
        instance.pause(RETRY_PAUSE); // The next instance takes this tick.
        return false;
    }

    private void runClaimed(Recorded claim) {
        if (claim.tick().attempt() == 1
                && !claim.tick().isManual()
                && plan.isTooLate(claim.tick().at(), now())) {
            instance.say("tick " + claim.tick().at() + " was skipped: claiming the run took too long");
            write(claim.tick().ended(Tick.State.SKIPPED, "claiming the run took too long"), claim.revision());
            return;
        }
        Action.Result result;
        try {
            result = action.run(claim.tick(), instance);
        } catch (RuntimeException failure) {
            result = new Action.Result.Failed(String.valueOf(failure.getMessage()));
        }
        switch (result) {
            case Action.Result.Done(String said) -> write(claim.tick().ended(Tick.State.DONE, said), claim.revision());
            case Action.Result.Failed(String why) -> {
                instance.say("tick " + claim.tick().at() + " failed: " + why);
                write(claim.tick().ended(Tick.State.FAILED, why), claim.revision());
            }
            case Action.Result.CutShort cut ->
                instance.say("tick " + claim.tick().at() + " was interrupted");
        }
        forget();
    }

    /** Until it is known whether it is written, or this instance is to stop. */
    private Written write(Tick tick, long onlyAt) {
        while (true) {
            Written written = ledger.write(tick, onlyAt);
            if (!(written instanceof Written.Unclear(String why)) || instance.isStopping()) {
                return written;
            }
            instance.say("tick " + tick.at() + ": " + why);
            instance.pause(RETRY_PAUSE);
        }
    }

    private void forget() {
        if (instance.isStopping()) {
            return;
        }
        try {
            ledger.forget(plan.tooOld(ticks(ledger.all()), now()));
        } catch (Effects.Unavailable later) {
            // The next run forgets them.
        }
    }
}
