package dev.parley.store.replica;

import dev.parley.store.config.ConfigLevel;
import dev.parley.store.replica.Replica.Refusal;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.ClusterState;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/**
 * Waits for a format level on behalf of a request that does not pass through the log. A new or upgraded cluster is ready before its leader
 * has raised the level, and such a request must not be told in that moment that an upgrade is unfinished.
 */
public final class LevelWait {
    /** Raising the level makes no revision that could be waited for. */
    private static final Duration POLL = Duration.ofMillis(20);

    private LevelWait() {}

    /** Returns nothing once the cluster has the level, or else the refusal. An older member causes a refusal at once. */
    public static Optional<Refusal> await(Replica replica, int level, Duration timeout) {
        for (long pollsLeft = timeout.dividedBy(POLL); ; pollsLeft--) {
            Optional<StateView> newest = replica.view();
            if (newest.isEmpty()) {
                return Optional.of(Refusal.NOT_READY);
            }
            try (StateView view = newest.get()) {
                if (ClusterState.formatLevel(view) >= level) {
                    return Optional.empty();
                }
                if (!replica.status().staleReady()) {
                    return Optional.of(Refusal.NOT_READY);
                }
                if (!ConfigLevel.isSupportedByAllMembers(view, level)) {
                    return Optional.of(Refusal.UPGRADE_UNFINISHED);
                }
            }
            if (pollsLeft <= 0 || Thread.currentThread().isInterrupted()) {
                return Optional.of(Refusal.TIMED_OUT);
            }
            LockSupport.parkNanos(POLL.toNanos());
        }
    }
}
