package dev.parley.http.cli.lease;

import dev.parley.http.cli.client.Endpoint;
import dev.parley.http.cli.console.CommandFailure;
import dev.parley.http.cli.console.ExitCode;
import dev.parley.http.cli.console.Terminal;
import dev.parley.http.node.config.Units;
import java.time.Duration;
import java.util.Map;

/** Keeps a lease alive on behalf of a command. */
public final class LeaseKeeper {
    private static final Duration RENEWAL_TIMEOUT_MIN = Duration.ofSeconds(1);

    private final Endpoint endpoint;
    private final Terminal terminal;
    private final String id;
    private final Duration ttl;

    /** A reading of System.nanoTime() at which a quarter of the TTL is left, for the holder to stop its work in. */
    private long safeUntil = System.nanoTime();

    public LeaseKeeper(Endpoint endpoint, Terminal terminal, String id, Duration ttl) {
        this.endpoint = endpoint;
        this.terminal = terminal;
        this.id = id;
        this.ttl = ttl;
    }

    static String path(String id) {
        return "/v1/leases/" + Endpoint.encodeName(id);
    }

    /** Parses the value of a flag such as {@code --ttl} or {@code --wait}. */
    public static Duration duration(String flag, String text) {
        return Units.duration(text)
                .orElseThrow(() -> new CommandFailure(
                        ExitCode.USAGE, flag + " must be a whole number and a unit, such as 30s, was " + text));
    }

    /** The time between two renewals. Several in a row can fail before the lease is in danger. */
    public Duration renewalInterval() {
        return ttl.dividedBy(6);
    }

    /**
     * Tries to renew the lease of a lock or of a leadership.
     *
     * @param fence the grant, as in the header Parley-Fence
     * @return false if the grant has ended, or may end before the holder could react
     */
    public boolean renewGrant(String fence) {
        long sent = System.nanoTime();
        try {
            renew(Map.of("Parley-Fence", fence));
            safeUntil = sent + ttl.toNanos() * 3 / 4;
        } catch (CommandFailure failure) {
            if (failure.status() == 404 || failure.status() == 409) {
                safeUntil = sent;
            }
        }
        return System.nanoTime() - safeUntil < 0;
    }

    /**
     * Renews the lease until the thread is interrupted. Leases survive an outage of the cluster, so an outage is only reported.
     *
     * @throws CommandFailure if the lease has ended, or the user may no longer renew it
     */
    public void keepAlive() {
        boolean wasRenewed = true;
        while (awaitNextRenewal()) {
            try {
                renew(Map.of());
                wasRenewed = true;
            } catch (CommandFailure failure) {
                if (failure.exitCode() != ExitCode.UNAVAILABLE && failure.status() != 429) {
                    throw failure.status() == 404
                            ? failure.withMessage("the lease " + id + " has expired or was revoked")
                            : failure;
                }
                if (wasRenewed) {
                    terminal.err()
                            .println("parley: still trying to renew the lease " + id + ": " + failure.getMessage());
                }
                wasRenewed = false;
            }
        }
    }

    /** Returns false if the thread was interrupted. */
    public boolean awaitNextRenewal() {
        try {
            Thread.sleep(renewalInterval());
            return true;
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private void renew(Map<String, String> headers) {
        Duration share = ttl.dividedBy(8);
        Duration timeout = share.compareTo(RENEWAL_TIMEOUT_MIN) < 0 ? RENEWAL_TIMEOUT_MIN : share;
        endpoint.ask(terminal, "POST", path(id) + ":keepalive", new byte[0], headers, timeout);
    }

    /** Runs {@code work}, and revokes the lease when the work ends or a signal stops this process. */
    public void revokeAfter(Runnable work) {
        var onSignal = new Thread(this::revoke, "revoke");
        Runtime.getRuntime().addShutdownHook(onSignal);
        try {
            work.run();
        } finally {
            revoke();
            try {
                Runtime.getRuntime().removeShutdownHook(onSignal);
            } catch (IllegalStateException shuttingDown) {
                // The hook is running already, and revoking twice is harmless.
            }
        }
    }

    /** Revokes the lease. A failure is only reported, because the lease expires anyway. */
    public void revoke() {
        try {
            endpoint.ask(terminal, "DELETE", path(id), new byte[0], Map.of());
        } catch (CommandFailure failure) {
            if (failure.status() != 404) {
                terminal.err()
                        .println("parley: the lease " + id + " may last for another " + ttl.toSeconds() + " s: "
                                + failure.getMessage());
            }
        }
    }
}
