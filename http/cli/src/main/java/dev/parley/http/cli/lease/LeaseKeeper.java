package dev.parley.http.cli.lease;

import dev.parley.client.failover.LeaseRenewer;
import dev.parley.client.failover.RequestFailure;
import dev.parley.http.cli.shared.client.FailureMessages;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.Terminal;
import dev.parley.http.message.Percent;
import dev.parley.http.node.config.Units;
import java.time.Duration;

/** Runs a {@link LeaseRenewer} on behalf of a command, and reports its failures to the user. */
public final class LeaseKeeper {
    private static final Duration REVOKE_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration REVOKE_TIMEOUT_AFTER_LOSS = Duration.ofMillis(500);

    private final Terminal terminal;
    private final LeaseRenewer renewer;
    private final Duration ttl;

    public LeaseKeeper(Terminal terminal, LeaseRenewer renewer, Duration ttl) {
        this.terminal = terminal;
        this.renewer = renewer;
        this.ttl = ttl;
    }

    static String path(String id) {
        return "/v1/leases/" + Percent.encodeName(id);
    }

    /** Parses the value of a flag such as {@code --ttl} or {@code --wait}. */
    public static Duration duration(String flag, String text) {
        return Units.duration(text)
                .orElseThrow(() -> new CommandFailure(
                        ExitCode.USAGE, flag + " must be a whole number with a unit, such as 30s, but was " + text));
    }

    /** The time between two renewals. Several in a row can fail before the lease is in danger. */
    public Duration renewalInterval() {
        return ttl.dividedBy(6);
    }

    /**
     * Renews the lease until the thread is interrupted. Leases survive an outage of the cluster, so an outage is only reported.
     *
     * @throws CommandFailure if the lease has ended, or the user may no longer renew it
     */
    public void keepAlive() {
        terminal.requireWritten();
        try {
            renewer.keepThroughOutages(renewalInterval(), outage -> terminal.err()
                    .println("parley: still trying to renew the lease " + renewer.id() + ": "
                            + FailureMessages.causes(outage)));
        } catch (RequestFailure refusal) {
            CommandFailure failure = FailureMessages.of(refusal);
            throw LeaseRenewer.hasEnded(refusal)
                    ? failure.withMessage("the lease " + renewer.id() + " has expired or was revoked")
                    : failure;
        }
    }

    /** Revokes the lease, once. A failure is only reported, because the lease expires anyway. */
    public synchronized void revoke() {
        if (!renewer.isStopped()) {
            renewer.revoke(renewer.lost().isDone() ? REVOKE_TIMEOUT_AFTER_LOSS : REVOKE_TIMEOUT)
                    .ifPresent(failure -> terminal.err()
                            .println("parley: the lease " + renewer.id()
                                    + " could not be revoked, and may last for another " + ttl.toSeconds() + " s: "
                                    + FailureMessages.causes(failure)));
        }
    }
}
