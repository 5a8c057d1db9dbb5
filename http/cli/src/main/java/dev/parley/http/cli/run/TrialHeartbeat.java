package dev.parley.http.cli.run;

import java.time.Duration;
import java.util.Optional;

/**
 * Decides what to report about one roll-out, and when. The caller passes in the time, in nanoseconds.
 *
 * <p>A {@code healthy} report is never repeated from memory: each one directly follows a probe that passed. When probes fail or hang, the
 * heartbeat falls back to {@code trying}, which keeps the stage from ending.
 */
final class TrialHeartbeat {
    /** How long a report that is due waits for the next probe of a healthy program. */
    private static final Duration PROBE_GRACE = RunStateMachine.PROBE_INTERVAL.plusSeconds(1);

    enum Beat {
        TRYING,
        HEALTHY,
        REJECTED,
        LEFT;

        boolean isFinal() {
            return this == REJECTED || this == LEFT;
        }
    }

    private Beat beat = Beat.TRYING;
    private boolean isUnsent = true;
    private String reason = "";
    private long beatAt;

    /** Zero until a node has responded, so that the first report is retried at once. */
    private Duration interval = Duration.ZERO;

    TrialHeartbeat(long now) {
        beatAt = now;
    }

    void probePassed(long now) {
        if (beat == Beat.TRYING || (beat == Beat.HEALTHY && now - beatAt >= interval.toNanos())) {
            beat = Beat.HEALTHY;
            beatAt = now;
            isUnsent = true;
        }
    }

    void reject(String reason) {
        beat = Beat.REJECTED;
        this.reason = reason;
    }

    /** A rejection takes precedence, because {@code run} often exits just after it has rejected a value. */
    void leave() {
        if (beat != Beat.REJECTED) {
            beat = Beat.LEFT;
        }
    }

    /** A final report is due until it has been delivered. */
    long nanosUntilDue(long now) {
        if (isUnsent || beat.isFinal()) {
            return 0;
        }
        Duration delay = beat == Beat.HEALTHY ? interval.plus(PROBE_GRACE) : interval;
        return beatAt + delay.toNanos() - now;
    }

    /** Returns the report that is due, and schedules the next one. */
    Beat take(long now) {
        boolean isFresh = isUnsent && now - beatAt < PROBE_GRACE.toNanos();
        if (!isFresh && !beat.isFinal()) {
            beat = Beat.TRYING;
            beatAt = now;
        }
        isUnsent = false;
        return beat;
    }

    /** @param interval how often the cluster wants a report */
    void delivered(Duration interval) {
        this.interval = interval;
    }

    boolean isAnnounced() {
        return interval.isPositive();
    }

    Optional<String> rejection() {
        return beat == Beat.REJECTED ? Optional.of(reason) : Optional.empty();
    }
}
