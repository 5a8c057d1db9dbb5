package dev.parley.http.cli.moving.etcd;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * The leases that were granted in Parley under the ids of those in etcd. They are kept alive as long as keys are moved, so that none ends
 * before its clients are there. One thread uses it; another one keeps them alive while the first waits for a server.
 */
final class HeldLeases implements AutoCloseable {
    /** As long as a lease is left alone, in parts of its ttl. */
    private static final long PARTS_OF_TTL = 3;

    private static final long LOOK_EVERY_MILLIS = 500;

    private final Source source;
    private final EtcdServer target;
    private final boolean whole;
    private final Map<Long, Held> held = new ConcurrentHashMap<>();
    private final ScheduledExecutorService keeping = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("keep-leases").factory());

    private record Held(long ttl, long keptNanos) {}

    /** @param whole whether the clients of a lease may be elsewhere for long, so that it gets all of its time and not what is left */
    HeldLeases(Source source, EtcdServer target, boolean whole) {
        this.source = source;
        this.target = target;
        this.whole = whole;
        keeping.scheduleWithFixedDelay(this::keep, LOOK_EVERY_MILLIS, LOOK_EVERY_MILLIS, TimeUnit.MILLISECONDS);
    }

    void hold(List<Long> wanted) throws IOException {
        Set<Long> there = new HashSet<>(target.leases());
        for (long id : wanted) {
            if (!held.containsKey(id)) {
                hold(id, there.contains(id));
            }
        }
    }

    /** Ends those that have ended in the source. @param all whether to grant those that are new there */
    void follow(boolean all) throws IOException {
        List<Long> wanted = all ? source.leases() : heldThatAreAlive();
        Set<Long> ended = new HashSet<>(held.keySet());
        wanted.forEach(ended::remove);
        List<Long> missing = missing();
        missing.forEach(ended::remove);
        for (long id : ended) {
            target.revoke(id);
        }
        held.keySet().retainAll(new HashSet<>(wanted));
        missing.forEach(held::remove); // granted again when it is needed
        if (all) {
            hold(wanted);
        }
    }

    /** etcd lists its leases only to a user who may read the keys of all of them. Other users must ask for each lease. */
    private List<Long> heldThatAreAlive() throws IOException {
        try {
            return source.leases().stream().filter(held::containsKey).toList();
        } catch (MovingFailure failure) {
            if (!String.valueOf(failure.getMessage()).contains("permission denied")) {
                throw failure;
            }
        }
        List<Long> alive = new ArrayList<>();
        for (long id : held.keySet()) {
            if (source.lease(id).isPresent()) {
                alive.add(id);
            }
        }
        return alive;
    }

    /** Whether the lease is there, if need be from now on. One that has ended in the source is not. */
    boolean has(long id) throws IOException {
        return held.containsKey(id) || hold(id, target.lease(id).isPresent());
    }

    private boolean hold(long id, boolean isThere) throws IOException {
        Optional<RemainingLease> lease = source.lease(id);
        if (lease.isEmpty()) {
            return false;
        }
        long ttl = whole ? lease.get().ttl() : Math.max(1, lease.get().left());
        if (!isThere) {
            target.grant(id, ttl);
        }
        // One that was there may be about to end.
        held.put(id, new Held(ttl, System.nanoTime() - (isThere ? TimeUnit.SECONDS.toNanos(ttl) : 0)));
        return true;
    }

    private void keep() {
        long now = System.nanoTime();
        List<Long> due = new ArrayList<>();
        held.forEach((id, lease) -> {
            if (now - lease.keptNanos() > TimeUnit.SECONDS.toNanos(lease.ttl()) / PARTS_OF_TTL) {
                due.add(id);
            }
        });
        if (due.isEmpty()) {
            return;
        }
        try {
            target.keepAlive(due);
            due.forEach(id -> held.computeIfPresent(id, (same, lease) -> new Held(lease.ttl(), now)));
        } catch (MovingFailure passes) {
            // The next look tries again, and a lease that ends meanwhile is missing in the comparison.
        }
    }

    /** Those that are not in Parley. */
    List<Long> missing() {
        Set<Long> there = new HashSet<>(target.leases());
        return held.keySet().stream().filter(id -> !there.contains(id)).toList();
    }

    @Override
    public void close() {
        keeping.shutdownNow();
    }
}
