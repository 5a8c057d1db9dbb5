package dev.parley.http.api.cluster;

import dev.parley.store.replica.Replica;

/**
 * Keeps a node ready for load balancers through a short election. All nodes lose the log at the same moment then, and requests wait for it
 * instead of failing, so taking the nodes out of rotation would only turn a pause into an outage. Thread-safe.
 */
final class ReadinessLatch {
    private volatile boolean wasReady;

    /** A starting node also accepts requests shortly before it is ready, so accepting alone is not enough. */
    boolean isReady(Replica.Status status) {
        boolean ready = status.ready() || wasReady && status.accepting();
        wasReady = ready;
        return ready;
    }
}
