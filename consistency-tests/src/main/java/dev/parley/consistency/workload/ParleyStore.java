package dev.parley.consistency.workload;

import dev.parley.consistency.client.EventStream;
import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.client.Pages;
import dev.parley.consistency.client.Reply;
import dev.parley.consistency.json.Json;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The store by Parley's own API. */
record ParleyStore(NodeClient node) implements Store {
    private static final Map<String, String> JSON = Map.of("Content-Type", "application/json");

    @Override
    public Read<Listing> snapshot(String key) {
        Reply reply = node.send("GET", NodeClient.key(key));
        Optional<Item> item =
                switch (reply.status()) {
                    case 200 ->
                        Optional.of(new Item(
                                Store.value(reply.text()), number(reply, "etag"), number(reply, "parley-version")));
                    case 404 -> Optional.of(Item.MISSING);
                    default -> Optional.empty();
                };
        return new Read<>(
                item.map(found -> Listing.of(number(reply, "parley-revision"), List.of(key), List.of(found))),
                reply.describe());
    }

    private static long number(Reply reply, String header) {
        return reply.header(header)
                .map(text -> text.replace("\"", "").strip())
                .filter(text -> text.matches("[0-9]{1,18}"))
                .map(Long::parseLong)
                .orElse(-1L);
    }

    @Override
    public Read<Listing> snapshot(List<String> keys) {
        List<Json> gets = keys.stream()
                .map(key -> Store.object(Map.of("get", Store.object(Map.of("key", Json.of(key))))))
                .toList();
        Reply reply = txn(Store.object(Map.of("success", new Json.Array(gets))));
        if (!reply.success()) {
            return new Read<>(Optional.empty(), reply.describe());
        }
        List<Item> items = reply.member("results").items().stream()
                .map(result -> Store.item(result.get("get").get("item")))
                .toList();
        return new Read<>(Optional.of(Listing.of(reply.member("revision").asLong(-1), keys, items)), reply.describe());
    }

    @Override
    public Read<Listing> list(String prefix) {
        Pages pages = Pages.read(node, "/v1/kv?prefix=" + NodeClient.encode(prefix), "after");
        Map<String, Item> items = new LinkedHashMap<>();
        pages.items().forEach(item -> items.put(item.get("key").asText(), Store.item(item)));
        Listing listing = new Listing(pages.last().member("revision").asLong(0), items);
        return new Read<>(
                pages.complete() ? Optional.of(listing) : Optional.empty(),
                pages.last().describe());
    }

    /** Writes with headers that only this API has, such as an {@code Idempotency-Key}. */
    static Reply put(NodeClient node, String key, Json value, Map<String, String> headers) {
        return node.send("PUT", NodeClient.key(key), headers, value.text());
    }

    /** Returns the headers by which a write succeeds only when the key still has the revision of the item. */
    static Map<String, String> condition(Item item) {
        return item.revision() == 0 ? Map.of("If-None-Match", "*") : Map.of("If-Match", "\"" + item.revision() + "\"");
    }

    @Override
    public Written putWithin(Duration timeout, String key, Json value) {
        String target = NodeClient.key(key) + "?timeout=" + timeout.toMillis() + "ms";
        return written(node.send("PUT", target, Map.of(), value.text()));
    }

    @Override
    public Written put(String key, Json value) {
        return written(put(node, key, value, Map.of()));
    }

    @Override
    public Written exchange(String key, Item before, Json value) {
        return written(put(node, key, value, condition(before)));
    }

    static Written written(Reply reply) {
        return new Written(reply.effect(), reply.describe(), reply.member("revision"), reply.member("version"));
    }

    @Override
    public Written exchange(Map<String, Long> revisions, Map<String, Json> values) {
        List<Json> compare = new ArrayList<>();
        revisions.forEach((key, revision) -> compare.add(compare(key, "mod_revision", Json.of(revision))));
        return exchange(compare, values);
    }

    @Override
    public Written compareAndSet(String key, Json from, Json to) {
        Json compare =
                from.isNull() ? compare(key, "version", Json.of(0)) : compare(key, "value", Json.of(from.text()));
        return exchange(List.of(compare), Map.of(key, to));
    }

    private static Json compare(String key, String target, Json value) {
        return Store.object(Map.of("key", Json.of(key), "target", Json.of(target), "op", Json.of("="), target, value));
    }

    private Written exchange(List<Json> compare, Map<String, Json> values) {
        List<Json> puts = new ArrayList<>();
        values.forEach((key, value) -> puts.add(Store.object(
                Map.of("put", Store.object(Map.of("key", Json.of(key), "value", Json.of(value.text())))))));
        Reply reply = txn(Store.object(Map.of("compare", new Json.Array(compare), "success", new Json.Array(puts))));
        return reply.success() && !reply.member("succeeded").isTrue()
                ? new Written(Reply.Effect.NONE, "compare failed", Json.NULL, Json.NULL)
                : written(reply);
    }

    private Reply txn(Json request) {
        return node.send("POST", "/v1/txn", JSON, request.text());
    }

    @Override
    public Written delete(String key) {
        return written(node.send("DELETE", NodeClient.key(key)));
    }

    @Override
    public Written deleteAll(String prefix) {
        return written(node.send("DELETE", "/v1/kv?prefix=" + NodeClient.encode(prefix)));
    }

    /** The beginning is a parameter, or in the other form the {@code Last-Event-ID} before it. */
    @Override
    public EventStream.Session watch(
            EventStream streams, String prefix, long from, boolean otherForm, Duration time, long until) {
        String query = "/v1/watch?prev=true&prefix=" + NodeClient.encode(prefix) + (otherForm ? "" : "&from=" + from);
        Map<String, String> headers = otherForm ? Map.of("Last-Event-ID", Long.toString(from - 1)) : Map.of();
        return streams.read(
                URI.create(node.base() + query),
                headers,
                time,
                message -> message.data().get("revision").asLong(0) >= until);
    }

    @Override
    public Optional<String> leader() {
        return Optional.of(node.send("GET", "/v1/leader").member("epoch").asText())
                .filter(epoch -> !epoch.isEmpty());
    }

    @Override
    public Read<String> grant(Duration ttl) {
        Reply reply = node.send("POST", "/v1/leases", JSON, "{\"ttl\":\"" + ttl.toSeconds() + "s\"}");
        return new Read<>(Optional.of(reply.member("id").asText()).filter(id -> !id.isEmpty()), reply.describe());
    }

    @Override
    public Written put(String key, Json value, String lease) {
        return written(node.send("PUT", NodeClient.key(key) + "?lease=" + lease, Map.of(), value.text()));
    }

    @Override
    public Renewal keepAlive(String lease) {
        Reply reply = node.send("POST", "/v1/leases/" + lease + ":keepalive");
        return reply.status() == 404 ? Renewal.GONE : reply.success() ? Renewal.KEPT : Renewal.UNKNOWN;
    }

    @Override
    public boolean revoke(String lease) {
        return node.send("DELETE", "/v1/leases/" + lease).status() == 204;
    }

    @Override
    public Optional<Hold> lock(String name, String owner) {
        return Lease.acquire(node, name, owner);
    }
}
