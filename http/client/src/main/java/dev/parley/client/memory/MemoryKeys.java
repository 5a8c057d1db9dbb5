package dev.parley.client.memory;

import java.util.Base64;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Serves keys and transactions. */
final class MemoryKeys {
    private final MemoryKeyspace keys;
    private final MemoryLeases leases;
    private final AtomicLong revision;

    MemoryKeys(MemoryKeyspace keys, MemoryLeases leases, AtomicLong revision) {
        this.keys = keys;
        this.leases = leases;
        this.revision = revision;
    }

    MemoryResponse serve(MemoryRequest request) {
        ObjectNode query = request.parameters();
        if (!request.rest().isEmpty()) {
            MemoryRules.checkKey(request.rest());
            MemoryRules.checkValue(request.raw().body());
            query.put("key", request.rest());
        } else if (!query.has("start")
                && (request.is("GET")
                        ? !query.has("prefix")
                        : request.parameter("prefix").isEmpty())) {
            throw new MemoryRefusal(400, "malformed-key");
        }
        if (request.is("GET")) {
            return query.has("key") ? read(keys.get(request.rest())) : MemoryResponse.ok(list(query));
        }
        request.checkPrecondition(keys.get(request.rest()).path("mod_revision").asLong(0));
        leases.requireIfNamed(query);
        if (query.has("ttl")) {
            query.put("lease", leases.grant(query, "malformed-parameter"));
        }
        revision.incrementAndGet();
        if (request.is("DELETE")) {
            int deleted = keys.delete(query);
            return MemoryResponse.ok(MemoryResponse.object().put("deleted", deleted))
                    .with("Parley-Deleted", deleted);
        }
        keys.put(query.put("content_type", request.header("Content-Type"))
                .put(
                        "value_base64",
                        Base64.getEncoder().encodeToString(request.raw().body())));
        return MemoryResponse.ok(query.retain("lease"));
    }

    private static MemoryResponse read(JsonNode item) {
        if (item.isMissingNode()) {
            throw new MemoryRefusal(404, "no-such-key");
        }
        MemoryResponse response = MemoryResponse.of(
                        200,
                        Base64.getDecoder().decode(item.path("value_base64").asString("")))
                .with("Content-Type", item.path("content_type").asString(""))
                .with("ETag", item.path("mod_revision"))
                .with("Parley-Create-Revision", item.path("create_revision"))
                .with("Parley-Version", item.path("version"));
        return item.has("lease")
                ? response.with("Parley-Lease", item.path("lease").asString(""))
                : response;
    }

    private ObjectNode list(JsonNode range) {
        List<ObjectNode> items = keys.select(range);
        int limit = range.path("limit").asInt(items.size());
        ObjectNode page =
                MemoryResponse.object().put("revision", revision.get()).put("more", items.size() > limit);
        items.stream().limit(limit).forEach(page.putArray("items")::add);
        return page;
    }

    MemoryResponse commit(JsonNode transaction) {
        MemoryRules.checkTransaction(transaction);
        boolean succeeded = true;
        for (JsonNode comparison : transaction.path("compare")) {
            succeeded &= holds(comparison, keys.get(comparison.path("key").asString("")));
        }
        JsonNode branch = transaction.path(succeeded ? "success" : "failure");
        branch.findValues("put").forEach(leases::requireIfNamed);
        if (branch.findValue("put") != null || branch.findValue("delete") != null) {
            revision.incrementAndGet();
        }
        ObjectNode response =
                MemoryResponse.object().put("succeeded", succeeded).put("revision", revision.get());
        ArrayNode results = response.putArray("results");
        branch.forEach(operation -> perform(operation, results.addObject()));
        return MemoryResponse.ok(response);
    }

    private static boolean holds(JsonNode comparison, JsonNode item) {
        return switch (comparison.path("target").asString("")) {
            case "value" -> comparison.path("value_base64").equals(item.path("value_base64"));
            case "version" ->
                item.path("version").asLong(0) > comparison.path("version").asLong(0);
            default ->
                item.path("mod_revision").asLong(0)
                        == comparison.path("mod_revision").asLong(0);
        };
    }

    private void perform(JsonNode operation, ObjectNode result) {
        if (operation.has("put")) {
            keys.put(operation.path("put"));
        } else if (operation.has("get")) {
            result.putObject("get")
                    .set("item", keys.get(operation.at("/get/key").asString("")));
        } else if (operation.has("delete")) {
            result.putObject("delete").put("deleted", keys.delete(operation.path("delete")));
        } else {
            result.set("range", list(operation.path("range")));
        }
    }
}
