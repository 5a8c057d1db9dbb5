package dev.parley.consistency.workload;

import dev.parley.consistency.checker.Checker;
import dev.parley.consistency.checker.Checkers;
import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.client.Reply;
import dev.parley.consistency.cluster.Polling;
import dev.parley.consistency.json.Json;
import dev.parley.consistency.workload.HealthyTime.Observation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;

/**
 * Clients take permits of a semaphore, or a lock in either mode, and give them back. Some queue two further clients behind a lock, and some
 * abandon a lock. Finds more holders than there is room for, waiters that overtake each other, and locks that outlive their lease.
 */
final class SemaphoreWorkload implements Workload {
    static final String GUARANTEE =
            "semaphores and shared locks admit only as many holders as fit, in the order of arrival";

    private static final int PERMITS = 3;

    /** An exclusive holder counts as so many shared ones, which is more than a run has clients. */
    private static final int SHARES = 1_000_000;

    private static final int HOLD_MILLIS_MAX = 60;
    private static final Duration QUEUED_WITHIN = Duration.ofSeconds(1);

    private final String prefix;
    private final AtomicLong owners = new AtomicLong();

    SemaphoreWorkload(String prefix) {
        this.prefix = prefix;
    }

    @Override
    public Call next(int client, Random random) {
        String owner = "c" + client + "-" + owners.incrementAndGet();
        String ownLock = prefix + "-lock-" + owner;
        String semaphore = prefix + "-semaphore";
        String lock = prefix + "-shared";
        Duration time = Duration.ofMillis(random.nextInt(HOLD_MILLIS_MAX));
        int permits = 1 + random.nextInt(2);
        int choice = random.nextInt(30);
        if (choice == 0) {
            return new Call("abandon", ownLock, Json.NULL, node -> abandon(node, ownLock));
        }
        if (choice < 4) {
            return new Call("queue", ownLock, Json.NULL, node -> queue(node, ownLock));
        }
        if (choice < 8) {
            return hold(lock, SHARES, SHARES, time, node -> Lease.acquire(node, lock, owner));
        }
        return choice < 18
                ? hold(lock, 1, SHARES, time, node -> Lease.share(node, lock, owner))
                : hold(
                        semaphore,
                        permits,
                        PERMITS,
                        time,
                        node -> Lease.permits(node, semaphore, owner, permits, PERMITS));
    }

    private static Call hold(
            String name, int permits, int limit, Duration time, Function<NodeClient, Optional<Store.Hold>> acquire) {
        return new Call("hold", name, Json.of(permits), node -> {
            Optional<Store.Hold> held = acquire.apply(node);
            if (held.isEmpty()) {
                return Completion.fail(Json.NULL, "not acquired");
            }
            LockSupport.parkNanos(time.toNanos());
            Map<String, Json> result = new LinkedHashMap<>();
            result.put("token", Json.of(held.get().token()));
            result.put("permits", Json.of(permits));
            result.put("limit", Json.of(limit));
            result.put("held", held.get().heldUntilNow());
            held.get().release();
            return Completion.ok(Store.object(result));
        });
    }

    /** The second waiter sends its request only when the node shows the first one in the queue. */
    private static Completion queue(NodeClient node, String lock) {
        Optional<Store.Hold> held = Lease.acquire(node, lock, "holder");
        if (held.isEmpty()) {
            return Completion.fail(Json.NULL, "not acquired");
        }
        List<CompletableFuture<Optional<Store.Hold>>> waiters = new ArrayList<>();
        boolean areQueued = true;
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (String owner : List.of("first", "second")) {
                var waiter = CompletableFuture.supplyAsync(() -> acquireAndRelease(node, lock, owner), threads);
                waiters.add(waiter);
                areQueued &= Polling.await(() -> waiter.isDone() || isWaiting(node, lock, owner), QUEUED_WITHIN);
            }
            held.get().release();
        }
        List<Json> tokens = waiters.stream()
                .flatMap(waiter -> waiter.join().stream())
                .map(hold -> Json.of(hold.token()))
                .toList();
        return areQueued && tokens.size() == waiters.size()
                ? Completion.ok(new Json.Array(tokens))
                : Completion.fail(Json.NULL, "the waiters did not both queue and get the lock");
    }

    private static Optional<Store.Hold> acquireAndRelease(NodeClient node, String lock, String owner) {
        Optional<Store.Hold> held = Lease.acquire(node, lock, owner);
        held.ifPresent(Store.Hold::release);
        return held;
    }

    private static boolean isWaiting(NodeClient node, String lock, String owner) {
        return node.send("GET", "/v1/locks/" + lock).member("waiting").items().stream()
                .anyMatch(waiter -> waiter.get("owner").asText().equals(owner));
    }

    private Completion abandon(NodeClient node, String lock) {
        Optional<Store.Hold> held = Lease.acquire(node, lock, "absent");
        if (held.isEmpty()) {
            return Completion.fail(Json.NULL, "not acquired");
        }
        LockSupport.parkNanos(held.get().ttl().toNanos());
        Map<String, Json> wait = HealthyTime.await(() -> Observation.of(
                isFree(node, lock), () -> HealthyTime.ofCluster(Store.of(node), prefix + "/semaphore/health")));
        held.get().release();
        return Completion.ok(Store.object(wait));
    }

    private static Optional<Boolean> isFree(NodeClient node, String lock) {
        Reply reply = node.send("GET", "/v1/locks/" + lock);
        return reply.status() == 200 || reply.status() == 404
                ? Optional.of(reply.member("holders").items().isEmpty())
                : Optional.empty();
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
        return List.of(RequiredOperation.named("hold"));
    }

    @Override
    public Checker checker() {
        return Checkers.named("semaphores").orElseThrow();
    }
}
