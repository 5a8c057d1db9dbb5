package dev.parley.client;

import dev.parley.client.failover.ClientRequest;
import dev.parley.client.failover.LeaseRenewer;
import dev.parley.client.failover.RequestFailure;
import java.time.Duration;
import java.util.Optional;

/**
 * Keeps the key {@code services/<service>/<address>} alive. The address identifies the instance, so a restarted instance replaces its old
 * entry. For the same reason, an instance that ends only revokes its lease: the key may already belong to its successor.
 */
final class ServiceEntry implements BackgroundLoop.Activity {
    private final Nodes nodes;
    private final String key;
    private final String address;
    private final Duration ttl;
    private volatile Optional<LeaseRenewer> lease = Optional.empty();

    /** The last write, if its outcome is unknown. Its idempotency key brings back the response, which names the lease to revoke. */
    private volatile Optional<ClientRequest> inDoubt = Optional.empty();

    /** An instance needs no permission to read its key, and should not fill the audit log with refusals if it has none. */
    private boolean mayRead = true;

    ServiceEntry(Nodes nodes, String service, String address) {
        if (address.isBlank()) {
            throw new IllegalArgumentException("the address of an instance must not be empty");
        }
        this.nodes = nodes.briefly();
        this.key = prefix(service) + address;
        this.address = address;
        this.ttl = nodes.settings().lockTtl();
    }

    static String prefix(String service) {
        return "services/" + Names.requirePlain("the name of a service", service) + "/";
    }

    @Override
    public void begin() {
        ClientRequest request = KeyClient.putting(key, "?ttl=" + ttl.toMillis() + "ms", Value.of(address));
        // After a failure, the key may have a lease that nobody renews, so the next round must write it again.
        lease = Optional.empty();
        try {
            write(request);
        } catch (ParleyException failure) {
            if (failure.outcome() == ParleyException.Outcome.UNKNOWN) {
                inDoubt = Optional.of(request);
            }
            throw failure;
        }
    }

    private void write(ClientRequest request) {
        long sent = System.nanoTime();
        NodeReply reply = nodes.send(request);
        inDoubt = Optional.empty();
        var granted =
                new LeaseRenewer(nodes.failover(), reply.json().path("lease").asString(""), ttl, "");
        granted.renewedAt(sent);
        lease = Optional.of(granted);
    }

    @Override
    public void step(BackgroundLoop loop) throws InterruptedException {
        if (lease.isPresent()) {
            loop.pause(lease.get().timeLeft().minus(ttl.multipliedBy(2).dividedBy(3)));
        }
        if (lease.isEmpty() || !renew(lease.get()) || isKeyMissing()) {
            begin();
        }
    }

    private boolean renew(LeaseRenewer current) {
        try {
            current.renew(ttl);
            return true;
        } catch (RequestFailure failure) {
            if (LeaseRenewer.hasEnded(failure)) {
                return false;
            }
            throw ParleyException.of(failure);
        }
    }

    private boolean isKeyMissing() {
        try {
            return mayRead && new KeyClient(nodes).get(key).isEmpty();
        } catch (ParleyException failure) {
            if (failure.missingPermission().isEmpty()) {
                throw failure;
            }
            mayRead = false;
            return false;
        }
    }

    @Override
    public void end() {
        try {
            inDoubt.ifPresent(this::write);
        } catch (ParleyException unreachable) {
            // The entry, if there is one, expires by itself.
        }
        lease.filter(current -> !current.isStopped()).ifPresent(nodes::revoke);
    }
}
