package dev.parley.client;

import dev.parley.client.failover.ClientRequest;
import dev.parley.client.failover.LockWaiter;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * A lock or permits of a semaphore that this program holds, or its term in an election. It is kept alive until it is closed, or until no node
 * could be reached for nine tenths of its time to live. The last tenth lets the program stop its work before a successor can start.
 *
 * <p>A program that was paused can take a lock for its own that somebody else holds already. Therefore write with {@link
 * KeyClient#fencedBy}, or give the {@link #token()} to whatever else you write to.
 */
public final class HeldLock implements AutoCloseable {
    private final Nodes nodes;
    private final LockRequest request;
    private final long token;
    private final String fence;
    private final HeldLease lease;
    private final StopCallbacks stops;
    private final CompletableFuture<Thread> closedBy = new CompletableFuture<>();
    private final CompletableFuture<Boolean> ended = new CompletableFuture<>();

    HeldLock(Nodes nodes, LockRequest request, LockWaiter.Grant grant) {
        this.nodes = nodes;
        this.request = request;
        token = grant.json().path("token").asLong(0);
        fence = grant.fence();
        lease = new HeldLease(nodes, grant.lease());
        stops = new StopCallbacks(nodes, request.name());
        lease.lost().thenRun(() -> {
            stops.begin();
            ended.complete(true);
        });
    }

    /** The name of the lock, semaphore or election. */
    public String name() {
        return request.name();
    }

    /** The fencing token: greater than that of everybody who held it before. */
    public long token() {
        return token;
    }

    /** The value of the header {@code Parley-Fence} for requests that do not come from this client. */
    public String fence() {
        return fence;
    }

    /** Whether it is held for certain. */
    public boolean isHeld() {
        return lease.isHeld();
    }

    /** Completes when it may be lost without {@link #close}. What depends on it must not wait for long. */
    public CompletionStage<Void> lost() {
        return lease.lost();
    }

    /**
     * Registers what stops the work that depends on this lock or term, as in {@code term.onStop(executor::shutdownNow)}.
     *
     * <p>The callbacks run once, last first, on a thread of their own, when the lock is lost or ends in any other way. The client releases the
     * lock only after they have returned, or after one TTL. It logs a callback that throws. A callback that comes too late runs at once.
     */
    public void onStop(AutoCloseable callback) {
        stops.add(Objects.requireNonNull(callback, "the callback is null"));
    }

    /**
     * Runs the {@linkplain #onStop stop callbacks}, and releases the lock. If no node can be reached, that happens after the time to live.
     * A singleton resigns with this call, and campaigns again after a second.
     */
    @Override
    public void close() {
        if (stops.isCalling()) {
            // Whoever has started the callbacks releases the lock after the last one.
            return;
        }
        if (stops.begin()) {
            closedBy.complete(Thread.currentThread());
        }
        stops.finish();
        if (lease.stop()) {
            HeldLease.end(nodes, ClientRequest.write("DELETE", path()));
        }
        ended.complete(true);
    }

    /** Ends the lock without waiting for the callbacks, even if it counts as lost. */
    void revoke() {
        stops.begin();
        lease.revoke();
        ended.complete(true);
    }

    /** Makes the calling thread the owner. */
    void adopt() {
        nodes.owners().add(this);
    }

    String path() {
        return request.kind().path(name()) + "/holders/" + token;
    }

    LockRequest request() {
        return request;
    }

    HeldLease lease() {
        return lease;
    }

    StopCallbacks stops() {
        return stops;
    }

    /** Completes with the thread whose {@link #close} has begun to end the lock. */
    CompletionStage<Thread> closedBy() {
        return closedBy;
    }

    /** Completes when the lock has been released or lost. */
    CompletionStage<Boolean> ended() {
        return ended;
    }
}
