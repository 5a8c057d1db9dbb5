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

    private OptionalLong dueNanos = OptionalLong.empty();

    boolean isDue(long nowNanos) {
        return dueNanos.isEmpty() || nowNanos - dueNanos.getAsLong() >= 0;
    }

    void began(long nowNanos) {
        dueNanos = OptionalLong.of(nowNanos + INTERVAL.toNanos());
    }

    void roomDeleted(long nowNanos, long historyBytes) {
        long seconds =
                Math.clamp(historyBytes / BYTES_PER_SECOND_OF_DELAY, DELAY_MIN.toSeconds(), DELAY_MAX.toSeconds());
        dueWithin(Duration.ofSeconds(seconds), nowNanos);
    }

    void failed(long nowNanos) {
        dueWithin(DELAY_MAX, nowNanos);
    }

    private void dueWithin(Duration delay, long nowNanos) {
        if (!isDue(nowNanos + delay.toNanos())) {
            dueNanos = OptionalLong.of(nowNanos + delay.toNanos());
        }
    }
}
