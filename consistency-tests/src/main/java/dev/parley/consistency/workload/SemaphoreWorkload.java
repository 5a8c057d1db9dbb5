package dev.parley.consistency.workload;

import dev.parley.consistency.checker.Checker;
import dev.parley.consistency.checker.Checkers;
import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.client.Reply;
import dev.parley.consistency.client.RequestLog;
import dev.parley.consistency.cluster.Polling;
import dev.parley.consistency.history.RecordedRequest;
import dev.parley.consistency.json.Json;
import dev.parley.consistency.workload.HealthyTime.Observation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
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
 * Clients take permits of a semaphore, or a lock in either mode, and give them back. Some queue two further clients behind the holders, and some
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
    private static final String FIRST = "first";
    private static final String SECOND = "second";

    /**
     * The ways in which a second waiter could pass a first one, which needs the whole lock or semaphore. Only these scripts judge the order,
     * because a client that merely holds does not know when its request reached the queue.
     */
    private enum Overtaking {
        /** A release could go to the wrong waiter. */
        EXCLUSIVE("locks", 1),
        /** On its arrival, the second waiter would fit beside the holders. */
        SHARED("locks", 2),
        /** Likewise, with one permit. */
        FREE_PERMIT("semaphores", 2),
        /** The second waiter would fit once one of the two holders has released its permit. */
        RELEASED_PERMIT("semaphores", 2);

        private final String collection;
        private final int holders;

        Overtaking(String collection, int holders) {
            this.collection = collection;
            this.holders = holders;
        }

        Optional<Store.Hold> acquire(NodeClient node, String name, String owner) {
            boolean isFirst = owner.equals(FIRST);
            return switch (this) {
                case EXCLUSIVE -> Lease.acquire(node, name, owner);
                case SHARED -> isFirst ? Lease.acquire(node, name, owner) : Lease.share(node, name, owner);
                case FREE_PERMIT, RELEASED_PERMIT -> {
                    int few = this == RELEASED_PERMIT && owner.equals(SECOND) ? 2 : 1;
                    yield Lease.permits(node, name, owner, isFirst ? PERMITS : few, PERMITS);
                }
            };
        }
    }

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
            Overtaking kind = Overtaking.values()[random.nextInt(Overtaking.values().length)];
            Json argument = Json.of(kind.name().toLowerCase(Locale.ROOT).replace('_', '-'));
            return new Call("queue", ownLock, argument, node -> queue(node, ownLock, kind));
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

    /**
     * The second waiter sends its request only when the node shows the first one in the queue. A waiter that loses its place gets no token,
     * so the first token must be the lower one, however slow the machine is.
     */
    private static Completion queue(NodeClient client, String name, Overtaking kind) {
        var log = new RequestLog();
        NodeClient node = client.loggingTo(log);
        List<Store.Hold> holds = new ArrayList<>();
        for (int holder = 1; holder <= kind.holders; holder++) {
            kind.acquire(node, name, "holder-" + holder).ifPresent(holds::add);
        }
        if (holds.size() < kind.holders) {
            holds.forEach(Store.Hold::release);
            return Completion.fail(Json.NULL, "not acquired");
        }
        String path = "/v1/" + kind.collection + "/" + name;
        List<CompletableFuture<Optional<Store.Hold>>> waiters = new ArrayList<>();
        boolean areQueued = true;
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (String owner : List.of(FIRST, SECOND)) {
                var waiter = CompletableFuture.supplyAsync(() -> released(kind.acquire(node, name, owner)), threads);
                waiters.add(waiter);
                areQueued &= Polling.await(() -> waiter.isDone() || isWaiting(node, path, owner), QUEUED_WITHIN);
            }
            holds.forEach(Store.Hold::release);
        }
        List<Long> tokens = waiters.stream()
                .flatMap(waiter -> waiter.join().stream())
                .map(Store.Hold::token)
                .toList();
        if (!areQueued || tokens.size() < waiters.size()) {
            return Completion.fail(Json.NULL, "the waiters did not both queue and get the lock");
        }
        Completion completion = Completion.ok(Json.array(Json.of(tokens.getFirst()), Json.of(tokens.getLast())));
        return tokens.getFirst() < tokens.getLast()
                ? completion
                : completion.with(RecordedRequest.FIELD, log.withViolationBy(SECOND));
    }

    private static Optional<Store.Hold> released(Optional<Store.Hold> held) {
        held.ifPresent(Store.Hold::release);
        return held;
    }

    private static boolean isWaiting(NodeClient node, String path, String owner) {
        return node.send("GET", path).member("waiting").items().stream()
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
