package dev.parley.http.cli.moving.etcd;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/** A server of the etcd API with the newest state only. Any thread. */
class FakeEtcd implements Gateway {
    private static final ObjectMapper JSON = new ObjectMapper();

    final SortedMap<byte[], Item> items = new TreeMap<>(Arrays::compareUnsigned);
    final Map<Long, Long> leases = new HashMap<>();
    private final Map<String, Long> revisions = new HashMap<>();
    private long revision = 7;

    /** Reads at older revisions are refused. */
    private long compacted;

    /** So many transactions are taken; the next ones are not answered. */
    int transactionsLeft = Integer.MAX_VALUE;

    /** A read that begins outside this range is refused. */
    Range readable = Range.prefix("");

    synchronized void put(String key, String value) {
        revision++;
        put(new Item(key.getBytes(StandardCharsets.UTF_8), value.getBytes(StandardCharsets.UTF_8), 0));
    }

    void put(Item item) {
        items.put(item.key(), item);
        revisions.put(Arrays.toString(item.key()), revision);
    }

    synchronized void compact() {
        compacted = revision;
    }

    synchronized String value(String key) {
        Item item = items.get(key.getBytes(StandardCharsets.UTF_8));
        return item == null ? "" : new String(item.value(), StandardCharsets.UTF_8);
    }

    private long revisionOf(byte[] key) {
        return items.containsKey(key) ? revisions.getOrDefault(Arrays.toString(key), 0L) : 0;
    }

    List<String> keys() {
        return items.values().stream().map(Item::name).toList();
    }

    @Override
    public synchronized <T> T ask(String path, String body, Reader<T> reader) {
        try (var requests = JSON.readerFor(JsonNode.class).<JsonNode>readValues(body)) {
            JsonNode request = requests.next();
            return reader.read(List.of(answer(path, request)).iterator());
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    private JsonNode answer(String path, JsonNode request) throws IOException {
        ObjectNode answer = JSON.createObjectNode();
        switch (path) {
            case "/v3/kv/range" -> range(request, answer);
            case "/v3/kv/txn" -> transact(request, answer);
            case "/v3/watch" -> {
                long from = request.at("/create_request/start_revision").asLong();
                var events = answer.putObject("result").putArray("events");
                items.values().stream()
                        .filter(item -> revisionOf(item.key()) >= from)
                        .forEach(item -> describe(item, events.addObject().putObject("kv")));
            }
            case "/v3/lease/leases" -> {
                if (items.values().stream().anyMatch(item -> item.lease() != 0 && !readable.contains(item.key()))) {
                    throw new MovingFailure("refused: etcdserver: permission denied", false);
                }
                var ids = answer.putArray("leases");
                leases.keySet().forEach(id -> ids.addObject().put("ID", Long.toString(id)));
            }
            case "/v3/lease/timetolive" -> {
                Long ttl = leases.get(request.path("ID").asLong());
                answer.put("TTL", ttl == null ? "-1" : Long.toString(ttl - 1)).put("grantedTTL", String.valueOf(ttl));
            }
            case "/v3/lease/revoke" -> leases.remove(request.path("ID").asLong());
            case "/v3/lease/grant" ->
                leases.put(request.path("ID").asLong(), request.path("TTL").asLong());
            default -> throw new IllegalArgumentException(path);
        }
        answer.putObject("header").put("revision", Long.toString(revision));
        return answer;
    }

    private void describe(Item item, ObjectNode keyValue) {
        keyValue.put("key", item.key())
                .put("value", item.value())
                .put("lease", Long.toString(item.lease()))
                .put("mod_revision", Long.toString(revisionOf(item.key())));
    }

    private void range(JsonNode request, ObjectNode answer) throws IOException {
        if (!readable.contains(request.path("key").binaryValue())) {
            throw new MovingFailure("refused: etcdserver: permission denied", false);
        }
        long at = request.path("revision").asLong();
        if (at > 0 && at < compacted) {
            throw new MovingFailure("refused: etcdserver: mvcc: required revision has been compacted", false);
        }
        byte[] end = request.has("range_end") ? request.path("range_end").binaryValue() : null;
        var from = items.tailMap(request.path("key").binaryValue());
        var found = end == null || Arrays.equals(end, new byte[1]) ? from : from.headMap(end);
        long limit = request.path("limit").asLong(0);
        answer.put("count", Integer.toString(found.size())).put("more", limit > 0 && found.size() > limit);
        if (!request.path("count_only").asBoolean()) {
            var keyValues = answer.putArray("kvs");
            found.values().stream()
                    .limit(limit == 0 ? Long.MAX_VALUE : limit)
                    .forEach(item -> describe(item, keyValues.addObject()));
        }
    }

    private void transact(JsonNode request, ObjectNode answer) throws IOException {
        if (transactionsLeft-- <= 0) {
            throw new MovingFailure("no answer", true);
        }
        for (JsonNode comparison : request.path("compare")) {
            if (revisionOf(comparison.path("key").binaryValue())
                    != comparison.path("mod_revision").asLong()) {
                return;
            }
        }
        answer.put("succeeded", true);
        var responses = answer.putArray("responses");
        revision++;
        for (JsonNode operation : request.path("success")) {
            if (operation.has("request_range")) {
                Item item = items.get(operation.at("/request_range/key").binaryValue());
                var found = responses.addObject().putObject("response_range");
                if (item != null) {
                    describe(item, found.putArray("kvs").addObject());
                }
            } else if (operation.has("request_put")) {
                put(Item.of(operation.path("request_put")));
            } else {
                items.remove(operation.at("/request_delete_range/key").binaryValue());
            }
        }
    }
}
