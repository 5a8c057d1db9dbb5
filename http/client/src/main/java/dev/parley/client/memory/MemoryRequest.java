package dev.parley.client.memory;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.parley.client.bind.VerbatimJson;
import dev.parley.client.failover.ClientRequest;
import dev.parley.client.failover.NodeResponse;
import java.net.URI;
import java.net.URLDecoder;
import java.time.Duration;
import java.util.Objects;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A request, split as {@code /v1/<resource>/<rest>?<parameters>} and decoded. */
record MemoryRequest(ClientRequest raw, String resource, String rest, ObjectNode parameters) {
    static MemoryRequest of(ClientRequest raw) {
        URI target = URI.create(raw.target());
        String[] path = target.getPath().replaceFirst("^/(v1/)?", "").split("/", 2);
        ObjectNode parameters = MemoryResponse.object();
        for (String parameter :
                Objects.requireNonNullElse(target.getRawQuery(), "").split("&", -1)) {
            String[] parts = parameter.split("=", 2);
            parameters.put(parts[0], parts.length > 1 ? URLDecoder.decode(parts[1], UTF_8) : "");
        }
        return new MemoryRequest(raw, path[0], path.length > 1 ? path[1] : "", parameters);
    }

    boolean is(String method) {
        return raw.method().equals(method);
    }

    String header(String name) {
        return raw.headers().getOrDefault(name, "");
    }

    String parameter(String name) {
        return parameters.path(name).asString("");
    }

    JsonNode json() {
        return VerbatimJson.parse(raw.body());
    }

    /** How long the client lets the request be held. */
    Duration hold() {
        return Duration.ofSeconds(Long.parseLong("0" + header("Prefer").replaceAll("\\D", "")));
    }

    static Duration duration(JsonNode millis) {
        return Duration.ofMillis(Long.parseLong(millis.asString("").replace("ms", "")));
    }

    /** @param revision that changed the item last, or 0 if it is missing */
    void checkPrecondition(long revision) {
        String expected = header("If-None-Match").equals("*") ? "0" : NodeResponse.unquote(header("If-Match"));
        if (!expected.isEmpty() && Long.parseLong(expected) != revision) {
            throw new MemoryRefusal(
                    412, "precondition-failed", MemoryResponse.object().put("revision", revision));
        }
    }
}
