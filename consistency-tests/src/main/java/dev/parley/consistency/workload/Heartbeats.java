package dev.parley.consistency.workload;

import dev.parley.consistency.checker.SingletonChecker.Write;
import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.client.Pages;
import dev.parley.consistency.client.Reply;
import dev.parley.consistency.json.Json;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Singletons of the kind {@code heartbeat}. The history of a key keeps every heartbeat that was accepted. */
public final class Heartbeats {
    private Heartbeats() {}

    static String key(String name) {
        return name + "/beats";
    }

    /** Registers a singleton, and returns whether it is registered, now or since before. */
    public static boolean register(NodeClient node, String name, Duration interval) {
        String body = "{\"name\":\"" + name
                + "\",\"kind\":\"heartbeat\",\"wait_for\":\"registered\",\"arguments\":{\"key\":\"" + key(name)
                + "\",\"interval_ms\":" + interval.toMillis() + "}}";
        return node.send("POST", "/v1/singletons", Map.of("Content-Type", "application/json"), body)
                .success();
    }

    /** Returns whether the singleton is certainly gone. */
    static boolean remove(NodeClient node, String name) {
        Reply reply = node.send("DELETE", "/v1/processes/" + name);
        return reply.success() || reply.status() == 404;
    }

    /**
     * Removes singletons at the end of a run, because other runs may follow on the same cluster.
     *
     * @param nodes empty if the run has not begun
     */
    static void removeAll(List<NodeClient> nodes, Stream<String> names) {
        if (nodes.isEmpty()) {
            return;
        }
        // Any node may be down, and a singleton that stays would write for ever.
        names.filter(name -> nodes.stream().noneMatch(node -> remove(node, name)))
                .forEach(name -> System.err.println(
                        "No node confirmed the removal of a singleton. Remove it with: parley process rm " + name));
    }

    /** Returns the heartbeats after a revision, oldest first; nothing when the node does not show all of them. */
    public static Optional<List<Write>> since(NodeClient node, String name, long revision) {
        Pages newestFirst = Pages.read(node, "/v1/history/" + NodeClient.encode(key(name)), "before");
        return newestFirst.complete()
                ? Optional.of(newestFirst.items().reversed().stream()
                        .map(Heartbeats::beat)
                        .filter(beat -> beat.revision() > revision)
                        .toList())
                : Optional.empty();
    }

    private static Write beat(Json item) {
        Json value = Store.item(item).value();
        return new Write(
                item.get("revision").asLong(0),
                value.get("token").asLong(0),
                value.get("node").asText());
    }
}
