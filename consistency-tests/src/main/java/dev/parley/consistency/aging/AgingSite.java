package dev.parley.consistency.aging;

import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.client.Reply;
import dev.parley.consistency.cluster.ClusterCredentials;
import dev.parley.consistency.cluster.Machine;
import dev.parley.consistency.cluster.Polling;
import dev.parley.consistency.json.Json;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;

/** The cluster on one day, as a client behind a load balancer sees it: each request goes to the next node. Thread-safe. */
final class AgingSite implements AutoCloseable {
    static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final List<NodeClient> nodes;
    private final Instant today;
    private final ThreadLocal<Integer> lastNode;

    AgingSite(List<Machine> machines, ClusterCredentials credentials, Instant today) {
        this.nodes = machines.stream()
                .map(machine -> new NodeClient(machine, credentials, TIMEOUT))
                .toList();
        this.today = today;
        this.lastNode = ThreadLocal.withInitial(
                () -> Math.floorMod(Thread.currentThread().threadId(), machines.size()));
    }

    int nodeCount() {
        return nodes.size();
    }

    /** Steps are months apart, so a day's tolerance tells them apart. */
    boolean isToday(Instant time) {
        return Duration.between(today, time).abs().toDays() == 0;
    }

    void requireToday(String what, Json time) {
        BrokenByAge.require(
                !time.isNull() && isToday(Instant.parse(time.asText())),
                what + " is dated " + time.text() + " on " + today);
    }

    /** Threads take their turns independently, so consecutive requests of one thread reach all nodes. */
    NodeClient nextNode() {
        lastNode.set((lastNode.get() + 1) % nodes.size());
        return nodes.get(lastNode.get());
    }

    /** Repeats a request at its node while that node is unavailable, because this soak does not judge availability. */
    Reply send(String method, String path, Map<String, String> headers, String body) {
        NodeClient node = nextNode();
        Map<String, String> all = new HashMap<>(headers);
        // A request for a token must not have this header, and a second token does no harm.
        if (!method.equals("GET") && !path.equals("/v1/access/tokens")) {
            all.put("Idempotency-Key", UUID.randomUUID().toString());
        }
        Supplier<Reply> request = () -> {
            Reply reply = node.send(method, path, all, body);
            // The proposal was aborted for good, and its key would only replay that.
            if (reply.describe().endsWith("too-few-votes")) {
                all.replace("Idempotency-Key", UUID.randomUUID().toString());
            }
            return reply;
        };
        return Polling.find(() -> Optional.of(request.get()).filter(AgingSite::isFinal), TIMEOUT)
                .orElseGet(request);
    }

    private static boolean isFinal(Reply reply) {
        return !Set.of(0, 429, 503, 504).contains(reply.status());
    }

    /** Sends a request that must succeed. The body is a format string with single quotes in place of double quotes. */
    Json call(String method, String path, String body, Object... arguments) {
        Reply reply = send(method, path, Map.of(), String.format(Locale.ROOT, body.replace('\'', '"'), arguments));
        if (!reply.success()) {
            throw new BrokenByAge(method + " " + path + " got " + reply.describe() + " "
                    + reply.member("detail").asText());
        }
        return reply.json();
    }

    Json get(String path) {
        return call("GET", path, "");
    }

    int status(String path) {
        return send("GET", path, Map.of(), "").status();
    }

    /** Repeats a check that sends one request, until it has passed at all nodes in a row. */
    void awaitEverywhere(Runnable check) {
        await(() -> nodes.forEach(node -> check.run()));
    }

    /** Repeats a check until it passes. After the timeout, its failure is thrown. */
    static void await(Runnable check) {
        if (!Polling.await(() -> passes(check), TIMEOUT)) {
            check.run();
        }
    }

    private static boolean passes(Runnable check) {
        try {
            check.run();
            return true;
        } catch (BrokenByAge notYet) {
            return false;
        }
    }

    /** Returns one field of each item of an array. */
    static List<String> column(Json array, String field) {
        return array.items().stream().map(item -> item.get(field).plainText()).toList();
    }

    @Override
    public void close() {
        nodes.forEach(NodeClient::close);
    }
}
