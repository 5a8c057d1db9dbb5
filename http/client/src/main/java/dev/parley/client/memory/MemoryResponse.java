package dev.parley.client.memory;

import dev.parley.client.bind.VerbatimJson;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** @param body opens the content, which a replay does a second time */
record MemoryResponse(int status, Map<String, List<String>> headers, Supplier<InputStream> body) {
    static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }

    static MemoryResponse ok(JsonNode json) {
        return of(200, VerbatimJson.write(json));
    }

    static MemoryResponse empty(int status) {
        return of(status, new byte[0]);
    }

    static MemoryResponse of(int status, byte[] content) {
        return new MemoryResponse(status, Map.of(), () -> new ByteArrayInputStream(content));
    }

    /** Formats a server-sent event. */
    static String event(String name, long id, JsonNode data) {
        return "event: " + name + "\nid: " + id + "\ndata: " + data + "\n\n";
    }

    MemoryResponse with(String header, Object value) {
        Map<String, List<String>> more = new HashMap<>(headers);
        more.put(header, List.of(value.toString()));
        return new MemoryResponse(status, more, body);
    }
}
