package dev.parley.client;

import dev.parley.client.failover.ClientRequest;
import dev.parley.client.failover.Failover;
import dev.parley.client.failover.LeaseRenewer;
import dev.parley.client.failover.RequestFailure;
import dev.parley.client.instance.InstanceSession;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/**
 * A lease that is kept alive until it is closed, or until no node could be reached for its time to live. Its keys are deleted with it. When
 * the program dies, the lease ends after its time to live.
 */
public final class HeldLease implements AutoCloseable {
    private static final long RETRY_DELAY_MILLIS = 200;

    private final Nodes nodes;
    private final LeaseRenewer renewer;

    HeldLease(Nodes nodes, LeaseRenewer renewer) {
        this.nodes = nodes;
        this.renewer = renewer;
        nodes.resources().add(this, this::revoke);
        renewer.lost().thenRun(() -> nodes.resources().remove(this));
    }

    /** @param ttl 1 s to 24 h */
    static HeldLease grant(Nodes nodes, Duration ttl) {
        long sent = System.nanoTime();
        var body = NodeReply.JSON.createObjectNode().put("ttl", ttlText(ttl));
        String id = nodes.send(ClientRequest.post("/v1/leases", body))
                .json()
                .path("id")
                .asString("");
        var renewer = new LeaseRenewer(nodes.failover(), id, ttl, "");
        renewer.renewedAt(sent);
        if (renewer.timeLeft().compareTo(ttl.dividedBy(2)) < 0) {
            // A silent node delayed the grant, so only a renewal can tell how long the lease lasts.
            try {
                renewer.renew(ttl);
            } catch (RequestFailure ignored) {
                // The caller learns of this through lost().
            }
        }
        renewer.start(ttl.dividedBy(3), Duration.ZERO);
        return new HeldLease(nodes, renewer);
    }

    /** A TTL as the API writes it. The node refuses one that is out of range, so an extreme one only needs to stay out of range. */
    static String ttlText(Duration ttl) {
        return Math.clamp(TimeUnit.MILLISECONDS.convert(ttl), 0, InstanceSession.FOREVER.toMillis()) + "ms";
    }

    /** The id by which the API knows it. */
    public String id() {
        return renewer.id();
    }

    /** Whether the cluster keeps the lease for certain. */
    public boolean isHeld() {
        return renewer.isHeld();
    }

    /**
     * Completes when the lease may have ended without {@link #close}. What depends on it then runs on the thread that kept the lease alive.
     */
    public CompletionStage<Void> lost() {
        return renewer.lost().minimalCompletionStage();
    }

    /** Ends the lease and deletes its keys. If no node can be reached, that happens after the time to live. */
    @Override
    public void close() {
        if (stop()) {
            end(nodes, ClientRequest.write("DELETE", "/v1/leases/" + id()));
        }
    }

    /** Keeps it alive no longer. @return whether it was held until then */
    boolean stop() {
        boolean held = isHeld();
        renewer.stop();
        nodes.resources().remove(this);
        return held;
    }

    /**
     * Renews a lease that counts as lost one more time, in the background, as soon as a node responds. The cluster may have kept the lease
     * through an outage. Its holder then has one TTL to stop its work, and cannot block a successor for longer.
     */
    void renewOnceMore() {
        var thread = new Thread(this::awaitRenewal, "parley-lease-" + id());
        thread.setDaemon(true);
        thread.start();
    }

    private void awaitRenewal() {
        while (!renewer.isStopped()) {
            try {
                renewer.renew(nodes.briefly().settings().timeout());
                return;
            } catch (RuntimeException failure) {
                if (!(failure instanceof RequestFailure request && request.isTemporary())) {
                    return;
                }
                Failover.pause(RETRY_DELAY_MILLIS, false);
            }
        }
    }

    /** Unlike {@link #close}, this also ends a lease that counts as lost, which the cluster may have kept through an outage. */
    void revoke() {
        stop();
        nodes.revoke(renewer);
    }

    /** Nobody needs to know if it fails, because what is not kept alive ends by itself. */
    static void end(Nodes nodes, ClientRequest request) {
        try {
            nodes.send(request);
        } catch (ParleyException endsByItself) {
            // See above.
        }
    }
}
