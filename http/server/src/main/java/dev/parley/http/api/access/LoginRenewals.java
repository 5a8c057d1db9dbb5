package dev.parley.http.api.access;

import dev.parley.store.command.RenewLogin;
import dev.parley.store.command.Submission;
import dev.parley.store.merkle.Sha256;
import dev.parley.store.replica.Replica;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.Logins;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/**
 * Keeps a {@link LoginToken} valid while it is in use, as etcd does. Some clients, such as Patroni 3.0, rely on that.
 *
 * <p>A token lasts twice as long as a client may stay idle, and a use in the second half renews it through the log. It therefore survives
 * the node that its client has been talking to, at the cost of one write in five minutes. No request waits for that write. If it fails, the
 * next use tries again. Thread-safe.
 */
final class LoginRenewals {
    /** The default of etcd's {@code --auth-token-ttl}. */
    private static final Duration IDLE_ALLOWED = Duration.ofMinutes(5);

    private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(30);

    private final Replica replica;
    private final LongSupplier epochMillis;
    private final Set<Long> renewing = ConcurrentHashMap.newKeySet();

    LoginRenewals(Replica replica, LongSupplier epochMillis) {
        this.replica = replica;
        this.epochMillis = epochMillis;
    }

    /** When a token expires that is issued or renewed now. */
    long nextExpiry() {
        return epochMillis.getAsLong() + 2 * IDLE_ALLOWED.toMillis();
    }

    boolean isDue(long expiresAtMillis) {
        return expiresAtMillis - epochMillis.getAsLong() <= IDLE_ALLOWED.toMillis();
    }

    /**
     * Notes the use of a token with a valid signature.
     *
     * @param firstExpiry the expiry in the token's text
     * @return when the token expires according to the renewals that this node has applied; may be in the past
     */
    long use(String token, long firstExpiry) {
        Optional<StateView> newest = replica.view();
        if (newest.isEmpty()) {
            return firstExpiry;
        }
        try (StateView view = newest.get()) {
            long id = ByteBuffer.wrap(Sha256.begin().digest(token.getBytes(StandardCharsets.UTF_8)))
                    .getLong();
            long expiry = Math.max(firstExpiry, Logins.expiresAtMillis(view, id));
            if (expiry > epochMillis.getAsLong() && isDue(expiry)) {
                renew(new RenewLogin(id, nextExpiry()));
            }
            return expiry;
        }
    }

    private void renew(RenewLogin renewal) {
        if (renewing.add(renewal.id())) {
            replica.submit(Submission.of(renewal), WRITE_TIMEOUT, result -> renewing.remove(renewal.id()));
        }
    }
}
