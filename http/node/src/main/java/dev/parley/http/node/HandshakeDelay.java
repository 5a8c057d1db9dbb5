package dev.parley.http.node;

import dev.parley.store.replica.Replica;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/**
 * Decides how long a starting node delays the handshakes of gRPC clients. Such a client spreads its calls over all nodes that have completed
 * the handshake, and does not repeat a write that a node refuses. The delay is bounded, because a node that cannot join must still report its
 * status and serve stale reads.
 */
final class HandshakeDelay {
    static final Duration DELAY_MAX = Duration.ofMinutes(2);

    /** How long a node that could serve stale reads keeps waiting for a quorum. */
    static final Duration WITHOUT_QUORUM_MAX = Duration.ofSeconds(5);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(10);

    private final long startNanos;
    private long offlineSinceNanos;

    HandshakeDelay(long startNanos) {
        this.startNanos = startNanos;
        this.offlineSinceNanos = startNanos;
    }

    /** Returns a future that completes when the delay is over. It never completes if the node stops first. */
    static CompletableFuture<Void> start(NodeRuntime runtime, BooleanSupplier hasQuorum) {
        var delay = new HandshakeDelay(runtime.nanos());
        var over = new CompletableFuture<Void>();
        Thread.ofVirtual().name("handshake-delay").start(() -> {
            while (!over.isDone() && runtime.stop().of(POLL_INTERVAL)) {
                if (delay.isOver(runtime.replica().status(), hasQuorum.getAsBoolean(), runtime.nanos())) {
                    over.complete(null);
                }
            }
        });
        return over;
    }

    /** An embedded server can take long to copy its leader's data. If enough peers answer meanwhile, the cluster probably has a quorum. */
    static boolean arePeersAMajority(int reachablePeers, int peers) {
        return 2 * reachablePeers > peers + 1;
    }

    boolean isOver(Replica.Status status, boolean hasQuorum, long nowNanos) {
        if (hasQuorum || !status.staleReady()) {
            offlineSinceNanos = nowNanos;
        }
        return status.ready()
                || !status.problem().isEmpty()
                || nowNanos - offlineSinceNanos >= WITHOUT_QUORUM_MAX.toNanos()
                || nowNanos - startNanos >= DELAY_MAX.toNanos();
    }
}
