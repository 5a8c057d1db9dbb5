package dev.parley.coordination.process.cron;

import dev.parley.coordination.process.JobLog;
import dev.parley.coordination.process.Kind.Fault;
import dev.parley.coordination.process.Kinds;
import dev.parley.coordination.process.kind.ArgumentReader;
import dev.parley.coordination.process.kind.ProcessFactory;
import java.time.Duration;
import java.time.Instant;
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

    private static final int HISTORY = 100;
    private static final int HISTORY_MAX = 1_000;
    private static final long CATCH_UP_MILLIS = 60_000;
    private static final long DAY_MILLIS = 86_400_000;
    private static final long CALL_TIMEOUT_MILLIS = 60_000;

    private final Actions actions;
    private final JobRunner.Shared shared;

    /**
     * @param epochMillis the wall clock, which says when a tick is due
     * @param nanos the monotonic clock, against which a jump of the wall clock shows
     * @param ids random
     */
    public Cron(Actions actions, JobLog jobs, LongSupplier epochMillis, LongSupplier nanos, Supplier<UUID> ids) {
        this.actions = actions;
        this.shared = new JobRunner.Shared(jobs, epochMillis, ids, new JobTimer(jobs, epochMillis, nanos));
    }

    private record Settings(Optional<TickPlan> plan, Optional<Action> action, List<Fault> faults) {}

    private Settings settings(String json, Instant upgradedAt) {
        ArgumentReader arguments = new ArgumentReader(json);
        Optional<Schedule> schedule = CronTimes.read(arguments).map(times -> times.schedule(upgradedAt));
        boolean retry = arguments.word("unfinished", List.of("skip", "retry")).equals("retry");
        long history = arguments.number("history", HISTORY, 1, HISTORY_MAX);
        long catchUp = arguments.number("catch_up_ms", CATCH_UP_MILLIS, 1_000, DAY_MILLIS);
        Optional<Action> action = actions.read(arguments, timeout(arguments));
        return new Settings(
                schedule.map(times -> new TickPlan(
                        times,
                        Duration.ofMillis(catchUp),
                        retry ? TickPlan.Unfinished.RETRY : TickPlan.Unfinished.SKIP,
                        (int) history)),
                action,
                arguments.faults());
    }

    /** A service that is silent for a minute has probably failed, but a program such as a backup often needs hours. */
    static Duration timeout(ArgumentReader arguments) {
        long usual = arguments.has("command") ? DAY_MILLIS : CALL_TIMEOUT_MILLIS;
        return Duration.ofMillis(arguments.number("timeout_ms", usual, 100, DAY_MILLIS));
    }

    /** Until the upgrade is final, an older node may have run the job up to this moment. */
    private Instant upgradedAt() {
        long now = shared.epochMillis().getAsLong();
        return Instant.ofEpochMilli(
                Math.min(now, shared.jobs().stepsOfOneSinceMillis().orElse(now)));
    }

    @Override
    public String kind() {
        return KIND;
    }

    @Override
    public List<Fault> faults(String argumentsJson) {
        return settings(argumentsJson, Instant.EPOCH).faults();
    }

    @Override
    public Work create(Instance instance) {
        Settings settings = settings(instance.assignment().argumentsJson(), upgradedAt());
        return new JobRunner(
                instance,
                settings.plan()
                        .orElseThrow(() ->
                                new IllegalArgumentException(settings.faults().toString())),
                settings.action()
                        .map(PlatformThreadAction::new)
                        .orElseThrow(() ->
                                new IllegalArgumentException(settings.faults().toString())),
                shared);
    }
}
