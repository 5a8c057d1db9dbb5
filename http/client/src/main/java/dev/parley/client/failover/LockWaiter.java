package dev.parley.client.failover;

import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Waits for a lock, a semaphore's permit or a leadership, and keeps its place in the queue when nodes or connections fail.
 *
 * <p>The place belongs to a lease. With {@code Prefer: respond-async}, a node responds to a queued request with 202 and that lease. From
 * then on the waiter renews the lease and asks again in rounds of a few seconds, which any node can serve and no proxy finds too long.
 */
public final class LockWaiter {
    /** The longest wait that a node accepts in one request. */
    private static final Duration WAIT_MAX = Duration.ofMinutes(5);

    private static final long ROUND_SECONDS_MAX = 10;
    private static final Duration WITHDRAWAL_TIMEOUT = Duration.ofSeconds(3);
    private static final int QUEUED = 202;

    /** A grant whose lease has just been renewed. @param fence the value for the header {@code Parley-Fence} */
    public record Grant(JsonNode json, String fence, LeaseRenewer lease) {}

    private final Failover failover;
    private final String path;
    private final String fencePrefix;
    private final ObjectNode claim;
    private final Duration ttl;
    private final RequestTimeouts timeouts;

    /** The request that enters the queue. It is repeated unchanged until a node has answered it. */
    private @Nullable ClientRequest entry;

    /** When {@link #entry} was created, and so before any grant that it gets. */
    private long enteredNanos;

    private String ownFence = "";
    private boolean isFencedOut;
    private volatile @Nullable LeaseRenewer place;
    private volatile String heldAs = "";
    private volatile boolean withdrawn;
    private boolean hasQueued;
    private boolean hasSeenOutage;

    /**
     * @param kind lock, semaphore or election
     * @param claim the request's body without {@code ttl} and {@code wait}; if it names a lease, the caller keeps that lease alive
     * @param timeouts the limits of an ordinary request
     */
    public LockWaiter(
            Failover failover, String kind, String name, ObjectNode claim, Duration ttl, RequestTimeouts timeouts) {
        this.failover = failover;
        this.path = "/v1/" + kind + "s/" + ClientRequest.encode(name);
        this.fencePrefix = (kind.equals("lock") ? "" : kind + "/") + ClientRequest.encode(name) + ":";
        this.claim = claim;
        this.ttl = ttl;
        this.timeouts = timeouts;
    }

    /** Sends a fence with the acquisition, as the program of a process does for its own name. If the fence has ended, the wait fails. */
    public LockWaiter fencedBy(String fence) {
        ownFence = fence;
        return this;
    }

    /** Whether the wait has failed because the fence of {@link #fencedBy} has ended. */
    public boolean isFencedOut() {
        return isFencedOut;
    }

    /** The kind as which the name was held when a node last queued the request; empty if it named none. Any thread may call this. */
    public String heldAs() {
        return heldAs;
    }

    /** Like {@link #acquire}, and then renews the lease, because the grant may have been made long before its response arrived. */
    public Grant hold(Duration wait) {
        return hold(wait, Duration.ZERO);
    }

    /** @param freshness a grant that needed no queue and arrives within this time is not renewed, which saves a request */
    public Grant hold(Duration wait, Duration freshness) {
        return withdrawingOnFailure(() -> awaitRenewedGrant(wait, freshness));
    }

    private Grant awaitRenewedGrant(Duration wait, Duration freshness) {
        long began = System.nanoTime();
        while (true) {
            JsonNode grant = awaitGrant(remaining(wait, began));
            String fence = fencePrefix + grant.path("token").asString("");
            var lease = new LeaseRenewer(failover, grant.path("lease").asString(""), ttl, fence);
            boolean isFresh = place == null && ownsLease() && System.nanoTime() - enteredNanos < freshness.toNanos();
            place = lease;
            if (isFresh) {
                lease.renewedAt(enteredNanos);
                return new Grant(grant, fence, lease);
            }
            try {
                lease.renew(timeouts.isOnePass() ? timeouts.attempt() : timeouts.total());
                return new Grant(grant, fence, lease);
            } catch (RequestFailure failure) {
                recover(failure, remaining(wait, began));
            }
        }
    }

    /**
     * Returns the node's description of the grant.
     *
     * @throws RequestFailure with {@code lock-held} if others held the lock for the whole wait
     */
    public JsonNode acquire(Duration wait) {
        return withdrawingOnFailure(() -> awaitGrant(wait));
    }

    /** An abandoned place would be granted the lock, and block the other waiters until its lease expires. */
    private <T> T withdrawingOnFailure(Supplier<T> waiting) {
        try {
            return waiting.get();
        } catch (RuntimeException failure) {
            if (failure instanceof RequestFailure request && request.isInDoubt()) {
                findPlaceAfterInterrupt();
            }
            withdraw();
            throw failure;
        }
    }

    /** An interrupt may have cut off the response that names the lease. The request's idempotency key brings that response back. */
    private void findPlaceAfterInterrupt() {
        ClientRequest sent = entry;
        if (sent == null || place != null || !ownsLease() || !Thread.interrupted()) {
            return;
        }
        try {
            byte[] body = failover.send(sent, RequestTimeouts.within(WITHDRAWAL_TIMEOUT))
                    .body();
            place = new LeaseRenewer(
                    failover, failover.transport().parse(body).path("lease").asString(""), ttl, "");
        } catch (RuntimeException unreachable) {
            // The place, if there is one, ends with its lease.
        } finally {
            Thread.currentThread().interrupt();
        }
    }

