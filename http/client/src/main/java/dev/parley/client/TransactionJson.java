package dev.parley.client;

import dev.parley.client.TransactionResult.Result;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Writes transactions and reads what they did. */
final class TransactionJson {
    private TransactionJson() {}

    static ObjectNode write(KeyTransaction transaction) {
        ObjectNode body = NodeReply.JSON.createObjectNode();
        ArrayNode compare = body.putArray("compare");
        transaction.checks().forEach(check -> write(compare.addObject().put("key", check.key()), check));
        operations(body.putArray("success"), transaction.success());
        operations(body.putArray("failure"), transaction.failure());
        return body;
    }

    /** Whether it could change something. */
    static boolean writes(KeyTransaction transaction) {
        return writes(transaction.success()) || writes(transaction.failure());
    }

    private static boolean writes(List<KeyOperation> operations) {
        return operations.stream()
                .anyMatch(each -> !(each instanceof KeyOperation.Get || each instanceof KeyOperation.List));
    }

    private static void write(ObjectNode compare, Check check) {
        if (check instanceof Check.Revision at) {
            compare.put("target", "mod_revision").put("op", "=").put("mod_revision", at.revision());
        } else if (check instanceof Check.Present) {
            compare.put("target", "version").put("op", ">").put("version", 0);
        } else if (check instanceof Check.Content content) {
            EntryJson.put(compare.put("target", "value").put("op", "="), content.value());
        }
    }

    private static void operations(ArrayNode into, List<KeyOperation> operations) {
        for (KeyOperation operation : operations) {
            ObjectNode object = into.addObject();
            if (operation instanceof KeyOperation.Put put) {
                ObjectNode fields = object.putObject("put").put("key", put.key());
                EntryJson.put(fields, put.value());
                fields.put("content_type", put.value().contentType());
                put.lease().ifPresent(lease -> fields.put("lease", lease.id()));
            } else if (operation instanceof KeyOperation.Get get) {
                object.putObject("get").put("key", get.key());
            } else if (operation instanceof KeyOperation.Delete delete) {
                object.putObject("delete").put("key", delete.key());
            } else if (operation instanceof KeyOperation.DeleteAll all) {
                range(object.putObject("delete"), all.keys());
            } else if (operation instanceof KeyOperation.List list) {
                range(object.putObject("range"), list.keys()).put("limit", list.limit());
            }
        }
    }

    private static ObjectNode range(ObjectNode into, Keys keys) {
        if (keys instanceof Keys.Prefixed all) {
            return into.put("prefix", all.prefix());
        }
        Keys.Between between = (Keys.Between) keys;
        return into.put("start", between.start()).put("end", between.end());
    }

    static TransactionResult read(JsonNode answer) {
        List<Result> results = new ArrayList<>();
        answer.path("results").forEach(result -> results.add(result(result)));
        return new TransactionResult(
                answer.path("succeeded").asBoolean(false),
                answer.path("revision").asLong(0),
                results);
    }

    private static Result result(JsonNode result) {
        if (result.has("get")) {
            JsonNode item = result.get("get").path("item");
            return new Result.Found(item.isObject() ? Optional.of(EntryJson.entry(item)) : Optional.empty());
        }
        if (result.has("delete")) {
            return new Result.Deleted(result.get("delete").path("deleted").asLong(0));
        }
        if (result.has("range")) {
            JsonNode range = result.get("range");
            return new Result.Listed(
                    EntryJson.entries(range.path("items")), range.path("more").asBoolean(false));
        }
        return new Result.Stored();
    }
}
