package dev.parley.consistency.workload;

import dev.parley.consistency.checker.Checker;
import dev.parley.consistency.checker.Checkers;
import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.json.Json;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Clients contend for a name as a lock, a shared lock, a semaphore, an election and a supervised process, and then act like those of
 * {@link LockWorkload}. Finds a name that is held as two kinds at once.
 */
final class OneHolderWorkload implements Workload {
    static final String GUARANTEE =
            "a name is held as a lock, a semaphore, an election or a process, but never as two at once";

    private static final int NAMES = 3;

    /** Each claim is an operation of its own, so a run has no verdict unless all of them have succeeded. */
    private enum Claim {
        LOCK(1),
        // No run has that many clients.
        SHARED_LOCK(1_000_000),
        SEMAPHORE(2),
        ELECTION(1),
        PROCESS(1);

        private final int holdersMax;

        Claim(int holdersMax) {
            this.holdersMax = holdersMax;
        }

        Optional<Store.Hold> acquire(NodeClient node, String name, String owner) {
            return switch (this) {
                case LOCK -> Lease.acquire(node, name, owner);
                case SHARED_LOCK -> Lease.share(node, name, owner);
                case SEMAPHORE -> Lease.permits(node, name, owner, 1, holdersMax);
                case ELECTION -> Lease.stand(node, name, owner);
                case PROCESS -> ProcessHold.start(node, name);
            };
        }

        /** An exclusive holder of a lock takes the room of all shared ones. */
        Map<String, Json> room() {
            int limit = this == LOCK ? SHARED_LOCK.holdersMax : holdersMax;
            return Map.of("permits", Json.of(limit / holdersMax), "limit", Json.of(limit));
        }

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    private final List<String> names;
    private final AtomicLong owners = new AtomicLong();

    /** The names whose process a client is using. A second client would get the same process and the same token. */
    private final Set<String> supervised = ConcurrentHashMap.newKeySet();

    private List<NodeClient> nodes = List.of();

    OneHolderWorkload(String prefix) {
        this.names = IntStream.range(0, NAMES)
                .mapToObj(number -> prefix + "-name-" + number)
                .toList();
    }

    @Override
    public boolean prepare(List<NodeClient> all) {
        nodes = all;
        return true;
    }

    @Override
    public Call next(int client, Random random) {
        String name = names.get(random.nextInt(NAMES));
        Claim claim = Claim.values()[random.nextInt(Claim.values().length)];
        String owner = "c" + client + "-" + owners.incrementAndGet();
        boolean pauses = random.nextInt(12) == 0;
        return new Call(claim.toString(), name, Json.of(owner), node -> {
            if (claim == Claim.PROCESS && !supervised.add(name)) {
                return Completion.fail(Json.of(owner), "another client is using the process");
            }
            try {
                return claim.acquire(node, name, owner)
                        .map(held -> {
                            Map<String, Json> result =
                                    LockWorkload.writeAndRelease(held, name + "/value", owner, pauses, random);
                            result.putAll(claim.room());
                            return Completion.ok(Store.object(result));
                        })
                        .orElseGet(() -> Completion.fail(Json.of(owner), "not acquired"));
            } finally {
                if (claim == Claim.PROCESS) {
                    supervised.remove(name);
                }
            }
        });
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
        return List.of(RequiredOperation.named(
                Stream.of(Claim.values()).map(Claim::toString).toArray(String[]::new)));
    }

    @Override
    public Checker checker() {
        return Checkers.named("one-holder").orElseThrow();
    }

    @Override
    public void close() {
        Heartbeats.removeAll(nodes, names.stream());
    }
}
