package dev.parley.consistency.workload;

import dev.parley.consistency.client.EtcdMessages;
import dev.parley.consistency.client.EventStream;
import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.client.Reply;
import dev.parley.consistency.client.Reply.Effect;
import dev.parley.consistency.json.Json;
import java.net.URI;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** The store by the API of etcd, as JSON. */
record EtcdStore(NodeClient node) implements Store {
    /** Of the errors by which a node refuses a request before it does anything: wrong arguments, unknown leases, limits, and a state that forbids it. */
    private static final Set<Long> REFUSALS = Set.of(3L, 5L, 7L, 8L, 9L, 11L, 12L);

    private static final long UNAVAILABLE = 14;

    private Reply call(String path, Map<String, Json> request) {
        return node.send("POST", "/v3/" + path, Map.of(), Store.object(request).text());
    }

    private static Effect effect(Reply reply) {
        if (!(reply instanceof Reply.Answer) || reply.success()) {
            return reply.effect();
        }
        long code = reply.member("code").asLong(0);
        // etcd also answers UNAVAILABLE to writes that it has proposed. Parley adds Retry-After to those that it has
        // refused.
        boolean refused = code == UNAVAILABLE && reply.header("retry-after").isPresent();
        return REFUSALS.contains(code) || refused ? Effect.NONE : Effect.UNKNOWN;
    }

    private static String describe(Reply reply) {
        return (reply.describe() + " " + reply.member("error").asText()).strip();
    }

    private static <T> Read<T> read(Reply reply, Function<Json, T> result) {
        return new Read<>(
                Optional.of(reply).filter(Reply::success).map(Reply::json).map(result), describe(reply));
    }

    private static Written written(Reply reply, Json version) {
        Json revision = reply.member("header").get("revision");
        boolean known = reply.success() && !revision.isNull();
        return new Written(
                effect(reply), describe(reply), known ? Json.of(EtcdMessages.number(revision)) : Json.NULL, version);
    }

    // -- keys -----------------------------------------------------------------------------------------------------

    private static Item first(Json range) {
        return range.get("kvs").items().stream()
                .findFirst()
                .map(found -> Store.item(EtcdMessages.item(found)))
                .orElse(Item.MISSING);
    }

    @Override
    public Read<Listing> snapshot(String key) {
        return read(
                call("kv/range", Map.of("key", EtcdMessages.bytes(key))),
                answer -> Listing.of(revision(answer), List.of(key), List.of(first(answer))));
    }

    @Override
    public Read<Listing> snapshot(List<String> keys) {
        List<Json> ranges = keys.stream()
                .map(key -> Store.object(Map.of("request_range", Store.object(Map.of("key", EtcdMessages.bytes(key))))))
                .toList();
        return read(call("kv/txn", Map.of("success", new Json.Array(ranges))), answer -> {
            List<Item> items = answer.get("responses").items().stream()
                    .map(response -> first(response.get("response_range")))
                    .toList();
            return Listing.of(revision(answer), keys, items);
        });
    }

    private static long revision(Json answer) {
        return EtcdMessages.number(answer.get("header").get("revision"));
    }

    private static Map<String, Json> below(String prefix) {
        char last = prefix.charAt(prefix.length() - 1);
        String end = prefix.substring(0, prefix.length() - 1) + (char) (last + 1);
        return Map.of("key", EtcdMessages.bytes(prefix), "range_end", EtcdMessages.bytes(end));
    }

    @Override
    public Read<Listing> list(String prefix) {
        return read(call("kv/range", below(prefix)), answer -> {
            Map<String, Item> items = new LinkedHashMap<>();
            answer.get("kvs").items().stream()
                    .map(EtcdMessages::item)
                    .forEach(item -> items.put(item.get("key").asText(), Store.item(item)));
            return new Listing(revision(answer), items);
        });
    }

    private static Map<String, Json> keyValue(String key, Json value) {
        return Map.of("key", EtcdMessages.bytes(key), "value", EtcdMessages.bytes(value.text()));
    }

    @Override
    public Written put(String key, Json value) {
        return written(call("kv/put", keyValue(key, value)), Json.NULL);
    }

    private static Json compare(String key, String target, String relation, String member, Json value) {
        return Store.object(Map.of(
                "key", EtcdMessages.bytes(key), "target", Json.of(target), "result", Json.of(relation), member, value));
    }

    private static Json unchanged(String key, long revision) {
        return compare(key, "MOD", "EQUAL", "mod_revision", Json.of(Long.toString(revision)));
    }

    private Written transaction(List<Json> compare, Map<String, Json> values) {
        List<Json> puts = new ArrayList<>();
        values.forEach((key, value) -> {
            Map<String, Json> put = new LinkedHashMap<>(keyValue(key, value));
            put.put("prev_kv", Json.of(true));
            puts.add(Store.object(Map.of("request_put", Store.object(put))));
        });
        Reply reply = call("kv/txn", Map.of("compare", new Json.Array(compare), "success", new Json.Array(puts)));
        if (reply.success() && !reply.member("succeeded").isTrue()) {
            return new Written(Effect.NONE, "compare failed", Json.NULL, Json.NULL);
        }
        List<Json> responses = reply.member("responses").items();
        return written(reply, responses.size() == 1 ? version(responses.getFirst()) : Json.NULL);
    }

