package dev.parley.client;

import dev.parley.client.failover.ClientRequest;
import dev.parley.client.failover.LeaseRenewer;
import dev.parley.client.failover.LockWaiter;
import dev.parley.client.failover.RequestFailure;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * What a program asks of a lock, a semaphore or an election.
 *
 * @param fields the members of the request's body that depend on the kind
 */
record LockRequest(Kind kind, String name, boolean isExclusive, ObjectNode fields) {
    /** What the API calls each kind. */
    enum Kind {
        LOCK("lock", "owner"),
        SEMAPHORE("semaphore", "owner"),
        ELECTION("election", "candidate");

        final String noun;
        private final String ownerField;

        Kind(String noun, String ownerField) {
            this.noun = noun;
            this.ownerField = ownerField;
        }

        String path(String name) {
            return "/v1/" + noun + "s/" + ClientRequest.encode(Names.requireSegment(name));
        }
    }

    LockRequest {
        Names.requireSegment(name);
    }

    static LockRequest exclusive(String name) {
        return new LockRequest(Kind.LOCK, name, true, object());
    }

    static LockRequest shared(String name) {
        return new LockRequest(Kind.LOCK, name, false, object().put("mode", "shared"));
    }

    static LockRequest semaphore(String name, int limit, int permits) {
        return new LockRequest(
                Kind.SEMAPHORE, name, false, object().put("limit", limit).put("permits", permits));
    }

    static LockRequest election(String name, String value) {
        return new LockRequest(Kind.ELECTION, name, true, object().put("value", value));
    }

    private static ObjectNode object() {
        return NodeReply.JSON.createObjectNode();
    }

    /** Whether one of two requests for a name can never be granted while the other is. Permits may be released by other threads. */
    boolean excludes(LockRequest other) {
        return isExclusive || other.isExclusive || kind != other.kind;
    }

    /** Acquires the name for the calling thread. */
    HeldLock acquire(Nodes nodes, Duration wait) {
        if (wait.isPositive()) {
            nodes.owners().refuseNested(this);
        }
        HeldLock lock = await(nodes, wait);
        lock.adopt();
        return lock;
    }

    /** Like {@link #acquire}, but returns empty if others held the name all the time. */
    Optional<HeldLock> tryAcquire(Nodes nodes, Duration wait) {
        try {
            return Optional.of(acquire(nodes, wait));
        } catch (ParleyException failure) {
            return emptyIfHeld(failure);
        }
    }

    /** Like {@link #tryAcquire}, for a term that belongs to no thread until a {@link TermRunner} works under it. */
    Optional<HeldLock> campaign(Nodes nodes, Duration wait) {
        try {
            return Optional.of(await(nodes, wait));
        } catch (ParleyException failure) {
            return emptyIfHeld(failure);
        }
    }

    private Optional<HeldLock> emptyIfHeld(ParleyException failure) {
        if (!failure.type().equals("lock-held")) {
            throw failure;
        }
        // An empty result cannot say that two programs use one name for different things.
        failure.heldAs()
                .ifPresent(holder -> BackgroundLoop.LOG.log(
                        Level.INFO,
                        "the " + kind.noun + " " + name + " is not free, because the " + holder
                                + " of that name is held"));
        return Optional.empty();
    }

    private HeldLock await(Nodes nodes, Duration wait) {
        Objects.requireNonNull(wait, "the wait is null");
        Duration ttl = nodes.settings().lockTtl();
        ObjectNode body =
                fields.deepCopy().put(kind.ownerField, nodes.settings().name());
        var waiter = new LockWaiter(nodes.failover(), kind.noun, name, body, ttl, nodes.timeouts());
        nodes.owners().processFence(name).ifPresent(waiter::fencedBy);
        try {
            nodes.resources().add(waiter, waiter::withdraw);
            LockWaiter.Grant grant = waiter.hold(wait, ttl.dividedBy(10));
            grant.lease().start(ttl.dividedBy(4), ttl.dividedBy(10));
            return new HeldLock(nodes, this, grant);
        } catch (RequestFailure failure) {
            throw explain(failure, waiter);
        } finally {
            nodes.resources().remove(waiter);
        }
    }

    private ParleyException explain(RequestFailure failure, LockWaiter waiter) {
        if (LeaseRenewer.hasEnded(failure) && !waiter.isFencedOut()) {
            return ParleyException.held("the " + kind.noun + " " + name + " was lost before the wait ended");
        }
        ParleyException refusal = ParleyException.of(failure);
        String message = String.valueOf(refusal.getMessage());
        // This is how a node of version 1.5 refuses a name such as orders/7.
        return failure.is("malformed-path") && message.contains("1 to 128 letters, digits")
                ? refusal.withMessage(message + " The node is too old for other names.")
                : refusal;
    }
}
