package dev.parley.client.memory;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/** Named items with revisions and a recent history, in the JSON of the API. */
final class MemoryKeyspace {
    private static final int HISTORY_REVISIONS_MAX = 10_000;

    private final String nameField;
    private final AtomicLong revision;
    private final Map<String, ObjectNode> items = new TreeMap<>();
    private final NavigableMap<Long, List<ObjectNode>> history = new TreeMap<>();
    private long forgottenUpTo;

    /**
     * @param nameField {@code key} or {@code path}
     * @param revision of the cluster, which the caller raises before each atomic change
     */
    MemoryKeyspace(String nameField, AtomicLong revision) {
        this.nameField = nameField;
        this.revision = revision;
    }

    /** Returns a missing node, all of whose numbers are 0, if there is no such item. */
    JsonNode get(String name) {
        JsonNode item = items.get(name);
        return item == null ? MissingNode.getInstance() : item;
    }

    /** @param range has a name, a {@code prefix}, or a {@code start} and an {@code end} */
    List<ObjectNode> select(JsonNode range) {
        return items.values().stream().filter(item -> contains(range, item)).toList();
    }

    private boolean contains(JsonNode range, JsonNode item) {
        String name = item.path(nameField).asString("");
        if (range.has("start")) {
            return name.compareTo(range.path("start").asString("")) >= 0
                    && name.compareTo(range.path("end").asString("")) < 0;
        }
        return range.has(nameField)
                ? name.equals(range.path(nameField).asString(""))
                : name.startsWith(range.path("prefix").asString(""));
    }

    void put(JsonNode fields) {
        String name = fields.path(nameField).asString("");
        ObjectNode item = ((ObjectNode) fields.deepCopy())
                .put("type", "put")
                .put("mod_revision", revision.get())
                .put("create_revision", get(name).path("create_revision").asLong(revision.get()))
                .put("version", get(name).path("version").asLong(0) + 1);
        items.put(name, item);
        remember(item);
    }

    int delete(JsonNode range) {
        List<ObjectNode> deleted = select(range);
        for (ObjectNode item : deleted) {
            items.remove(item.path(nameField).asString(""));
            remember(item.deepCopy().retain(nameField).put("type", "delete"));
        }
        return deleted.size();
    }

    private void remember(ObjectNode event) {
        history.computeIfAbsent(revision.get(), absent -> new ArrayList<>()).add(event);
        if (history.size() > HISTORY_REVISIONS_MAX) {
            forgottenUpTo = history.firstKey();
            history.remove(forgottenUpTo);
        }
    }

    long lastChange() {
        return history.isEmpty() ? 0 : history.lastKey();
    }

    /** The events of a range after a revision, as a watch sends them. */
    String eventsAfter(long seen, JsonNode range) {
        if (seen < forgottenUpTo) {
            return MemoryResponse.event(
                    "lagged", seen, MemoryResponse.object().put("compacted_revision", forgottenUpTo + 1));
        }
        StringBuilder text = new StringBuilder();
        history.tailMap(seen, false).forEach((at, events) -> {
            ObjectNode change = MemoryResponse.object().put("revision", at);
            events.stream().filter(event -> contains(range, event)).forEach(change.putArray("events")::add);
            text.append(change.path("events").isEmpty() ? "" : MemoryResponse.event("", at, change));
        });
        return text.toString();
    }

    /** Each call of the result returns the events since the previous call. */
    Supplier<String> watch(ObjectNode query) {
        var seen = new AtomicLong(query.path("from").asLong(revision.get() + 1) - 1);
        ObjectNode state = MemoryResponse.object();
        state.putArray("items").addAll(query.has("initial") ? select(query) : List.of());
        var opening = new AtomicReference<>(MemoryResponse.event("state", seen.get(), state)
                + MemoryResponse.event("bookmark", seen.get(), MemoryResponse.object()));
        return () -> opening.getAndSet("") + eventsAfter(seen.getAndAccumulate(revision.get(), Math::max), query);
    }
}
