package dev.parley.store.table;

import dev.parley.store.storage.DamagedTables;
import dev.parley.store.storage.StoreFailure;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Remembers why merges have failed. A merge only saves space and searches, and a failed one leaves its tables in place, so the store goes
 * on. Confined to the owner thread, except for {@link #damage}.
 */
final class MergeFailures {
    private static final Logger LOG = LoggerFactory.getLogger(MergeFailures.class);

    static final Duration RETRY_DELAY = Duration.ofMinutes(1);

    private volatile Optional<String> damage = Optional.empty();
    private boolean hasNewFailure;
    private OptionalLong retryAtNanos = OptionalLong.empty();

    void add(StoreFailure failure) {
        if (!(failure instanceof DamagedTables)) {
            hasNewFailure = true;
            LOG.atWarn().setCause(failure).log("could not merge tables; retrying in a minute");
        } else if (damage.isEmpty()) {
            damage = Optional.of(String.valueOf(failure.getMessage()));
        }
    }

    /** Whether the last failure is too recent for another attempt. */
    boolean isPaused(long nowNanos) {
        if (hasNewFailure) {
            hasNewFailure = false;
            retryAtNanos = OptionalLong.of(nowNanos + RETRY_DELAY.toNanos());
        }
        return retryAtNanos.isPresent() && nowNanos - retryAtNanos.getAsLong() < 0;
    }

    /** The first damage that was found. */
    Optional<String> damage() {
        return damage;
    }

    void forgetDamage() {
        damage = Optional.empty();
    }
}
