package dev.parley.http.api.access;

import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Limits how many authorization codes a node redeems. Anybody can make up a code, and only a request to the issuer shows that the code is
 * wrong. Unlike {@link FailedLogins}, this class makes no caller wait for another, because an issuer may hang. Thread-safe.
 */
public final class SignInLimit {
    static final int PER_ADDRESS_AND_SECOND = 10;
    static final int PER_SECOND = 30;
    static final int RUNNING_MAX = 32;

    private final LongSupplier nanos;

    // Guarded by this.
    private final List<String> networksThisSecond = new ArrayList<>();
    private long second;
    private int running;

    public SignInLimit(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** @throws Problem instead of running the sign-in, if a limit has been reached */
    public <T> T run(String address, Supplier<T> signIn) {
        enter(FailedLogins.network(address));
        try {
            return signIn.get();
        } finally {
            leave();
        }
    }

    private synchronized void enter(String network) {
        long now = TimeUnit.NANOSECONDS.toSeconds(nanos.getAsLong());
        if (now != second) {
            second = now;
            networksThisSecond.clear();
        }
        if (running >= RUNNING_MAX
                || networksThisSecond.size() >= PER_SECOND
                || Collections.frequency(networksThisSecond, network) >= PER_ADDRESS_AND_SECOND) {
            throw Problem.of(
                            ProblemType.TOO_MANY_LOGINS,
                            "This node is handling too many sign-ins; try again in a second.")
                    .withHeader("Retry-After", "1");
        }
        networksThisSecond.add(network);
        running++;
    }

    private synchronized void leave() {
        running--;
    }
}
