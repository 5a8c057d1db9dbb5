package dev.parley.consistency.workload;

import dev.parley.consistency.checker.Checker;
import dev.parley.consistency.checker.Checkers;
import dev.parley.consistency.client.ConfigHistory;
import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.client.Reply;
import dev.parley.consistency.history.HistoryEvent;
import dev.parley.consistency.json.Json;
import dev.parley.consistency.workload.ConfigWatches.Form;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/**
 * Changes a few paths in three layers of one application, through every node and often with less time than the votes take. Each release spans several
 * layers. Finds changes that are committed after they were refused, without a majority, in part or out of order, nodes that do not show them, and reads of
 * all layers that show half a release. Some changes have preconditions, rollbacks race with the other changes, and watches follow them all.
 * The comment of each change is its number, so that the history of every node tells which changes were committed.
 * The author cannot carry the number, because access control replaces the author with the name of the user.
 */
public final class ConfigWorkload implements Workload {
    static final String GUARANTEE =
            "configuration changes need a majority, are atomic and serializable, and reach every watch in order";

    private static final List<String> LAYERS = List.of("_base", "prod", "eu");
    private static final int PATHS_PER_LAYER = 2;
    private static final int RECENT_CHANGES = 8;
    private static final Map<String, String> JSON = Map.of("Content-Type", "application/json");

    private final String application;
    private final String prefix;
    private final AtomicLong changes = new AtomicLong();
    private final VoteTimeout voteTimeout = new VoteTimeout();

    /** The revision of the last acknowledged put to each path, or 0 after a deletion. Other clients' changes make it stale, as intended. */
    private final Map<String, Long> modRevisions = new ConcurrentHashMap<>();

    private final ConcurrentSkipListSet<Long> committed = new ConcurrentSkipListSet<>();
    private final AtomicBoolean hasJudgedCutOff = new AtomicBoolean();
    private volatile long firstRevision = 1;
    private volatile Optional<ConfigWatches> watches = Optional.empty();

    public ConfigWorkload(String prefix) {
        this.application = prefix;
        this.prefix = prefix + "/";
    }

    @Override
    public boolean prepare(List<NodeClient> nodes) {
        Optional<Long> newest = ConfigHistory.newest(nodes.getFirst(), prefix);
        if (newest.isPresent()) {
            firstRevision = newest.get() + 1;
            watches = Optional.of(new ConfigWatches(prefix, nodes.getFirst().credentials()));
        }
        return newest.isPresent();
    }

    @Override
    public Call next(int client, Random random) {
        String path = pathIn(LAYERS.get(random.nextInt(LAYERS.size())), random);
        String quorum = "ms&quorum=" + (random.nextInt(3) == 0 ? "all" : "majority");
        String asked = "?timeout=" + (100 + random.nextInt(random.nextInt(3) == 0 ? 1_900 : 300)) + quorum;
        boolean isConditional = random.nextInt(3) == 0;
        return switch (random.nextInt(12)) {
            case 0 -> new Call("read", path, Json.NULL, node -> read(node, path));
            case 1, 2 -> new Call("layers", "", Json.NULL, this::layers);
            case 3 -> single("delete", path, asked, isConditional);
            case 4, 5 -> release(random, asked, isConditional);
            case 6 -> rollback(recentRevision(random), asked);
            case 7 -> watch(random);
            case 8, 9 -> aimed(single("set", path, "?timeout=" + voteTimeout.nextMillis(random) + quorum, false));
            default -> single("set", path, asked, isConditional);
        };
    }

    /** Lets the outcome of a change correct the timeout of the next one. */
    private Call aimed(Call change) {
        return new Call(change.f(), change.key(), change.value(), node -> {
            Completion completion = change.perform().apply(node);
            voteTimeout.record(completion.type() == HistoryEvent.Type.OK);
            return completion;
        });
    }

    private String pathIn(String layer, Random random) {
        return prefix + layer + "/" + random.nextInt(PATHS_PER_LAYER);
    }

    /** Returns the revision of one of the last changes, or the revision before the run. */
    private long recentRevision(Random random) {
        return committed.descendingSet().stream()
                .skip(random.nextInt(RECENT_CHANGES))
                .findFirst()
                .orElse(firstRevision - 1);
    }

    private static String url(String path) {
        return NodeClient.key(path).replace("/v1/kv/", "/v1/config/");
    }

