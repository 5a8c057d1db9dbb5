package dev.parley.store.chat;

import java.time.Duration;
import java.util.OptionalLong;

/**
 * When removed messages are purged from the files. A purge rewrites the whole history, and an old room drops messages all the time, so
 * those wait for a daily purge. The deletion of a room waits only in proportion to the size of the history. The first purge is due at the
 * start, so restarts postpone nothing, and the calendar plays no part. Pure; not thread-safe.
 */
final class PurgeSchedule {
    private static final Duration INTERVAL = Duration.ofDays(1);
    private static final Duration DELAY_MIN = Duration.ofSeconds(10);
    private static final Duration DELAY_MAX = Duration.ofHours(1);
    private static final long BYTES_PER_SECOND_OF_DELAY = 200_000;
    private static final Duration FIRST_RETRY_DELAY = Duration.ofMinutes(1);

    /** Several attempts fit into this time, so that a passing failure alerts nobody. */
    private static final Duration OVERDUE_AFTER = Duration.ofHours(1);

    private OptionalLong dueNanos = OptionalLong.empty();
    private OptionalLong unfinishedSinceNanos = OptionalLong.empty();

    boolean isDue(long nowNanos) {
        return dueNanos.isEmpty() || nowNanos - dueNanos.getAsLong() >= 0;
    }

    void began(long nowNanos) {
        dueNanos = OptionalLong.of(nowNanos + INTERVAL.toNanos());
        unfinishedSinceNanos = OptionalLong.of(unfinishedSinceNanos.orElse(nowNanos));
    }

    void finished() {
        unfinishedSinceNanos = OptionalLong.empty();
    }

    boolean isOverdue(long nowNanos) {
        return unfinishedNanos(nowNanos) >= OVERDUE_AFTER.toNanos();
    }

    private long unfinishedNanos(long nowNanos) {
        return nowNanos - unfinishedSinceNanos.orElse(nowNanos);
    }

    /** The cause of earlier failures is gone. */
    void repaired(long nowNanos) {
        dueWithin(Duration.ZERO, nowNanos);
    }

    void roomDeleted(long nowNanos, long historyBytes) {
        long seconds =
                Math.clamp(historyBytes / BYTES_PER_SECOND_OF_DELAY, DELAY_MIN.toSeconds(), DELAY_MAX.toSeconds());
        dueWithin(Duration.ofSeconds(seconds), nowNanos);
    }

    /** The delays double, because each attempt may rewrite most of the history. */
    void failed(long nowNanos) {
        long delay = Math.clamp(unfinishedNanos(nowNanos), FIRST_RETRY_DELAY.toNanos(), DELAY_MAX.toNanos());
        dueWithin(Duration.ofNanos(delay), nowNanos);
    }

    private void dueWithin(Duration delay, long nowNanos) {
        if (!isDue(nowNanos + delay.toNanos())) {
            dueNanos = OptionalLong.of(nowNanos + delay.toNanos());
        }
    }
}
