package dev.parley.coordination.process.cron;

import dev.parley.coordination.process.Effects;
import dev.parley.coordination.process.JobLog;
import dev.parley.coordination.process.Kind.Fault;
import dev.parley.coordination.process.Kinds;
import dev.parley.coordination.process.cron.TickPlan.Step;
import dev.parley.coordination.process.cron.TickRecords.Recorded;
import dev.parley.coordination.process.cron.TickRecords.Written;
import dev.parley.coordination.process.kind.ArgumentReader;
import dev.parley.coordination.process.kind.PeriodicWork;
import dev.parley.coordination.process.kind.ProcessFactory;
import dev.parley.store.view.JobStatus;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Kind {@code cron}: does something at the times of a cron expression. Each tick is claimed in the log before it is run, by a
 * write under its own key that only one can win; what became of it is recorded there.
 */
public final class Cron implements ProcessFactory {
    /** As specifications name it. */
    public static final String KIND = Kinds.CRON;

    private static final int TEXT_CHARS_MAX = 256;
    private static final int HISTORY = 100;
    private static final int HISTORY_MAX = 1_000;
    private static final long CATCH_UP_MILLIS = 60_000;
    private static final long DAY_MILLIS = 86_400_000;
    private static final long TIMEOUT_MILLIS = 60_000;

    private final Actions actions;
    private final JobLog jobs;
    private final LongSupplier epochMillis;
    private final Supplier<UUID> ids;

    /**
     * @param epochMillis the wall clock, which says when a tick is due
     * @param ids random
     */
    public Cron(Actions actions, JobLog jobs, LongSupplier epochMillis, Supplier<UUID> ids) {
        this.actions = actions;
        this.jobs = jobs;
        this.epochMillis = epochMillis;
        this.ids = ids;
    }

    private record Settings(Optional<TickPlan> plan, Optional<Action> action, List<Fault> faults) {}

    private Settings settings(String json) {
        ArgumentReader arguments = new ArgumentReader(json);
        Optional<String> expression = arguments.text("schedule", TEXT_CHARS_MAX);
        ZoneId zone = zone(arguments);
        Optional<Schedule> schedule = expression.flatMap(text -> schedule(text, zone, arguments));
        boolean retry = arguments.word("unfinished", List.of("skip", "retry")).equals("retry");
        long history = arguments.number("history", HISTORY, 1, HISTORY_MAX);
        long catchUp = arguments.number("catch_up_ms", CATCH_UP_MILLIS, 1_000, DAY_MILLIS);
        long timeout = arguments.number("timeout_ms", TIMEOUT_MILLIS, 100, DAY_MILLIS);
        Optional<Action> action = actions.read(arguments, Duration.ofMillis(timeout));
        return new Settings(
                schedule.map(times -> new TickPlan(
                        times,
                        Duration.ofMillis(catchUp),
                        retry ? TickPlan.Unfinished.RETRY : TickPlan.Unfinished.SKIP,
                        (int) history)),
                action,
                arguments.faults());
    }

    private static ZoneId zone(ArgumentReader arguments) {
        Optional<String> zone = arguments.optionalText("zone", TEXT_CHARS_MAX);
        try {
            return zone.map(ZoneId::of).orElse(ZoneOffset.UTC);
        } catch (DateTimeException unknown) {
            arguments.fault("/zone", "must be a time zone such as Europe/Berlin");
            return ZoneOffset.UTC;
        }
    }

    private static Optional<Schedule> schedule(String text, ZoneId zone, ArgumentReader arguments) {
        try {
            return Optional.of(Schedule.parse(text, zone));
        } catch (IllegalArgumentException malformed) {
            arguments.fault("/schedule", "must be a cron expression: " + malformed.getMessage());
            return Optional.empty();
        }
    }

    @Override
    public String kind() {
        return KIND;
    }

    @Override
    public List<Fault> faults(String argumentsJson) {
        return settings(argumentsJson).faults();
    }

    @Override
    public Work create(Instance instance) {
        Settings settings = settings(instance.assignment().argumentsJson());
        return new Ticking(
                instance,
                settings.plan()
                        .orElseThrow(() ->
                                new IllegalArgumentException(settings.faults().toString())),
                settings.action()
                        .orElseThrow(() ->
                                new IllegalArgumentException(settings.faults().toString())));
    }

    private final class Ticking implements PeriodicWork {
        private static final Duration RETRY_PAUSE = Duration.ofMillis(250);

        private final Instance instance;
        private final TickPlan plan;
        private final Action action;
        private final TickRecords ledger;

        // Each side sets its own flag before it reads the other, so no run can begin after quiesce() returned true.
        private volatile boolean quiescing;
        private volatile boolean inRun;

        Ticking(Instance instance, TickPlan plan, Action action) {
            this.instance = instance;
            this.plan = plan;
            this.action = action;
            this.ledger = new TickRecords(instance.effects(), jobs, instance.assignment());
        }

        @Override
        public boolean quiesce() {
            quiescing = true;
            return !inRun;
        }

        private JobStatus status() {
            return jobs.status(instance.assignment().name());
        }

        private Instant now() {
            return Instant.ofEpochMilli(epochMillis.getAsLong());
        }

        @Override
        public void run() {
            Instant began = now();
            if (plan.schedule().isEmpty()) {
                instance.say("the schedule matches no valid date, so the job will never run by itself");
            }
            forget();
            List<Tick> recorded = recover();
            Instant last = TickPlan.resumeAfter(recorded, Instant.ofEpochMilli(status().changedAtMillis()), began);
            int missed = 0;
            while (!instance.isStopping()) {
                if (status().runRequested()) {
                    claimAndRun(claimed(Tick.manualTime(now()), 1), 0);
                }
                if (instance.isStopping()) {
                    break;
                }
                switch (plan.next(last, now())) {
                    case Step.Run(Instant tick) -> {
                        if (claimAndRun(claimed(tick, 1).afterMissed(missed), 0)) {
                            last = tick;
                            missed = 0;
                        }
                    }
                    case Step.Miss(int count, Instant upTo) -> {
                        instance.say("runs skipped because their scheduled time has passed: " + count);
                        last = upTo;
                        missed += count;
                    }
                    case Step.ClockWentBack(Duration by) -> {
                        instance.say("the last run was " + by.toSeconds()
                                + " s ahead of this node's clock; future runs follow the current clock");
                        last = TickPlan.last(ticks(records()), now());
                    }
                    case Step.Wait(Duration time) -> instance.pause(time);
                }
            }
        }

        private Tick claimed(Instant at, int attempt) {
            return Tick.claimed(
                    at,
                    ids.get().toString(),
                    attempt,
                    instance.assignment().token(),
                    instance.assignment().node());
        }

        private static List<Tick> ticks(List<Recorded> recorded) {
            return recorded.stream().map(Recorded::tick).toList();
        }

        /** Ends what earlier lives left without an end. @return the ticks that were recorded */
        private List<Tick> recover() {
            List<Recorded> recorded = records();
            for (Recorded each : recorded) {
                if (each.tick().state() == Tick.State.CLAIMED && !instance.isStopping()) {
                    recover(each);
                }
            }
            return ticks(recorded);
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
                case Action.Result.Done(String said) ->
                    write(claim.tick().ended(Tick.State.DONE, said), claim.revision());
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
}
