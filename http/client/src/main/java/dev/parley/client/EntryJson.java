package dev.parley.client;

import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Keys and values as the API writes them. */
final class EntryJson {
    private EntryJson() {}

    static Entry entry(JsonNode item) {
        return new Entry(
                item.path("key").asString(""),
                value(item),
                item.path("mod_revision").asLong(0),
                item.path("create_revision").asLong(0),
                item.path("version").asLong(0));
    }

    static List<Entry> entries(JsonNode items) {
        List<Entry> entries = new ArrayList<>();
        items.forEach(item -> entries.add(entry(item)));
        return entries;
    }

    private static Value value(JsonNode item) {
        Value value = item.has("value_base64")
                ? Value.of(Base64.getDecoder().decode(item.get("value_base64").asString("")))
                : Value.of(item.path("value").asString(""));
        return value.as(item.path("content_type").asString(""));
    }

    static void put(ObjectNode into, Value value) {
        into.put("value_base64", Base64.getEncoder().encodeToString(value.shared()));
    }
}
