package dev.parley.http.cli.moving.etcd;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** What is asked of a server of the etcd API, be it etcd or Parley. Any thread. */
record EtcdServer(Gateway gateway) {
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

    private static ObjectNode over(Range range) {
        return JSON.objectNode().put("key", range.start()).put("range_end", range.end());
    }

    /** Reads the first key of the range, because the user may have no permission for any key outside it. */
    long revision(Range permitted) {
        ObjectNode nothing =
                JSON.objectNode().put("key", permitted.start()).put("limit", 1).put("keys_only", true);
        return gateway.ask("/v3/kv/range", nothing.toString())
                .at("/header/revision")
                .asLong(0);
    }

    long count(Range range) {
        return gateway.ask("/v3/kv/range", over(range).put("count_only", true).toString())
                .path("count")
                .asLong(0);
    }

    /** @param revision 0 for the newest */
    Page page(Range range, long revision, long limit) {
        JsonNode answer = gateway.ask(
                "/v3/kv/range",
                over(range).put("revision", revision).put("limit", limit).toString());
        List<Item> items = new ArrayList<>();
        answer.path("kvs").forEach(keyValue -> items.add(Item.of(keyValue)));
        return new Page(
                items,
                answer.path("more").asBoolean(false),
                answer.path("count").asLong(0));
    }

    /**
     * Sets and deletes keys at once, and each to what it is to be, so that it may be done again.
     *
     * @param guarded whether to change nothing if one of the keys is not any more what the changes say that they replace
     * @return the revision after it; empty when nothing was changed
     */
    OptionalLong write(Collection<Change> changes, boolean guarded) {
        ArrayNode comparisons = JSON.arrayNode();
        ArrayNode operations = JSON.arrayNode();
        for (Change change : changes) {
            if (guarded) {
                comparisons
                        .addObject()
                        .put("key", change.item().key())
                        .put("target", "MOD")
                        .put("result", "EQUAL")
                        .put("mod_revision", change.replaced());
            }
            ObjectNode operation = operations.addObject();
            if (change.isDeletion()) {
                operation
                        .putObject("request_delete_range")
                        .put("key", change.item().key());
            } else {
                operation
                        .putObject("request_put")
                        .put("key", change.item().key())
                        .put("value", change.item().value())
                        .put("lease", change.item().lease());
            }
        }
        ObjectNode transaction = JSON.objectNode();
        transaction.set("compare", comparisons);
        transaction.set("success", operations);
        JsonNode answer = gateway.ask("/v3/kv/txn", transaction.toString());
        return answer.path("succeeded").asBoolean(false)
                ? OptionalLong.of(answer.at("/header/revision").asLong(0))
                : OptionalLong.empty();
    }

    /** What the keys of some items are at one moment, in their order; empty for those that are not there. */
    List<Optional<Item>> items(List<Item> wanted) {
        ArrayNode operations = JSON.arrayNode();
        wanted.forEach(item -> operations.addObject().putObject("request_range").put("key", item.key()));
        ObjectNode transaction = JSON.objectNode();
        transaction.set("success", operations);
        List<Optional<Item>> items = new ArrayList<>();
        for (JsonNode response :
                gateway.ask("/v3/kv/txn", transaction.toString()).path("responses")) {
            JsonNode found = response.at("/response_range/kvs/0");
            items.add(found.isMissingNode() ? Optional.empty() : Optional.of(Item.of(found)));
        }
        return items;
    }

    List<Long> leases() {
        List<Long> leases = new ArrayList<>();
        gateway.ask("/v3/lease/leases", "{}")
                .path("leases")
                .forEach(lease -> leases.add(lease.path("ID").asLong(0)));
        return leases;
    }

    Optional<RemainingLease> lease(long id) {
        JsonNode answer = gateway.ask("/v3/lease/timetolive", lease("ID", id).toString());
        long left = answer.path("TTL").asLong(0);
        return left < 0
                ? Optional.empty()
                : Optional.of(new RemainingLease(id, answer.path("grantedTTL").asLong(0), left));
    }

    private static ObjectNode lease(String field, long id) {
        return JSON.objectNode().put(field, id);
    }

    /** Grants a lease without an owner, so that the client that held it in etcd can renew it. */
    void grant(long id, long ttl) {
        gateway.ask(
                "/v3/lease/grant",
                lease("ID", id).put("TTL", ttl).put("unowned", true).toString());
    }

    void revoke(long id) {
        gateway.ask("/v3/lease/revoke", lease("ID", id).toString());
    }

    void keepAlive(Collection<Long> leases) {
        String requests = leases.stream().map(id -> lease("ID", id).toString()).collect(Collectors.joining("\n"));
        gateway.ask("/v3/lease/keepalive", requests, messages -> {
            while (messages.hasNext()) {
                messages.next();
            }
            return true;
        });
    }
}