    private static Json version(Json response) {
        Json before = response.get("response_put").get("prev_kv").get("version");
        return Json.of(EtcdMessages.number(before) + 1);
    }

    @Override
    public Written exchange(String key, Item before, Json value) {
        return transaction(List.of(unchanged(key, before.revision())), Map.of(key, value));
    }

    @Override
    public Written exchange(Map<String, Long> revisions, Map<String, Json> values) {
        List<Json> compare = new ArrayList<>();
        revisions.forEach((key, revision) -> compare.add(unchanged(key, revision)));
        return transaction(compare, values);
    }

    @Override
    public Written compareAndSet(String key, Json from, Json to) {
        Json compare = from.isNull()
                ? compare(key, "VERSION", "EQUAL", "version", Json.of("0"))
                : compare(key, "VALUE", "EQUAL", "value", EtcdMessages.bytes(from.text()));
        return transaction(List.of(compare), Map.of(key, to));
    }

    @Override
    public Written delete(String key) {
        return written(call("kv/deleterange", Map.of("key", EtcdMessages.bytes(key))), Json.NULL);
    }

    @Override
    public Written deleteAll(String prefix) {
        return written(call("kv/deleterange", below(prefix)), Json.NULL);
    }

    /** In the other form the client asks for a notice of progress, too. */
    @Override
    public EventStream.Session watch(
            EventStream streams, String prefix, long from, boolean otherForm, Duration time, long until) {
        Map<String, Json> create = new LinkedHashMap<>(below(prefix));
        create.put("start_revision", Json.of(Long.toString(from)));
        create.put("prev_kv", Json.of(true));
        String requests =
                Store.object(Map.of("create_request", Store.object(create))).text()
                        + (otherForm ? "{\"progress_request\":{}}" : "");
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(node.base() + "/v3/watch"))
                .POST(HttpRequest.BodyPublishers.ofString(requests));
        EventStream.Session session = streams.read(
                request,
                EtcdMessages.watch(from),
                time,
                message -> message.data().get("revision").asLong(0) >= until);
        List<EventStream.Message> messages = session.messages();
        return messages.size() == 1 && messages.getFirst().name().equals("lagged")
                ? new EventStream.Session(410, List.of(), messages.getFirst().data())
                : session;
    }

    @Override
    public Optional<String> leader() {
        Json status = call("maintenance/status", Map.of()).json();
        return Optional.of(status.get("leader").asText())
                .filter(leader -> !leader.isEmpty())
                .map(leader -> leader + " " + status.get("raftTerm").asText());
    }

    // -- leases ---------------------------------------------------------------------------------------------------

    @Override
    public Read<String> grant(Duration ttl) {
        return read(call("lease/grant", Map.of("TTL", Json.of(ttl.toSeconds()))), answer -> answer.get("ID")
                .asText());
    }

    @Override
    public Written put(String key, Json value, String lease) {
        Map<String, Json> put = new LinkedHashMap<>(keyValue(key, value));
        put.put("lease", Json.of(lease));
        return written(call("kv/put", put), Json.NULL);
    }

    /** A lease that is gone has no time to live. */
    @Override
    public Renewal keepAlive(String lease) {
        Json result = call("lease/keepalive", Map.of("ID", Json.of(lease))).member("result");
        return result.isNull() ? Renewal.UNKNOWN : result.get("TTL").isNull() ? Renewal.GONE : Renewal.KEPT;
    }

    @Override
    public boolean revoke(String lease) {
        return call("lease/revoke", Map.of("ID", Json.of(lease))).success();
    }

    // -- locks ----------------------------------------------------------------------------------------------------

    /** Locks of etcd have no owner but their lease. */
    @Override
    public Optional<Hold> lock(String name, String owner) {
        long sent = System.nanoTime();
        return grant(EtcdHold.TTL).result().flatMap(lease -> {
            Reply reply = call("lock/lock", Map.of("name", EtcdMessages.bytes(name), "lease", Json.of(lease)));
            if (!reply.success()) {
                revoke(lease);
                return Optional.empty();
            }
            long token = EtcdMessages.number(reply.member("header").get("revision"));
            return Optional.of(new EtcdHold(this, EtcdMessages.text(reply.member("key")), token, Timing.since(sent)));
        });
    }

    /**
     * A lock of etcd. Whoever has it made the oldest key below its name, and has it as long as this key is there.
     *
     * @param token the revision at which the client had the lock, because its key may be older than the hold before
     */
    private record EtcdHold(EtcdStore store, String lock, long token, Timing timing) implements Hold {
        /** The shortest lease that nodes grant by this API. */
        static final Duration TTL = Duration.ofSeconds(2);

        @Override
        public Duration ttl() {
            return TTL;
        }

        @Override
        public Written put(String key, Json value) {
            Json isThere = compare(lock, "CREATE", "GREATER", "create_revision", Json.of("0"));
            return store.transaction(List.of(isThere), Map.of(key, value));
        }

        @Override
        public boolean release() {
            return store.call("lock/unlock", Map.of("key", EtcdMessages.bytes(lock)))
                    .success();
        }
    }
}
