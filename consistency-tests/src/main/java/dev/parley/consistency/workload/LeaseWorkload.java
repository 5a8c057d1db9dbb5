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
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * Keys under a lease of 2 s, which is renewed for a while, and then revoked or abandoned. The client's own clock decides: a key expired early when it is gone although less than the time to
 * live has passed since a successful renewal was sent. Other leases are {@linkplain LateRenewals renewed as they expire},
 * or {@linkplain LongLeases outlast several faults}.
 */
final class LeaseWorkload implements Workload {
    static final String GUARANTEE = "keys live exactly as long as their lease";

    private static final Duration TTL = Duration.ofSeconds(2);

    private final String prefix;
    private final LongLeases longLeases;
    private final AtomicLong keys = new AtomicLong();

    LeaseWorkload(String prefix) {
        this.prefix = prefix + "/lease/";
        this.longLeases = new LongLeases(prefix + "/long-lease/");
    }

    @Override
    public Call next(int client, Random random) {
        return longLeases.dueVisit().orElseGet(() -> shortLease(random));
    }

    private Call shortLease(Random random) {
        String key = prefix + keys.incrementAndGet();
        Duration renewAfter = Duration.ofMillis(random.nextInt(900));
        return switch (random.nextInt(3)) {
            case 0 -> new Call("expire", key, Json.NULL, node -> expire(node, key + "/", renewAfter));
            case 1 -> LateRenewals.call(key, TTL, random);
            default -> new Call("live", key, Json.NULL, node -> live(node, key, random));
        };
    }

    /** Attaches two keys to a lease, renews it once, and waits for its expiry. */
    private Completion expire(NodeClient node, String keys, Duration renewAfter) {
        var life = new LeaseLife(node, TTL);
        return life.run(lease -> {
            for (String key : List.of(keys + "a", keys + "b")) {
                Store.Written put = life.store().put(key, Json.of(1), lease);
                if (!put.isDone()) {
                    return Completion.fail(Json.NULL, put.reply());
                }
            }
            LockSupport.parkNanos(renewAfter.toNanos());
            life.renew(lease);
            Map<String, Json> result = awaitExpiry(life, Store.of(node), keys);
            if (!Json.of(true).equals(result.get("happened"))) {
                life.store().revoke(lease);
            }
            return Completion.ok(Store.object(result));
        });
    }

    /** @param health takes the checks of the cluster's health, which would only distract in a report */
    private Map<String, Json> awaitExpiry(LeaseLife life, Store health, String keys) {
        var isPartlyGone = new AtomicBoolean();
        Map<String, Json> result = HealthyTime.await(() -> {
            Optional<Integer> left = life.store().list(keys).result().map(listing -> listing.items()
                    .size());
            if (left.equals(Optional.of(1))) {
                isPartlyGone.set(true);
                life.noteViolation();
            }
            boolean isDue = life.age().compareTo(TTL) > 0;
            return Observation.of(
                    left.map(count -> count == 0),
                    () -> isDue ? HealthyTime.ofCluster(health, prefix + "health") : Observation.UNHEALTHY);
        });
        Duration lasted = life.age();
        boolean hasExpired = Json.of(true).equals(result.get("happened"));
        if (hasExpired) {
            life.noteGone();
        }
        if (!hasExpired || lasted.compareTo(TTL) < 0) {
            life.noteViolation();
        }
        result.put("lasted_ms", Json.of(lasted.toMillis()));
        result.put("ttl_ms", Json.of(TTL.toMillis()));
        result.put("partly", Json.of(isPartlyGone.get()));
        return result;
    }

    private static Completion live(NodeClient node, String key, Random random) {
        var life = new LeaseLife(node, TTL);
        return life.run(lease -> {
            Store.Written put = life.store().put(key, Json.of(1), lease);
            return put.isDone()
                    ? Completion.ok(Json.of(live(life, key, lease, random)))
                    : Completion.fail(Json.NULL, put.reply());
        });
    }

    private static String live(LeaseLife life, String key, String lease, Random random) {
        Store store = life.store();
        for (int round = 0; round < 4; round++) {
            LockSupport.parkNanos(random.nextInt(900) * 1_000_000L);
            if ((isGone(store, key) && life.isWithinTtl())
                    || (life.renew(lease) == Store.Renewal.GONE && life.isWithinTtl())) {
                life.noteGone();
                life.noteViolation();
                return "early";
            }
        }
        Optional<Store.Item> afterwards = store.revoke(lease) ? store.get(key).result() : Optional.empty();
        afterwards.ifPresent(item -> life.noteReadAfterRevocation());
        if (afterwards.filter(item -> item.revision() > 0).isPresent()) {
            life.noteViolation();
            return "outlived";
        }
        return "as-promised";
    }

    private static boolean isGone(Store store, String key) {
        return store.get(key).result().filter(Store.Item.MISSING::equals).isPresent();
    }

    @Override
    public List<Call> lastReads() {
        return longLeases.lastVisit();
    }

    @Override
    public String guarantee() {
        return GUARANTEE;
    }

    @Override
    public List<RequiredOperation> requiredOperations() {
        return List.of(RequiredOperation.named("live", LateRenewals.NAME));
    }

    @Override
    public Checker checker() {
        return Checkers.named("leases").orElseThrow();
    }
}
