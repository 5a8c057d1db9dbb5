package dev.parley.client;

import dev.parley.client.failover.ClientRequest;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** The fences of a write, all of which must hold. Immutable. */
final class FenceSet {
    static final FenceSet NONE = new FenceSet(Map.of());

    /** The keys include the kind, because a lock and an election can have the same name. */
    private final Map<String, String> byLock;

    private FenceSet(Map<String, String> byLock) {
        this.byLock = byLock;
    }

    /** Adds a fence. It replaces an earlier fence of the same lock, because two grants of one lock never hold together. */
    FenceSet with(HeldLock lock) {
        String fence =
                Objects.requireNonNull(lock, "the lock of a fence is null").fence();
        Map<String, String> more = new TreeMap<>(byLock);
        more.put(fence.substring(0, fence.lastIndexOf(':')), fence);
        return new FenceSet(more);
    }

    ClientRequest addTo(ClientRequest request) {
        return byLock.isEmpty() ? request : request.with("Parley-Fence", String.join(",", byLock.values()));
    }
}
