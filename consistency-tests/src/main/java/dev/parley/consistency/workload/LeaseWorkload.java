package dev.parley.consistency.workload;

import dev.parley.consistency.checker.Checker;
import dev.parley.consistency.checker.Checkers;
import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.json.Json;
import dev.parley.consistency.workload.HealthyTime.Observation;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * Keys under a lease of 2 s, which is renewed for a while, and then revoked or abandoned. The client's own clock decides: a key expired early when it is gone although less than the time to
 * live has passed since a successful renewal was sent.
 */
final class LeaseWorkload implements Workload {
    static final String GUARANTEE = "keys live exactly as long as their lease";

    private static final long TTL_NANOS = 2_000_000_000L;

    private final String prefix;
    private final AtomicLong keys = new AtomicLong();

    LeaseWorkload(String prefix) {
        this.prefix = prefix + "/lease/";
    }

    @Override
    public Call next(int client, Random random) {
        String key = prefix + keys.incrementAndGet();
        if (random.nextInt(3) == 0) {
            Duration renewAfter = Duration.ofMillis(random.nextInt(900));
            return new Call("expire", key, Json.NULL, node -> expire(Store.of(node), key + "/", renewAfter));
        }
        return new Call("live", key, Json.NULL, node -> live(node, key, random));
    }

    /** Attaches two keys to a lease, renews it once, and waits for its expiry. */
    private Completion expire(Store store, String keys, Duration renewAfter) {
        long granted = System.nanoTime();
        return store.grant(Duration.ofNanos(TTL_NANOS)).then(lease -> {
            for (String key : List.of(keys + "a", keys + "b")) {
                Store.Written put = store.put(key, Json.of(1), lease);
                if (!put.isDone()) {
                    return Completion.fail(Json.NULL, put.reply());
                }
            }
            LockSupport.parkNanos(renewAfter.toNanos());
            long sent = System.nanoTime();
            long renewed = store.keepAlive(lease) == Store.Renewal.KEPT ? sent : granted;
            Map<String, Json> result = awaitExpiry(store, keys, renewed);
            if (!Json.of(true).equals(result.get("happened"))) {
                store.revoke(lease);
            }
            return Completion.ok(Store.object(result));
        });
    }

    private Map<String, Json> awaitExpiry(Store store, String keys, long renewed) {
        var isPartlyGone = new AtomicBoolean();
        Map<String, Json> result = HealthyTime.await(() -> {
            Optional<Integer> left =
                    store.list(keys).result().map(listing -> listing.items().size());
            isPartlyGone.compareAndSet(false, left.equals(Optional.of(1)));
            boolean isDue = System.nanoTime() - renewed > TTL_NANOS;
            return Observation.of(
                    left.map(count -> count == 0),
                    () -> isDue ? HealthyTime.ofCluster(store, prefix + "health") : Observation.UNHEALTHY);
        });
        result.put("lasted_ms", Json.of(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - renewed)));
        result.put("ttl_ms", Json.of(TimeUnit.NANOSECONDS.toMillis(TTL_NANOS)));
        result.put("partly", Json.of(isPartlyGone.get()));
        return result;
    }

    private static Completion live(NodeClient node, String key, Random random) {
        Store store = Store.of(node);
        long renewed = System.nanoTime();
        return store.grant(Duration.ofNanos(TTL_NANOS)).then(lease -> {
            Store.Written put = store.put(key, Json.of(1), lease);
            return put.isDone()
                    ? Completion.ok(Json.of(live(store, key, lease, renewed, random)))
                    : Completion.fail(Json.NULL, put.reply());
        });
    }

    private static String live(Store store, String key, String lease, long granted, Random random) {
        long renewed = granted;
        for (int round = 0; round < 4; round++) {
            LockSupport.parkNanos(random.nextInt(900) * 1_000_000L);
            if (isGone(store, key) && System.nanoTime() - renewed < TTL_NANOS) {
                return "early";
            }
            long sent = System.nanoTime();
            Store.Renewal renewal = store.keepAlive(lease);
            if (renewal == Store.Renewal.GONE && System.nanoTime() - renewed < TTL_NANOS) {
                return "early";
            }
            renewed = renewal == Store.Renewal.KEPT ? sent : renewed;
        }
        boolean outlived = store.revoke(lease)
                && store.get(key).result().filter(item -> item.revision() > 0).isPresent();
        return outlived ? "outlived" : "as-promised";
    }

    private static boolean isGone(Store store, String key) {
        return store.get(key).result().filter(Store.Item.MISSING::equals).isPresent();
    }

    @Override
    public List<Call> lastReads() {
        return List.of();
    }

    @Override
    public String guarantee() {
        return GUARANTEE;
    }

    @Override
    public List<RequiredOperation> requiredOperations() {
        return List.of(RequiredOperation.named("live"));
    }

    @Override
    public Checker checker() {
        return Checkers.named("leases").orElseThrow();
    }
}