    private JsonNode awaitGrant(Duration wait) {
        long began = System.nanoTime();
        int failures = 0;
        while (true) {
            try {
                LeaseRenewer queued = place;
                NodeResponse response =
                        queued == null ? enter(remaining(wait, began)) : resume(queued, remaining(wait, began));
                JsonNode json = failover.transport().parse(response.body());
                if (!json.has("lease")) {
                    throw new RequestFailure(
                            RequestFailure.Reason.LOCAL, "the response does not come from a Parley node", true, null);
                }
                hasQueued = true;
                if (response.status() != QUEUED) {
                    return json;
                }
                place = new LeaseRenewer(failover, json.path("lease").asString(""), ttl, "");
                heldAs = json.path("held_as").asString("");
                failures = 0;
            } catch (RequestFailure failure) {
                recover(failure, remaining(wait, began));
                Failover.pause(Failover.backoffMillis(failures++), failure.isInDoubt());
            }
        }
    }

    private NodeResponse enter(Duration left) {
        Duration wait = RequestTimeouts.min(left, WAIT_MAX);
        if (entry == null) {
            enteredNanos = System.nanoTime();
            ObjectNode body = ownsLease() ? claim.deepCopy().put("ttl", ttl.toMillis() + "ms") : claim.deepCopy();
            entry = request(body, wait.toMillis(), 0)
                    .with(ClientRequest.IDEMPOTENCY_KEY, failover.transport().newIdempotencyKey());
            entry = timeouts.isOnePass() ? entry : entry.withNodeTimeout(timeouts);
        }
        long sent = System.nanoTime();
        try {
            return ask(
                    entry,
                    new RequestTimeouts(
                            Duration.ZERO,
                            timeouts.attempt().plus(wait),
                            timeouts.holding(wait).total()));
        } catch (RequestFailure failure) {
            // A node that fails late may have queued the request. A wrong address fails at once.
            hasQueued |= failure.reason() == RequestFailure.Reason.UNAVAILABLE
                    && (failure.isInDoubt() || failure.is("stopping"))
                    && System.nanoTime() - sent > SilenceDetector.SUSPECT_AFTER.toNanos();
            throw failure;
        }
    }

    private NodeResponse resume(LeaseRenewer lease, Duration left) {
        if (ownsLease()) {
            lease.renew(RequestTimeouts.ATTEMPT_MAX.multipliedBy(2));
        }
        long seconds = Math.max(1, Math.min(ttl.toSeconds() / 4, ROUND_SECONDS_MAX));
        // A request without any wait would not give up the place.
        long waitMillis = Math.max(RequestTimeouts.min(left, WAIT_MAX).toMillis(), 1);
        ClientRequest request = request(claim.deepCopy().put("lease", lease.id()), waitMillis, seconds);
        Duration round = RequestTimeouts.min(left, Duration.ofSeconds(seconds));
        return ask(request, RequestTimeouts.onePass(RequestTimeouts.ATTEMPT_MAX).holding(round));
    }

    private NodeResponse ask(ClientRequest request, RequestTimeouts limits) {
        try {
            return failover.send(request, limits);
        } catch (RequestFailure failure) {
            isFencedOut = failure.is("fenced");
            throw failure;
        }
    }

    private ClientRequest request(ObjectNode body, long waitMillis, long roundSeconds) {
        ClientRequest request = ClientRequest.again(
                        "POST", path, ClientRequest.json(body.put("wait", waitMillis + "ms")))
                .with("Content-Type", "application/json")
                .with("Prefer", "respond-async, wait=" + roundSeconds);
        return ownFence.isEmpty() ? request : request.with("Parley-Fence", ownFence);
    }

    /** Prepares the next attempt, or throws the failure if the wait is over. */
    private void recover(RequestFailure failure, Duration left) {
        if (isFencedOut) {
            throw failure;
        }
        boolean lostPlace = failure.is("lock-held") || (ownsLease() && LeaseRenewer.hasEnded(failure));
        if (lostPlace) {
            place = null;
            entry = null;
        }
        // A command that has never reached a node fails at once, because its address may be wrong.
        hasSeenOutage |= failure.is("no-quorum", "no-leader", "timed-out", "unknown-outcome", "stopping", "queue-full");
        boolean outlastsOutage = hasQueued || hasSeenOutage || !timeouts.isOnePass();
        boolean mayContinue = lostPlace || (outlastsOutage && failure.isTemporary());
        if (withdrawn || left.isZero() || !mayContinue) {
            if (place != null && !ownsLease() && failure.isTemporary()) {
                throw new RequestFailure(
                        failure.reason(),
                        failure.getMessage() + "; the request may stay in the lock's queue until its lease expires",
                        true,
                        null);
            }
            throw failure;
        }
    }

    /** Gives up the place in the queue, and a grant that may just have been made. Any thread may call this. */
    public void withdraw() {
        withdrawn = true;
        LeaseRenewer lease = place;
        if (lease != null && ownsLease()) {
            lease.revoke(WITHDRAWAL_TIMEOUT);
        }
    }

    private boolean ownsLease() {
        return !claim.has("lease");
    }

    private static Duration remaining(Duration wait, long beganNanos) {
        Duration left = wait.isNegative() ? Duration.ZERO : wait.minusNanos(System.nanoTime() - beganNanos);
        // Converting the wait to milliseconds would overflow for ChronoUnit.FOREVER.
        return left.compareTo(Duration.ofMillis(1)) < 0 ? Duration.ZERO : left;
    }
}
