package dev.parley.http.cli.shared.client;

import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.store.turns.Mutex;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a short-lived token fresh. In the second half of its lifetime, a token is renewed in the background, so that a slow issuer does not
 * delay the renewal of a lease. A caller waits for the issuer only if the token is about to expire. Thread-safe.
 */
final class TokenRenewal {
    private static final long RETRY_MILLIS = 5_000;

    private final Mutex lock = new Mutex();
    private final Supplier<JobToken> issuer;
    private final LongSupplier epochMillis;
    private final Executor background;

    private @Nullable JobToken token;
    private long renewAtMillis;
    private long usableUntilMillis;
    private boolean isRenewing;

    TokenRenewal(Supplier<JobToken> issuer, LongSupplier epochMillis, Executor background) {
        this.issuer = issuer;
        this.epochMillis = epochMillis;
        this.background = background;
    }

    /** @param issuedMillis by this machine's clock, which may differ from the issuer's */
    JobToken use(JobToken next, long issuedMillis) {
        return lock.get(() -> {
            token = next;
            renewAtMillis = issuedMillis + next.lifetimeMillis() / 2;
            usableUntilMillis = issuedMillis + next.lifetimeMillis() / 5 * 4;
            return next;
        });
    }

    /** @throws CommandFailure if there is no usable token and the issuer gives none */
    JobToken current() {
        return lock.get(() -> {
            long now = epochMillis.getAsLong();
            JobToken usable = token;
            if (usable == null || now >= usableUntilMillis) {
                return use(issuer.get(), now);
            }
            if (now >= renewAtMillis && !isRenewing) {
                isRenewing = true;
                renewAtMillis = now + RETRY_MILLIS;
                background.execute(() -> renew(now));
            }
            return usable;
        });
    }

    private void renew(long beganMillis) {
        try {
            use(issuer.get(), beganMillis);
        } catch (CommandFailure failure) {
            // The token still works. If the issuer keeps failing, the caller that has to wait for it reports why.
        } finally {
            lock.run(() -> isRenewing = false);
        }
    }
}
