package dev.parley.client.failover;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import tools.jackson.databind.JsonNode;

/**
 * A request that any node can serve.
 *
 * @param target path and query, encoded
 */
public record ClientRequest(String method, String target, Map<String, String> headers, byte[] body, Effect effect) {
    /** Decides whether a request may be sent again after an attempt with an unknown outcome. */
    public enum Effect {
        READ,
        IDEMPOTENT_WRITE,
        UNREPEATABLE_WRITE
    }

    public static final String IDEMPOTENCY_KEY = "Idempotency-Key";

    public static ClientRequest get(String target) {
        return new ClientRequest("GET", target, Map.of(), new byte[0], Effect.READ);
    }

    /** The cluster does it once, however often it arrives. */
    public static ClientRequest write(String method, String target, byte[] body) {
        return again(method, target, body)
                .with(IDEMPOTENCY_KEY, UUID.randomUUID().toString());
    }

    public static ClientRequest write(String method, String target) {
        return write(method, target, new byte[0]);
    }

    public static ClientRequest post(String target, JsonNode body) {
        return write("POST", target, json(body)).with("Content-Type", "application/json");
    }

    /** To do it twice is the same as once. */
    public static ClientRequest again(String method, String target, byte[] body) {
        return new ClientRequest(method, target, Map.of(), body, Effect.IDEMPOTENT_WRITE);
    }

    public static byte[] json(JsonNode body) {
        return body.toString().getBytes(StandardCharsets.UTF_8);
    }

    public ClientRequest with(String header, String value) {
        Map<String, String> more = new TreeMap<>(headers);
        more.put(header, value);
        return new ClientRequest(method, target, more, body, effect);
    }

    /** @param revision that changed the item last; 0 if the item must not exist */
    public ClientRequest ifRevision(long revision) {
        return revision == 0 ? with("If-None-Match", "*") : with("If-Match", "\"" + revision + "\"");
    }

    public ClientRequest without(String header) {
        Map<String, String> fewer = new TreeMap<>(headers);
        fewer.remove(header);
        return new ClientRequest(method, target, fewer, body, effect);
    }

    /** @param parameter encoded */
    public ClientRequest withParameter(String parameter) {
        return new ClientRequest(
                method, target + (target.contains("?") ? "&" : "?") + parameter, headers, body, effect);
    }

    /** Makes the node give up before the client does, because the node knows whether the request was applied. */
    public ClientRequest withNodeTimeout(RequestTimeouts timeouts) {
        return withParameter("timeout=" + Math.max(timeouts.attempt().toMillis() * 3 / 4, 1) + "ms");
    }

    boolean changes() {
        return effect != Effect.READ;
    }

    boolean isRepeatable() {
        return effect != Effect.UNREPEATABLE_WRITE;
    }

    /**
     * A proxy may merge slashes and resolve dot segments, even encoded ones, which turns one key into another. Such a path is repeated
     * in a header, and the node refuses the request if the two differ.
     */
    ClientRequest withPathCheck() {
        int query = target.indexOf('?');
        String path = query < 0 ? target : target.substring(0, query);
        String decoded = path.replace("%2F", "/").replace("%2E", ".");
        return decoded.contains("//") || decoded.contains("/.") ? with("Parley-Path", path) : this;
    }

    /** Escapes everything that could mean something else in a path or a query. */
    public static String encode(String text) {
        // The encoder would write a question mark instead, and so name another key or lock.
        if (!StandardCharsets.UTF_8.newEncoder().canEncode(text)) {
            throw new IllegalArgumentException("the text contains half of a surrogate pair, which UTF-8 cannot encode");
        }
        return URLEncoder.encode(text, StandardCharsets.UTF_8)
                .replace("+", "%20")
                .replace("*", "%2A");
    }

    /** As {@link #encode}, but slashes stay; dots would be taken for a way through the path. */
    public static String path(String key) {
        return encode(key).replace("%2F", "/").replace(".", "%2E");
    }
}
