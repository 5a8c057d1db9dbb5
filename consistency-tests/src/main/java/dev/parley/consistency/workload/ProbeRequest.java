package dev.parley.consistency.workload;

import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.client.Reply;
import java.util.HashMap;
import java.util.Map;

/** A request that a probe can send to any node, and more than once. */
record ProbeRequest(String method, String target, Map<String, String> headers, String body) {
    static ProbeRequest get(String target) {
        return new ProbeRequest("GET", target, Map.of(), "");
    }

    static ProbeRequest put(String target, String body) {
        return new ProbeRequest("PUT", target, Map.of(), doubleQuoted(body));
    }

    static ProbeRequest post(String target, String body) {
        return new ProbeRequest("POST", target, Map.of(), doubleQuoted(body));
    }

    static ProbeRequest delete(String target) {
        return new ProbeRequest("DELETE", target, Map.of(), "");
    }

    /** Scripts write JSON with single quotes, which need no escapes in Java. */
    static String doubleQuoted(String json) {
        return json.replace('\'', '"');
    }

    ProbeRequest with(String header, String value) {
        Map<String, String> all = new HashMap<>(headers);
        all.put(header, value);
        return new ProbeRequest(method, target, all, body);
    }

    Reply sendTo(NodeClient node) {
        return node.send(method, target, headers, body);
    }

    @Override
    public String toString() {
        return method + " " + target + (headers.isEmpty() ? "" : " with " + headers);
    }
}
