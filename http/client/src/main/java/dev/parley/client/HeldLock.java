package dev.parley.client;

import dev.parley.client.failover.ClientRequest;
import dev.parley.client.failover.LeaseRenewer;
import dev.parley.client.failover.LockWaiter;
import dev.parley.client.failover.RequestFailure;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import tools.jackson.databind.node.ObjectNode;

/**
 * A lock that this program holds, or an election that it leads. It is kept alive until it is closed, or until no node could be reached for
 * nine tenths of its time to live. The last tenth lets the program stop its work before a successor can start.
 *
 * <p>A program that was paused can take a lock for its own that somebody else holds already. Therefore write with {@link
 * KeyClient#fencedBy}, or give the {@link #token()} to whatever else you write to.
 */
public final class HeldLock implements AutoCloseable {
    private final Nodes nodes;
    private final Kind kind;
    private final String name;
    private final long token;
    private final HeldLease lease;

    /** What the API calls it in a path and in a fence. */
    enum Kind {
        LOCK("lock", "owner", ""),
        ELECTION("election", "candidate", "election/");

        final String noun;
        final String path;
        final String owner;
        final String fence;

        Kind(String noun, String owner, String fence) {
            this.noun = noun;
            this.path = "/v1/" + noun + "s/";
            this.owner = owner;
            this.fence = fence;
        }
    }

    private HeldLock(Nodes nodes, Kind kind, String name, long token, HeldLease lease) {
        this.nodes = nodes;
        this.kind = kind;
        this.name = name;
        this.token = token;
        this.lease = lease;
    }

    static Optional<HeldLock> lock(Nodes nodes, String name, Duration wait) {
        return acquire(nodes, Kind.LOCK, name, NodeReply.JSON.createObjectNode(), wait);
    }

    static Optional<HeldLock> lead(Nodes nodes, String election, String value, Duration wait) {
        return acquire(
                nodes,
                Kind.ELECTION,
                election,
                NodeReply.JSON.createObjectNode().put("value", value),
                wait);
    }

    private static Optional<HeldLock> acquire(Nodes nodes, Kind kind, String name, ObjectNode body, Duration wait) {
        Duration ttl = nodes.settings().lockTtl();
        body.put(kind.owner, nodes.settings().name());
        var waiter = new LockWaiter(nodes.failover(), kind.noun, name, body, ttl, nodes.timeouts());
        try {
            nodes.resources().add(waiter, waiter::withdraw);
            LockWaiter.Grant grant = waiter.hold(wait);
            grant.lease().start(ttl.dividedBy(4), ttl.dividedBy(10));
            return Optional.of(new HeldLock(
                    nodes, kind, name, grant.json().path("token").asLong(0), new HeldLease(nodes, grant.lease())));
        } catch (RequestFailure failure) {
            if (failure.is("lock-held") || LeaseRenewer.hasEnded(failure)) {
                return Optional.empty();
            }
            throw ParleyException.of(failure);
        } finally {
            nodes.resources().remove(waiter);
        }
    }

    HeldLease lease() {
        return lease;
    }

    /** The name of the lock or election. */
    public String name() {
        return name;
    }

    /** The fencing token: greater than that of everybody who held it before. */
    public long token() {
        return token;
    }

    /** The value of the header {@code Parley-Fence} for requests that do not come from this client. */
    public String fence() {
        return kind.fence + name + ":" + token;
    }

    /** Whether it is held for certain. */
    public boolean isHeld() {
        return lease.isHeld();
    }

    /** Completes when it may be lost without {@link #close}. What depends on it must not wait for long. */
    public CompletionStage<Void> lost() {
        return lease.lost();
    }

    /** Releases the lock. If no node can be reached, that happens after the time to live. */
    @Override
    public void close() {
        if (lease.stop()) {
            HeldLease.end(
                    nodes, ClientRequest.write("DELETE", kind.path + ClientRequest.encode(name) + "/holders/" + token));
        }
    }
}
