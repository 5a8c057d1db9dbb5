package dev.parley.http.cli.lock;

import dev.parley.client.failover.LockWaiter;
import dev.parley.http.cli.lease.LeaseKeeper;
import dev.parley.http.cli.shared.terminal.Terminal;
import dev.parley.http.message.FenceText;
import dev.parley.store.command.Submission.Fence;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import tools.jackson.databind.JsonNode;

/** A lock, a permit or a leadership that a command holds. A thread of its own renews the grant until it is closed or lost. */
public final class HeldGrant implements AutoCloseable {
    private final LockWaiter.Grant grant;
    private final LeaseKeeper keeper;

    HeldGrant(Terminal terminal, LockWaiter.Grant grant, Duration ttl) {
        this.grant = grant;
        this.keeper = new LeaseKeeper(terminal, grant.lease(), ttl);
        grant.lease().start(keeper.renewalInterval(), ttl.dividedBy(4));
    }

    JsonNode json() {
        return grant.json();
    }

    Fence fence() {
        return FenceText.parse(grant.fence());
    }

    /** Completes when the grant has ended, or when renewals have failed until only a quarter of the TTL is left. */
    public CompletableFuture<Void> lost() {
        return grant.lease().lost();
    }

    /** The time until a successor can start. */
    public Duration timeLeft() {
        return grant.lease().timeLeft();
    }

    /** Releases the grant within a few seconds, or leaves it to expire. Any thread may call this, also repeatedly. */
    @Override
    public void close() {
        keeper.revoke();
    }
}
