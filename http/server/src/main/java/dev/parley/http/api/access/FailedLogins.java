package dev.parley.http.api.access;

import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Throttles password guesses. What an address shows is looked at in turn, and after ten failures not at all before a second has passed since the
 * last one. So an address keeps at most one of the few places where passwords are checked, and others notice nothing. Any thread.
 */
final class FailedLogins {
    static final int IN_A_ROW_MAX = 10;

    /** The address that was not seen for the longest time is forgotten first. */
    static final int ADDRESSES_MAX = 10_000;

    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    /** What one address did. Guarded by its lock. */
    private static final class Failures {
        private final ReentrantLock turn = new ReentrantLock(true);
        private long lastNanos;
        private int count;
    }

    private final LongSupplier nanos;

    private final Map<String, Failures> byAddress = new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Failures> eldest) {
            return size() > ADDRESSES_MAX;
        }
    };

    FailedLogins(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /**
     * Looks at what an address shows.
     *
     * @param proof empty when it proves nothing
     * @throws Problem when the address has failed too often
     */
    <T> Optional<T> check(String address, Supplier<Optional<T>> proof) {
        Failures failures = of(network(address));
        failures.turn.lock();
        try {
            if (nanos.getAsLong() - failures.lastNanos >= SECOND) {
                failures.count = 0;
            }
            if (failures.count >= IN_A_ROW_MAX) {
                throw Problem.of(
                                ProblemType.TOO_MANY_LOGINS,
                                "Too many wrong passwords came from this address; try again in a second.")
                        .withHeader("Retry-After", "1");
            }
            Optional<T> found = proof.get();
            if (found.isEmpty()) {
                failures.count++;
                failures.lastNanos = nanos.getAsLong();
            }
            return found;
        } finally {
            failures.turn.unlock();
        }
    }

    private Failures of(String network) {
        synchronized (byAddress) {
            return byAddress.computeIfAbsent(network, unseen -> new Failures());
        }
    }

    /** Whoever has one address of IPv6 has all that share its first half. */
    static String network(String address) {
        String[] groups = address.split(":");
        return groups.length == 8 ? String.join(":", Arrays.copyOf(groups, 4)) : address;
    }

    int count() {
        synchronized (byAddress) {
            return byAddress.size();
        }
    }
}
