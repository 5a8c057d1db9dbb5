package dev.parley.consistency.workload;

import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.cluster.Polling;
import dev.parley.consistency.json.Json;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/** A supervised process that holds its name, with a client that writes under the token of the process's instance. */
final class ProcessHold implements Store.Hold {
    private static final Duration HEARTBEAT_INTERVAL = Duration.ofMillis(500);
    private static final Duration PLACED_WITHIN = Duration.ofSeconds(3);

    private final Lease fenced;
    private final String name;
    private long confirmedNanos;

    private ProcessHold(Lease fenced, String name) {
        this.fenced = fenced;
        this.name = name;
        this.confirmedNanos = fenced.timing().granted();
    }

    /** Registers a process and waits for its token. It first removes a process whose removal has failed, so that the token is a new one. */
    static Optional<Store.Hold> start(NodeClient node, String name) {
        long sent = System.nanoTime();
        if (!Heartbeats.remove(node, name)) {
            return Optional.empty();
        }
        String path = "/v1/processes/" + name;
        var token = new AtomicLong();
        if (Heartbeats.register(node, name, HEARTBEAT_INTERVAL)) {
            Polling.await(
                    () -> {
                        token.set(currentToken(node.send("GET", path).json()));
                        return token.get() > 0;
                    },
                    PLACED_WITHIN);
        }
        if (token.get() == 0) {
            Heartbeats.remove(node, name);
            return Optional.empty();
        }
        var fenced = new Lease(node, path, "process/" + name, token.get(), Store.Timing.since(sent));
        return Optional.of(new ProcessHold(fenced, name));
    }

    /** Returns 0 without an instance. While the instance of a removed process is stopping, its successor shows that instance's token. */
    private static long currentToken(Json process) {
        return Set.of("starting", "running").contains(process.get("state").asText())
                ? process.get("token").asLong(0)
                : 0;
    }

    @Override
    public long token() {
        return fenced.token();
    }

    /** A process has no lease, so it keeps its name while the client pauses for as long as the holder of a lease would. */
    @Override
    public Duration ttl() {
        return fenced.ttl();
    }

    @Override
    public Store.Written put(String key, Json value) {
        long sent = System.nanoTime();
        Store.Written written = fenced.put(key, value);
        if (written.isDone()) {
            confirmedNanos = sent;
        }
        return written;
    }

    @Override
    public boolean release() {
        return Heartbeats.remove(fenced.node(), name);
    }

    @Override
    public Store.Timing timing() {
        return fenced.timing();
    }

    /** An instance can lose its node at any moment, so only an accepted write proves that it still had the name. */
    @Override
    public Json heldUntilNow() {
        return Store.object(Map.of("from", Json.of(timing().granted()), "until", Json.of(confirmedNanos)));
    }
}
