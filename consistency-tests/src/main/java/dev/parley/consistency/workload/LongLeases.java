package dev.parley.consistency.workload;

import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.json.Json;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.NullMarked;

/**
 * The operation {@code tend}, which looks after leases that outlast several faults. A new leader gives every lease a grace period, which
 * hides what the cluster has recorded about a short lease. These leases are longer than that period, and are renewed once, as late as
 * possible. Each visit grants two leases and renews only the oldest one, so that an outage leaves no gap in the supply, and some renewal
 * comes just before each failover.
 */
@NullMarked
final class LongLeases {
    static final String NAME = "tend";

    private static final Duration TTL = Duration.ofSeconds(30);
    private static final Duration RENEWED_AFTER = Duration.ofSeconds(16);
    private static final Duration VISIT_EVERY = Duration.ofMillis(700);

    /** A new leader's grace period is 10 s, and frequent failovers keep extending it. */
    private static final Duration WATCHED_AFTER_FAULTS = Duration.ofSeconds(11);

    private static final class LongLease {
        private final String id;
        private final String key;
        private final long requestedNanos;
        private OptionalLong renewedNanos = OptionalLong.empty();

        LongLease(String id, String key, long requestedNanos) {
            this.id = id;
            this.key = key;
            this.requestedNanos = requestedNanos;
        }

        Duration age() {
            return Duration.ofNanos(System.nanoTime() - renewedNanos.orElse(requestedNanos));
        }
    }

    private final String prefix;
    private final AtomicBoolean isVisiting = new AtomicBoolean();
    private volatile Deadline nextVisit = Deadline.in(Duration.ZERO);

    // Only the client that is visiting uses these two.
    private final List<LongLease> leases = new ArrayList<>();
    private long granted;

    LongLeases(String prefix) {
        this.prefix = prefix;
    }

    /** Returns the next visit if one is due, and no other client is making one. The caller must perform the call. */
    Optional<Call> dueVisit() {
        if (!nextVisit.hasPassed() || !isVisiting.compareAndSet(false, true)) {
            return Optional.empty();
        }
        nextVisit = Deadline.in(VISIT_EVERY);
        return Optional.of(new Call(NAME, prefix, Json.NULL, node -> {
            try {
                return visit(node);
            } finally {
                isVisiting.set(false);
            }
        }));
    }

    /** Returns the call that watches the renewed leases through the last grace period, or nothing if there are none. Clients must have stopped. */
    List<Call> lastVisit() {
        return isVisiting.get() || !hasRenewedLease()
                ? List.of()
                : List.of(new Call(NAME, prefix, Json.NULL, this::watch));
    }

    private boolean hasRenewedLease() {
        return leases.stream().anyMatch(lease -> lease.renewedNanos.isPresent());
    }

    private Completion watch(NodeClient node) {
        long begun = System.nanoTime();
        Deadline end = Deadline.in(WATCHED_AFTER_FAULTS);
        List<Json> seen = new ArrayList<>();
        while (hasRenewedLease() && !end.hasPassed() && !Thread.currentThread().isInterrupted()) {
            readRenewed(Store.of(node), begun, seen);
            Deadline.in(VISIT_EVERY).await(Duration.ZERO);
        }
        leases.clear();
        return Completion.ok(Json.NULL).with("leases", new Json.Array(seen));
    }

    private Completion visit(NodeClient node) {
        long begun = System.nanoTime();
        // A paused node must not keep the leases from the next client, whose node may respond.
        Store store = Store.of(node.withTimeout(Duration.ofSeconds(1)));
        List<Json> seen = new ArrayList<>();
        boolean hasResponded =
                renewOldest(store, begun, seen) && readRenewed(store, begun, seen) && grant(store) && grant(store);
        Completion completion =
                hasResponded ? Completion.ok(Json.NULL) : Completion.fail(Json.NULL, "the node did not respond");
        return completion.with("leases", new Json.Array(seen));
    }

    /** A lease may be older than its TTL, because an outage does not count against the lease. */
    private boolean renewOldest(Store store, long begun, List<Json> seen) {
        for (LongLease lease : List.copyOf(leases)) {
            if (lease.renewedNanos.isEmpty() && lease.age().compareTo(RENEWED_AFTER) >= 0) {
                long sent = System.nanoTime();
                switch (store.keepAlive(lease.id)) {
                    case KEPT -> {
                        lease.renewedNanos = OptionalLong.of(sent);
                        return true;
                    }
                    case GONE -> {
                        seen.add(facts(lease, begun, Map.of("gone", Json.of(System.nanoTime() - begun))));
                        leases.remove(lease);
                    }
                    case UNKNOWN -> {
                        return false;
                    }
                }
            }
        }
        return true;
    }

    private boolean readRenewed(Store store, long begun, List<Json> seen) {
        Optional<Store.Listing> listing = store.list(prefix).result();
        Json read = Json.of(System.nanoTime() - begun);
        if (listing.isEmpty()) {
            return false;
        }
        for (LongLease lease : List.copyOf(leases)) {
            boolean hasKey = listing.get().items().containsKey(lease.key);
            // The history has each lease once: when it is gone, or when it has nearly lasted for its TTL.
            boolean isSettled = !hasKey || lease.age().compareTo(TTL.minus(VISIT_EVERY.multipliedBy(3))) >= 0;
            if (lease.renewedNanos.isPresent() && isSettled) {
                seen.add(facts(
                        lease,
                        begun,
                        Map.of("read", read, "has_key", Json.of(hasKey), "gone", hasKey ? Json.NULL : read)));
                leases.remove(lease);
            }
        }
        return true;
    }

    private boolean grant(Store store) {
        long requested = System.nanoTime();
        String key = prefix + ++granted;
        Optional<String> id = store.grant(TTL).result().filter(lease -> store.put(key, Json.of(1), lease)
                .isDone());
        id.ifPresent(lease -> leases.add(new LongLease(lease, key, requested)));
        return id.isPresent();
    }

    /** Times count from the start of the visit, so those of earlier visits are negative. */
    private static Json facts(LongLease lease, long begun, Map<String, Json> seen) {
        Map<String, Json> facts = new LinkedHashMap<>();
        facts.put("id", Json.of(lease.id));
        facts.put("ttl_ms", Json.of(TTL.toMillis()));
        facts.put("requested", Json.of(lease.requestedNanos - begun));
        facts.put(
                "renewed",
                new Json.Array(lease.renewedNanos.stream()
                        .mapToObj(sent -> Json.of(sent - begun))
                        .toList()));
        facts.putAll(seen);
        return Store.object(facts);
    }
}