    private Call single(String f, String path, String asked, boolean isConditional) {
        Json number = Json.of(changes.incrementAndGet());
        boolean isSet = f.equals("set");
        Map<String, Json> input = input(number, Map.of(path, isSet ? number : Json.NULL));
        Map<String, String> headers = new HashMap<>(JSON);
        long expected = modRevisions.getOrDefault(path, 0L);
        if (isConditional && (isSet || expected > 0)) {
            input.put("if_revision", Json.of(expected));
            headers.putAll(ParleyStore.condition(new Store.Item(Json.NULL, expected, 0)));
        }
        String target = url(path) + asked + "&comment=" + number.text();
        return change(f, input, node -> node.send(isSet ? "PUT" : "DELETE", target, headers, number.text()));
    }

    /** Deletes a path in one layer and sets a path in each of the others, as one change. */
    private Call release(Random random, String asked, boolean isConditional) {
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
        Map<String, Json> input = input(number, values);
        Map<String, Json> body = new HashMap<>(Map.of("changes", new Json.Array(steps)));
        Json since = Json.of(recentRevision(random));
        if (isConditional) {
            Json layer = Json.of(prefix + shrinking + "/");
            input.putAll(Map.of("unchanged", layer, "since", since));
            body.put("unchanged", Store.object(Map.of("prefixes", Json.array(layer), "since", since)));
        }
        return post("release", input, "/v1/config-releases" + asked, number, body);
    }

    private Call rollback(long revision, String asked) {
        Json number = Json.of(changes.incrementAndGet());
        Map<String, Json> input = input(number, Map.of());
        input.put("to", Json.of(revision));
        Map<String, Json> body = new HashMap<>(Map.of("prefix", Json.of(prefix), "revision", Json.of(revision)));
        return post("rollback", input, "/v1/config-rollbacks" + asked, number, body);
    }

    private static Map<String, Json> input(Json number, Map<String, Json> values) {
        return new TreeMap<>(Map.of("change", number, "values", Store.object(values)));
    }

    private Call post(String f, Map<String, Json> input, String target, Json number, Map<String, Json> body) {
        body.put("comment", Json.of(number.text()));
        String text = Store.object(body).text();
        return change(f, input, node -> node.send("POST", target, JSON, text));
    }

    private Call change(String f, Map<String, Json> input, Function<NodeClient, Reply> request) {
        Json change = Store.object(input);
        return new Call(f, "", change, node -> {
            Reply reply = request.apply(node);
            Completion completion = Completion.ofWrite(reply, change);
            // A rollback that finds nothing to restore proposes nothing.
            if (!reply.success()
                    || f.equals("rollback") && reply.member("proposal").isNull()) {
                return completion;
            }
            long revision = revision(reply).asLong(0);
            committed.add(revision);
            change.get("values")
                    .members()
                    .forEach((path, value) -> modRevisions.put(path, value.isNull() ? 0 : revision));
            return voted(node, reply, completion.with("revision", revision(reply)));
        });
    }

    private Call watch(Random random) {
        Form form = Form.values()[random.nextInt(Form.values().length)];
        long from = recentRevision(random) + 1;
        return new Call("watch", "", Json.of(form.name().toLowerCase(Locale.ROOT)), node -> watches.orElseThrow()
                .watch(node, form, from));
    }

    /** A node takes 20 s to send its watchers away, so a run waits for that only once. */
    @Override
    public List<OutageCheck> duringOutage(NodeClient victim, NodeClient survivor) {
        if (hasJudgedCutOff.get() || victim.send("GET", "/livez").status() != 200) {
            return List.of();
        }
        Call cutOff = new Call("cut-off", "", Json.of(victim.name()), node -> {
            Map<String, Json> wait = watches.orElseThrow().awaitEnd(node, firstRevision);
            hasJudgedCutOff.set(!Json.of(0).equals(wait.get("healthy_ms")));
            return Completion.ok(Store.object(wait));
        });
        return List.of(new OutageCheck(cutOff, victim));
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
        return List.of(
                new Call("history", "", Json.NULL, this::history),
                new Call("watch", "", Json.of("all"), this::watchAll));
    }

    private Completion watchAll(NodeClient node) {
        Optional<List<Json>> history = ConfigHistory.read(node, prefix).filter(items -> !items.isEmpty());
        if (history.isEmpty()) {
            return Completion.fail(Json.NULL, "the node did not return any change");
        }
        long newest = history.get().getLast().get("revision").asLong(0);
        long from =
                Math.max(firstRevision, ConfigHistory.compacted(node, prefix).orElse(0L) + 1);
        return watches.orElseThrow().watchThrough(node, from, newest);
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

    @Override
    public void close() {
        watches.ifPresent(ConfigWatches::close);
    }
}
