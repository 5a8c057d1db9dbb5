package dev.parley.consistency.workload;

import dev.parley.consistency.checker.Checker;
import dev.parley.consistency.checker.Checkers;
import dev.parley.consistency.client.EventStream;
import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.cluster.ClusterCredentials;
import dev.parley.consistency.json.Json;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/**
 * Watchers of one prefix, while other clients write below it. A watcher reads a stream for about a second, disconnects at any event, and continues after the
 * last revision it saw at the node of another client, in both ways that the API has. At the end every node is asked for the whole stream.
 * Clients also read one key, two keys in a transaction, or the whole prefix, and record the revision that the response names.
 */
final class WatchWorkload implements Workload {
    static final String GUARANTEE = "watchers get every event once and in order, and reads match their revision";

    private static final int KEYS = 12;
    private static final int WATCHERS = 3;
    private static final Duration SESSION = Duration.ofMillis(700);
    private static final Duration LAST_SESSION = Duration.ofSeconds(20);

    private final String prefix;
    private final AtomicLong values = new AtomicLong();
    private final Map<String, Long> next = new ConcurrentHashMap<>();
    /** The watchers that no client is using. A client that takes one connects it to the client's own node. */
    private final Queue<String> watchers = new ConcurrentLinkedQueue<>();

    private final Map<ClusterCredentials, EventStream> streams = new ConcurrentHashMap<>();

    WatchWorkload(String prefix) {
        this.prefix = prefix + "/watched/";
        for (int i = 1; i <= WATCHERS; i++) {
            watchers.add("w" + i);
        }
    }

    @Override
    public Call next(int client, Random random) {
        Optional<String> watcher = random.nextInt(4) == 0 ? Optional.ofNullable(watchers.poll()) : Optional.empty();
        if (watcher.isPresent()) {
            return watch(watcher.get(), random.nextBoolean(), random.nextInt(3) == 0);
        }
        String key = prefix + random.nextInt(KEYS);
        String other = prefix + "x" + random.nextInt(KEYS);
        Json value = Json.of(values.incrementAndGet());
        return switch (random.nextInt(9)) {
            case 0 ->
                new Call("delete", key, Json.NULL, node -> Store.of(node)
                        .delete(key)
                        .completion(Json.NULL));
            case 1 -> transact(key, other, value);
            case 2 -> read("get", List.of(key), store -> store.snapshot(key));
            case 3 -> read("get-all", List.of(key, other), store -> store.snapshot(List.of(key, other)));
            case 4 -> read("list", List.of(), store -> store.list(prefix));
            default ->
                new Call("write", key, value, node -> Store.of(node)
                        .put(key, value)
                        .numbered(value));
        };
    }

    private static Call read(String f, List<String> keys, Function<Store, Store.Read<Store.Listing>> request) {
        Json argument = new Json.Array(keys.stream().map(Json::of).toList());
        return new Call(
                f, "", argument, node -> request.apply(Store.of(node)).then(argument, WatchWorkload::completion));
    }

    /** Values are recorded as text, as events have them. */
    private static Completion completion(Store.Listing listing) {
        Map<String, Json> items = new LinkedHashMap<>();
        listing.items()
                .forEach((key, item) -> items.put(
                        key,
                        Store.object(Map.of(
                                "value", Json.of(item.value().text()), "mod_revision", Json.of(item.revision())))));
        return Completion.ok(Store.object(items)).with("revision", Json.of(listing.revision()));
    }

    /** Writes two keys in one revision. */
    private static Call transact(String one, String other, Json value) {
        Map<String, Json> values = new LinkedHashMap<>();
        values.put(one, value);
        values.put(other, value);
        return new Call("write", one, value, node -> Store.of(node)
                .exchange(Map.of(), values)
                .numbered(value));
    }

    /** @param watcher no other client has it until the session ends */
    private Call watch(String watcher, boolean otherForm, boolean longer) {
        return new Call("watch", watcher, Json.NULL, node -> {
            try {
                long from = next.getOrDefault(watcher, 1L);
                Duration time = longer ? SESSION.multipliedBy(2) : SESSION;
                EventStream.Session session = session(node, from, otherForm, time, Long.MAX_VALUE);
                next.put(watcher, continuation(session, from));
                return completion(session, from);
            } finally {
                watchers.add(watcher);
            }
        });
    }

    private EventStream.Session session(NodeClient node, long from, boolean otherForm, Duration time, long until) {
        return Store.of(node)
                .watch(
                        streams.computeIfAbsent(node.credentials(), EventStream::new),
                        prefix,
                        from,
                        otherForm,
                        time,
                        until);
    }

    private static long revision(EventStream.Message message) {
        return message.data().get("revision").asLong(0);
    }

    /** Returns the revision to continue from: after the last message, or where the history begins when it was compacted. */
    private static long continuation(EventStream.Session session, long from) {
        if (session.status() == 410) {
            return session.refusal().get("compacted_revision").asLong(0);
        }
        long next = from;
        for (EventStream.Message message : session.messages()) {
            next = switch (message.name()) {
                case "", "bookmark" -> revision(message) + 1;
                case "lagged" -> message.data().get("compacted_revision").asLong(0);
                default -> next;
            };
        }
        return next;
    }

    private static Completion completion(EventStream.Session session, long from) {
        if (session.status() != 200) {
            return Completion.fail(Json.NULL, "status " + session.status()).with("from", Json.of(from));
        }
        List<Json> messages = new ArrayList<>();
        for (EventStream.Message message : session.messages()) {
            Map<String, Json> members = new LinkedHashMap<>();
            members.put("name", Json.of(message.name()));
            members.putAll(message.data().members());
            messages.add(new Json.Obj(members));
        }
        return Completion.ok(new Json.Array(messages)).with("from", Json.of(from));
    }

    /** Reads the whole stream of a node, up to a write that marks its end. */
    private Call log(int number) {
        return new Call("log", "log" + number, Json.NULL, node -> {
            Store.Written mark = Store.of(node).put(prefix + "end", Json.of(-values.incrementAndGet()));
            if (!mark.isDone()) {
                return Completion.fail(Json.NULL, mark.reply());
            }
            long until = mark.revision().asLong(0);
            EventStream.Session session = session(node, 1, false, LAST_SESSION, until);
            if (session.status() == 410) {
                long from = continuation(session, 1);
                return completion(session(node, from, false, LAST_SESSION, until), from)
                        .with("until", Json.of(until));
            }
            return completion(session, 1).with("until", Json.of(until));
        });
    }

    @Override
    public List<Call> lastReads() {
        return List.of(log(1));
    }

    @Override
    public String guarantee() {
        return GUARANTEE;
    }

    @Override
    public List<RequiredOperation> requiredOperations() {
        return List.of(RequiredOperation.named("write"), RequiredOperation.named("get", "get-all", "list"));
    }

    @Override
    public Checker checker() {
        return Checkers.named("watch").orElseThrow();
    }
}
