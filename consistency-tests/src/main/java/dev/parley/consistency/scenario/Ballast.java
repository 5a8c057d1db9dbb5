package dev.parley.consistency.scenario;

import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.client.Reply;
import dev.parley.consistency.cluster.ClusterException;
import dev.parley.consistency.cluster.Machine;
import dev.parley.consistency.cluster.Polling;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * More data than the block cache of one of the suite's nodes can hold, so that reading it makes the node go back to its disk. The keys are
 * deleted at once and read from the history, which keeps them out of the comparisons after each round.
 */
record Ballast(long revision) {
    static final int PARTS = 40;

    private static final int KEYS_PER_PART = 50;
    private static final String VALUE = "b".repeat(15_000);
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    static Ballast write(Machine node) {
        try (var client = new NodeClient(node, TIMEOUT)) {
            for (int part = 0; part < PARTS; part++) {
                load(node, "ballast/" + part + "/", KEYS_PER_PART, key -> VALUE);
            }
            long revision = succeed(client, "GET", "/v1/kv?count_only=true")
                    .member("revision")
                    .asLong(0);
            succeed(client, "DELETE", "/v1/kv?prefix=ballast/");
            return new Ballast(revision);
        }
    }

    /** Writes numbered keys in one request. The values must need no escaping in JSON. */
    static void load(Machine node, String prefix, int count, IntFunction<String> value) {
        String lines = IntStream.range(0, count)
                .mapToObj(
                        key -> "{\"put\":{\"key\":\"" + prefix + key + "\",\"value\":\"" + value.apply(key) + "\"}}\n")
                .collect(Collectors.joining());
        try (var client = new NodeClient(node, TIMEOUT)) {
            Polling.require(
                    () -> client.send("POST", "/v1/bulk", Map.of("Parley-Half-Duplex", "true"), lines)
                            .text()
                            .contains("\"applied\":" + count),
                    TIMEOUT,
                    "the keys below " + prefix + " were not written");
        }
    }

    private static Reply succeed(NodeClient client, String method, String path) {
        return Polling.find(() -> Optional.of(client.send(method, path)).filter(Reply::success), TIMEOUT)
                .orElseThrow(() -> new ClusterException(method + " " + path + " did not succeed"));
    }

    void read(NodeClient node, int part) {
        node.send("GET", "/v1/kv?consistency=stale&prefix=ballast/" + part + "/&revision=" + revision);
    }

    /** A cache spares recently used blocks, so this takes several passes. */
    void evictCache(NodeClient node) {
        IntStream.range(0, 3 * PARTS).forEach(read -> read(node, read % PARTS));
    }
}
