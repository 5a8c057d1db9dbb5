package dev.parley.coordination.process;

import dev.parley.coordination.json.JsonLimits;
import dev.parley.store.command.Submission;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.LockName;
import dev.parley.store.data.MapView;
import dev.parley.store.data.Texts;
import dev.parley.store.view.ClusterClock;
import dev.parley.store.view.Locks;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;

/**
 * A job that a client library schedules, judged by its record in the key {@code once-per/<name>}. Only libraries write that key, and
 * docs/guides/libraries.md defines its format. The API, the metrics and {@code parley doctor} all follow this verdict.
 *
 * <p>The verdict takes the time from the leader's last tick, which is part of the state. A node that lags, or whose own clock is wrong,
 * therefore finds no job overdue that was on time.
 *
 * @param hasRun false while a job with a calendar waits for its first run
 * @param instance the client that claimed the last run, or that scheduled the first one
 * @param start when the last run was due, or when the first one was scheduled
 * @param next when the following run is due; libraries of version 1.2 do not record it
 */
public record LibraryJob(
        String name, Health health, boolean hasRun, String instance, Instant start, Optional<Instant> next) {
    public static final String PREFIX = "once-per/";
    public static final KeyRange KEYS = KeyRange.prefix(Bytes.utf8(PREFIX));

    private static final ObjectMapper JSON = new JsonMapper(JsonLimits.factory().build());
    private static final int RECORD_BYTES_MAX = 4_096;
    private static final int INSTANCE_CHARS_MAX = 128;
    private static final Instant TIME_MAX = Instant.parse("9999-12-31T23:59:59Z");

    /** How far clocks may differ, and how late a run may be claimed. The libraries allow the same. */
    private static final Duration TOLERANCE = Duration.ofMinutes(1);

    /** Whether the job needs attention, and why. */
    public enum Health {
        OK,
        FAILED,
        HANGING,
        OVERDUE,
        FUTURE;

        public String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** The name of the job that a key in {@link #KEYS} would belong to. Empty if no job can have that key. */
    public static Optional<String> nameOf(Key key) {
        return Optional.of(key.toString().substring(PREFIX.length()))
                .filter(name -> key.isText() && LockName.isValid(name));
    }

    /** Empty if the value is not the record of a job. */
    public static Optional<LibraryJob> of(MapView view, String name, Bytes value) {
        JsonNode record = parse(value);
        return time(record.path("start")).map(start -> {
            Optional<Instant> next = time(record.path("next"));
            String instance =
                    Texts.beginning(Texts.wellFormed(record.path("instance").asString("")), INSTANCE_CHARS_MAX);
            boolean hasRun = !record.path("state").asString("").equals("scheduled");
            return new LibraryJob(name, judge(view, name, record, start, next), hasRun, instance, start, next);
        });
    }

    private static Health judge(MapView view, String name, JsonNode record, Instant start, Optional<Instant> next) {
        Instant now = Instant.ofEpochMilli(ClusterClock.lastTickMillis(view));
        if (now.isAfter(Instant.EPOCH) && start.isAfter(now.plus(TOLERANCE))) {
            return Health.FUTURE;
        }
        String state = record.path("state").asString("");
        boolean isClaimed = state.equals("running");
        boolean isRunning = isClaimed
                && Locks.isHeld(
                        view,
                        new Submission.Fence(
                                "election", name, record.path("term").asLong(0)));
        if (next.filter(due -> now.isAfter(due.plus(TOLERANCE))).isPresent()) {
            return isRunning ? Health.HANGING : Health.OVERDUE;
        }
        // Only a good run ends a failure, so the result of the previous run stands while the next one is in progress.
        boolean hasFailed =
                isRunning ? record.path("previous").asString("").equals("failed") : isClaimed || state.equals("failed");
        return hasFailed ? Health.FAILED : Health.OK;
    }

    public Optional<String> warning() {
        return switch (health) {
            case OK -> Optional.empty();
            case FAILED -> Optional.of("the last run that ended has failed, or lost its instance");
            case HANGING ->
                Optional.of("the run due at " + start + " has not ended, and holds up the run due at "
                        + next.orElseThrow());
            case OVERDUE -> Optional.of("no instance has started the run due at " + next.orElseThrow());
            case FUTURE ->
                Optional.of("the job is suspended, because " + (hasRun ? "its last run lies" : "it was scheduled")
                        + " in the future, at " + start);
        };
    }

    private static JsonNode parse(Bytes value) {
        try {
            return value.size() > RECORD_BYTES_MAX ? JSON.missingNode() : JSON.readTree(value.unsafeArray());
        } catch (JacksonException foreign) {
            return JSON.missingNode();
        }
    }

    private static Optional<Instant> time(JsonNode seconds) {
        return seconds.isIntegralNumber() && seconds.canConvertToLong() && seconds.asLong(0) >= 0
                ? Optional.of(Instant.ofEpochSecond(Math.min(seconds.asLong(0), TIME_MAX.getEpochSecond())))
                : Optional.empty();
    }
}
