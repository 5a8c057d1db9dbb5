package dev.parley.store.replica;

import dev.parley.store.config.ConfigLevel;
import dev.parley.store.replica.Replica.Refusal;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.ClusterState;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;

/**
 * Waits for a format level on behalf of a request that does not pass through the log. A new or upgraded cluster is ready before its leader
 * has raised the level, and such a request must not be told in that moment that an upgrade is unfinished.
 */
public final class LevelWait {
    /** Raising the level makes no revision that could be waited for. */
    private static final Duration POLL = Duration.ofMillis(20);

    private LevelWait() {}

    /**
     * Returns the rest of the timeout once the cluster has the level. An older member causes a refusal at once.
     *
     * @param failure makes the exception that is thrown for a refusal
     */
    public static Duration await(
            Replica replica, int level, Duration timeout, Function<Refusal, RuntimeException> failure) {
        for (Duration left = timeout; ; left = left.minus(POLL)) {
            try (StateView view = replica.view().orElseThrow(() -> failure.apply(Refusal.NOT_READY))) {
                if (ClusterState.formatLevel(view) >= level) {
                    return left;
                }
                if (!replica.status().staleReady()) {
                    throw failure.apply(Refusal.NOT_READY);
                }
                if (!ConfigLevel.isSupportedByAllMembers(view, level)) {
                    throw failure.apply(Refusal.UPGRADE_UNFINISHED);
                }
            }
            if (left.compareTo(POLL) <= 0 || Thread.currentThread().isInterrupted()) {
                throw failure.apply(Refusal.TIMED_OUT);
            }
            LockSupport.parkNanos(POLL.toNanos());
        }
    }
}
