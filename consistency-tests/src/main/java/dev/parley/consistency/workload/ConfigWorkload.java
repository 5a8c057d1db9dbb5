package dev.parley.consistency.workload;

import dev.parley.consistency.checker.Checker;
import dev.parley.consistency.checker.Checkers;
import dev.parley.consistency.client.ConfigHistory;
import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.client.Reply;
import dev.parley.consistency.json.Json;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Changes a few paths in three layers of one application, through every node and often with less time than the votes take. Each release spans several
 * layers. Finds changes that are committed after they were refused, without a majority, in part or out of order, nodes that do not show them, and reads of
 * all layers that show half a release. The comment of each change is its number, so that the history of every node tells which changes were committed.
 * The author cannot carry the number, because access control replaces the author with the name of the user.
 */
public final class ConfigWorkload implements Workload {
    static final String GUARANTEE =
            "configuration changes need a majority, and all nodes apply them atomically and in order";

    private static final List<String> LAYERS = List.of("_base", "prod", "eu");
    private static final int PATHS_PER_LAYER = 2;
    private static final Map<String, String> JSON = Map.of("Content-Type", "application/json");

    private final String application;
    private final String prefix;
    private final AtomicLong changes = new AtomicLong();

    public ConfigWorkload(String prefix) {
        this.application = prefix;
        this.prefix = prefix + "/";
    }

    @Override
    public Call next(int client, Random random) {
        String path = pathIn(LAYERS.get(random.nextInt(LAYERS.size())), random);
        String asked = "?timeout=" + (100 + random.nextInt(random.nextInt(3) == 0 ? 1_900 : 300)) + "ms&quorum="
                + (random.nextInt(3) == 0 ? "all" : "majority");
        return switch (random.nextInt(9)) {
            case 0 -> new Call("read", path, Json.NULL, node -> read(node, path));
            case 1, 2 -> new Call("layers", "", Json.NULL, this::layers);
            case 3 -> delete(path, asked);
            case 4, 5 -> release(random, asked);
            default -> set(path, asked);
        };
    }

    private String pathIn(String layer, Random random) {
        return prefix + layer + "/" + random.nextInt(PATHS_PER_LAYER);
    }

    private static String url(String path) {
        return NodeClient.key(path).replace("/v1/kv/", "/v1/config/");
    }

    private Call set(String path, String asked) {
        Json number = Json.of(changes.incrementAndGet());
        String target = url(path) + asked + "&comment=" + number.text();
        return change("set", number, Map.of(path, number), "PUT", target, number.text());
    }

    private Call delete(String path, String asked) {
        Json number = Json.of(changes.incrementAndGet());
        String target = url(path) + asked + "&comment=" + number.text();
        return change("delete", number, Map.of(path, Json.NULL), "DELETE", target, "");
    }

    /** Deletes a path in one layer and sets a path in each of the others, as one change. */
    private Call release(Random random, String asked) {
        Json number = Json.of(changes.incrementAndGet());
        String shrinking = LAYERS.get(random.nextInt(LAYERS.size()));
        Map<String, Json> values = new LinkedHashMap<>();
        for (String layer : LAYERS) {
            values.put(pathIn(layer, random), layer.equals(shrinking) ? Json.NULL : number);
        }
        List<Json> steps = new ArrayList<>();
        values.forEach((at, value) -> steps.add(Store.object(
                value.isNull()
                        ? Map.of("path", Json.of(at), "delete", Json.of(true))
                        : Map.of("path", Json.of(at), "value", value))));
        Json body = Store.object(Map.of("changes", new Json.Array(steps), "comment", Json.of(number.text())));
        return change("release", number, values, "POST", "/v1/config-releases" + asked, body.text());
    }

    private static Call change(
            String f, Json number, Map<String, Json> values, String method, String target, String body) {
        Json change = Store.object(Map.of("change", number, "values", Store.object(values)));
        return new Call(f, "", change, node -> {
            Reply reply = node.send(method, target, JSON, body);
            Completion completion = Completion.ofWrite(reply, change);
            return reply.success() ? voted(node, reply, completion.with("revision", revision(reply))) : completion;
        });
    }

    private static Json revision(Reply reply) {
        return Json.of(reply.header("parley-revision").map(Long::parseLong).orElse(0L));
    }

    /** Adds the number of acks and of voters, when the node still knows them. */
    private static Completion voted(NodeClient node, Reply reply, Completion completion) {
        String path = "/v1/config-proposals/" + reply.member("proposal").asText() + "?consistency=stale";
        Json proposal = node.send("GET", path).json();
        if (!(proposal.get("votes") instanceof Json.Obj(Map<String, Json> votes))) {
            return completion;
        }
        long acks = votes.values().stream()
                .filter(vote -> vote.get("vote").asText().equals("ack"))
                .count();
        int voters = proposal.get("voters").items().size();
        return completion.with("acks", Json.of(acks)).with("voters", Json.of(voters));
    }

    private static Completion read(NodeClient node, String path) {
        Reply reply = node.send("GET", url(path));
        if (reply.status() != 200 && reply.status() != 404) {
            return Completion.readFailed(reply);
        }
        return Completion.ok(reply.status() == 200 ? reply.json() : Json.NULL).with("revision", revision(reply));
    }

    /** Returns the entries by their whole paths. Layers that all applications share belong to the cluster's users, and are ignored. */
    private Completion layers(NodeClient node) {
        String profiles = String.join(",", LAYERS.subList(1, LAYERS.size()));
        Reply reply = node.send("GET", "/v1/config-apps/" + application + "?as=layers&profiles=" + profiles);
        if (reply.status() != 200) {
            return Completion.readFailed(reply);
        }
        Map<String, Json> values = new LinkedHashMap<>();
        for (Json layer : reply.member("layers").items()) {
            String layerPrefix = layer.get("prefix").asText();
            if (layerPrefix.startsWith(prefix)) {
                layer.get("entries").members().forEach((name, value) -> values.put(layerPrefix + name, value));
            }
        }
        return Completion.ok(Store.object(values)).with("revision", reply.member("revision"));
    }

    @Override
    public List<Call> lastReads() {
        return List.of(new Call("history", "", Json.NULL, this::history));
    }

    /** Everything that was committed, and the revision up to which something may be missing. */
    private Completion history(NodeClient node) {
        Optional<List<Json>> items = ConfigHistory.read(node, prefix);
        Optional<Long> compacted = ConfigHistory.compacted(node, prefix);
        if (items.isEmpty() || compacted.isEmpty()) {
            return Completion.fail(Json.NULL, "the node did not return its complete history");
        }
        Json entries =
                new Json.Array(items.get().stream().map(ConfigWorkload::entry).toList());
        return Completion.ok(entries).with("from", Json.of(compacted.get()));
    }

    private static Json entry(Json item) {
        String comment = item.get("comment").asText();
        Map<String, Json> members = new LinkedHashMap<>();
        members.put("revision", item.get("revision"));
        members.put("change", Json.of(comment.matches("[0-9]{1,18}") ? Long.parseLong(comment) : 0));
        members.put("path", item.get("path"));
        members.put("value", item.get("value"));
        return Store.object(members);
    }

    @Override
    public String guarantee() {
        return GUARANTEE;
    }

    @Override
    public List<RequiredOperation> requiredOperations() {
        return List.of(RequiredOperation.named("set", "delete", "release"), RequiredOperation.named("read", "layers"));
    }

    @Override
    public Checker checker() {
        return Checkers.named("config").orElseThrow();
    }
}
