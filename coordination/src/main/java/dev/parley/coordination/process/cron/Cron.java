package dev.parley.coordination.process.cron;

import dev.parley.coordination.process.JobLog;
import dev.parley.coordination.process.Kind.Fault;
import dev.parley.coordination.process.Kinds;
import dev.parley.coordination.process.kind.ArgumentReader;
import dev.parley.coordination.process.kind.ProcessFactory;
import java.time.DateTimeException;
import java.time.Duration;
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
