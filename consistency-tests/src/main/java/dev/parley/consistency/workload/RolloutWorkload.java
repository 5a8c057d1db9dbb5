package dev.parley.consistency.workload;

import dev.parley.consistency.checker.Checker;
import dev.parley.consistency.checker.Checkers;
import dev.parley.consistency.client.ConfigHistory;
import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.client.Reply;
import dev.parley.consistency.json.Json;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Rolls out values of a few paths to the clients of zone a, then to those of zone b, and then to everybody, while clients of both zones read,
 * watch and reject them through any node. Finds clients that see a value that no stage gave them, or not one that it did, watches with gaps and
 * repeats, and rejections that stop nothing. Clients 4 to 7 each repeat one kind of {@link CanaryTrial} instead, and client 8 repeats
 * {@link FleetTrial}s.
 */
final class RolloutWorkload implements Workload {
    static final String GUARANTEE =
            "each client sees the value for its stage, and a stage passes only with healthy canaries";

    private static final int PATHS = 4;
    private static final int FIRST_TRIAL_CLIENT = 4;
    private static final List<CanaryTrial.Script> SCRIPTS = List.of(CanaryTrial.Script.values());
    private static final int FLEET_CLIENT = FIRST_TRIAL_CLIENT + SCRIPTS.size();
    private static final Map<String, String> JSON = Map.of("Content-Type", "application/json");
    private static final String STAGES =
            ",\"stages\":[{\"labels\":\"zone=a\",\"for\":\"1s\"},{\"labels\":\"zone=b\",\"for\":\"1s\"}]}";

    private final String prefix;
    private final String applicationPrefix;
    private final AtomicLong values = new AtomicLong();
    /** Where the watch of each client goes on. */
    private final Map<Integer, Long> next = new ConcurrentHashMap<>();

    private volatile List<NodeClient> nodes = List.of();

    RolloutWorkload(String prefix) {
        this.prefix = prefix + "/rollout/";
        this.applicationPrefix = prefix + "-trial-";
    }

    @Override
    public boolean prepare(List<NodeClient> all) {
        nodes = List.copyOf(all);
        return true;
    }

    @Override
    public Call next(int client, Random random) {
        if (client == FLEET_CLIENT) {
            return FleetTrial.call(applicationPrefix + values.incrementAndGet(), nodes, random);
        }
        int script = client - FIRST_TRIAL_CLIENT;
        if (script >= 0 && script < SCRIPTS.size()) {
            return CanaryTrial.call(SCRIPTS.get(script), applicationPrefix + values.incrementAndGet());
        }
        String path = prefix + random.nextInt(PATHS);
        String zone = client % 2 == 0 ? "a" : "b";
        String named = "client=c" + client + ",zone=" + zone;
        return switch (random.nextInt(12)) {
            // The other paths are in a roll-out most of the time, and then refuse a change.
            case 0 -> set(random.nextBoolean() ? path : prefix + "plain");
            case 1, 2 -> rollOut(path);
            case 3 -> new Call("reject", path, Json.of(zone), node -> reject(node, path, client, named));
            case 4, 5, 6, 7 -> new Call("watch", "", Json.of(zone), node -> watch(node, client, named));
            default -> new Call("read", path, Json.of(zone), node -> read(node, path, named));
        };
    }

    private static String url(String path) {
        return "/v1/config/" + path;
    }

    private Call set(String path) {
        Json value = Json.of(values.incrementAndGet());
        return new Call(
                "set",
                path,
                value,
                node -> Completion.ofWrite(node.send("PUT", url(path) + "?timeout=2s", JSON, value.text()), value));
    }

    private Call rollOut(String path) {
        Json value = Json.of(values.incrementAndGet());
        String changes = "{\"changes\":[{\"path\":" + Json.of(path).text() + ",\"value\":" + value.text() + "}]";
        return new Call(
                "rollout",
                path,
                value,
                node -> Completion.ofWrite(
                        node.send("POST", "/v1/config-rollouts?timeout=2s", JSON, changes + STAGES), value));
    }

    private static long revision(Reply reply, String header) {
        return reply.header(header)
                .map(text -> Long.parseLong(text.replace("\"", "")))
                .orElse(0L);
    }

    private static Completion read(NodeClient node, String path, String named) {
        Reply reply = node.send("GET", url(path) + "?" + named);
        if (reply.status() != 200 && reply.status() != 404) {
            return Completion.readFailed(reply);
        }
        return Completion.ok(reply.status() == 200 ? reply.json() : Json.NULL)
                .with("revision", Json.of(revision(reply, "parley-revision")))
                .with("tag", Json.of(revision(reply, "etag")));
    }

