package dev.parley.consistency.workload;

import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.client.Reply;
import dev.parley.consistency.json.Json;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * A lock of Parley, permits of a semaphore, or the term of an elected leader, with a lease of 1 s.
 *
 * @param path the URL path of the lock, the semaphore or the election
 * @param fence the name before the token in the header {@code Parley-Fence}
 */
record Lease(NodeClient node, String path, String fence, long token, Store.Timing timing) implements Store.Hold {
    private static final Map<String, String> JSON = Map.of("Content-Type", "application/json");
    private static final String TERMS = "\",\"ttl\":\"1s\",\"wait\":\"2s\"";

    static Optional<Store.Hold> acquire(NodeClient node, String lock, String owner) {
        return taken(node, "/v1/locks/" + lock, lock, "{\"owner\":\"" + owner + TERMS + "}");
    }

    /** As {@link #acquire}, in the mode {@code shared}. */
    static Optional<Store.Hold> share(NodeClient node, String lock, String owner) {
        return taken(node, "/v1/locks/" + lock, lock, "{\"owner\":\"" + owner + TERMS + ",\"mode\":\"shared\"}");
    }

    /** As {@link #acquire}, for some permits of a semaphore. */
    static Optional<Store.Hold> permits(NodeClient node, String semaphore, String owner, int permits, int limit) {
        String body = "{\"owner\":\"" + owner + TERMS + ",\"permits\":" + permits + ",\"limit\":" + limit + "}";
        return taken(node, "/v1/semaphores/" + semaphore, "semaphore/" + semaphore, body);
    }

    /** As {@link #acquire}, for the leadership of an election. */
    static Optional<Store.Hold> stand(NodeClient node, String election, String candidate) {
        String body = "{\"candidate\":\"" + candidate + TERMS + ",\"value\":\"" + candidate + "\"}";
        return taken(node, "/v1/elections/" + election, "election/" + election, body);
    }

    private static Optional<Store.Hold> taken(NodeClient node, String path, String fence, String body) {
        long sent = System.nanoTime();
        Reply reply = node.send("POST", path, JSON, body);
        return reply.success()
                ? Optional.of(new Lease(node, path, fence, reply.member("token").asLong(0), Store.Timing.since(sent)))
                : Optional.empty();
    }

    @Override
    public Duration ttl() {
        return Duration.ofSeconds(1);
    }

    @Override
    public Store.Written put(String key, Json value) {
        return ParleyStore.written(ParleyStore.put(node, key, value, Map.of("Parley-Fence", fence + ":" + token)));
    }

    @Override
    public boolean release() {
        return node.send("DELETE", path + "/holders/" + token).success();
    }
}