    /** Reads a value and refuses to run it. */
    private static Completion reject(NodeClient node, String path, int client, String named) {
        Reply read = node.send("GET", url(path) + "?" + named);
        if (read.status() != 200) {
            return Completion.readFailed(read);
        }
        long tag = revision(read, "etag");
        boolean unlisted = !isListedReader(node, "c" + client, "path=" + path + "&revision=" + tag + "&" + named);
        String body = "{\"client\":\"c" + client + "\",\"path\":"
                + Json.of(path).text() + ",\"revision\":" + tag + ",\"status\":\"rejected\"}";
        Reply reported = node.send("POST", "/v1/config-acks", JSON, body);
        return Completion.ofWrite(reported, read.json())
                .with("tag", Json.of(tag))
                .with("unlisted", Json.of(unlisted))
                .with("revision", Json.of(revision(reported, "parley-revision")));
    }

    /** Nodes record readers in the background. Until a roll-out lists a client, it cannot tell the client's report from an outsider's. */
    private static boolean isListedReader(NodeClient node, String client, String trialsQuery) {
        return node.send("GET", "/v1/config-trials?" + trialsQuery).member("rollouts").items().stream()
                .flatMap(id ->
                        node.send("GET", "/v1/config-rollouts/" + id.plainText()).member("reports").items().stream())
                .anyMatch(report -> report.get("client").asText().equals(client));
    }

    /** Asks for the next change behind the last one that the client knows, through whatever node. */
    private Completion watch(NodeClient node, int client, String named) {
        long from = next.getOrDefault(client, 1L);
        Reply reply = node.send(
                "GET",
                "/v1/config-watch?wait=300ms&from=" + from + "&prefix=" + NodeClient.encode(prefix) + "&" + named,
                Map.of("Accept", "application/json"),
                "");
        if (reply.status() == 410) {
            next.put(client, reply.member("compacted_revision").asLong(from));
        }
        long until = reply.member("next").asLong(0);
        if (reply.status() != 200 || until == 0) {
            return Completion.readFailed(reply);
        }
        next.put(client, until);
        return Completion.ok(reply.json()).with("from", Json.of(from));
    }

    @Override
    public List<Call> lastReads() {
        return List.of(new Call("history", "", Json.NULL, this::history));
    }

    private Completion history(NodeClient node) {
        Optional<Long> newest = ConfigHistory.newest(node, prefix);
        Optional<List<Json>> items = ConfigHistory.read(node, prefix);
        Optional<Long> compacted = ConfigHistory.compacted(node, prefix);
        if (newest.isEmpty() || items.isEmpty() || compacted.isEmpty()) {
            return Completion.fail(Json.NULL, "the node did not return its complete history");
        }
        List<Json> entries = items.get().stream().map(RolloutWorkload::entry).toList();
        return Completion.ok(new Json.Array(entries))
                .with("from", Json.of(compacted.get()))
                .with("until", Json.of(newest.get()));
    }

    private static Json entry(Json item) {
        Map<String, Json> members = new LinkedHashMap<>();
        for (String name : List.of("revision", "path", "type", "value", "state", "stage")) {
            members.put(name, item.get(name));
        }
        return new Json.Obj(members);
    }

    @Override
    public String guarantee() {
        return GUARANTEE;
    }

    @Override
    public List<RequiredOperation> requiredOperations() {
        return List.of(RequiredOperation.named("set", "rollout"), RequiredOperation.named("read"));
    }

    @Override
    public Checker checker() {
        return Checkers.named("rollout").orElseThrow();
    }

    /** Aborts the unfinished roll-outs, because those that no client reads any more would pause and wait for an operator. */
    @Override
    public void close() {
        if (nodes.isEmpty()) {
            return;
        }
        NodeClient node = nodes.getFirst();
        for (Json rollout :
                node.send("GET", "/v1/config-rollouts").member("items").items()) {
            String state = rollout.get("state").asText();
            boolean isOwn = rollout.get("paths").items().stream()
                    .map(Json::asText)
                    .anyMatch(path -> path.startsWith(prefix) || path.contains(applicationPrefix));
            if (isOwn && (state.equals("running") || state.equals("paused"))) {
                node.send("POST", "/v1/config-rollouts/" + rollout.get("id").plainText() + ":abort", JSON, "{}");
            }
        }
    }
}
