package dev.parley.http.cli.shared.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Reads the warnings that a node gives for a change of the configuration. */
public final class NodeWarnings {
    private NodeWarnings() {}

    /** @param response of a plan or a write */
    public static List<String> inBody(JsonNode response) {
        return messages(response.path("warnings"));
    }

    /** The response to a deletion has no body. */
    public static List<String> inHeader(NodeAnswer response) {
        return response.header("Parley-Warnings")
                .map(header -> messages(SharedJson.read(header.getBytes(StandardCharsets.UTF_8))))
                .orElse(List.of());
    }

    private static List<String> messages(JsonNode warnings) {
        return warnings.valueStream().map(NodeWarnings::message).toList();
    }

    static String message(JsonNode warning) {
        return printable(warning.path("message").asText());
    }

    /** A warning names paths, which may contain control characters. */
    public static String printable(String warning) {
        return warning.replaceAll("\\p{Cc}", "?");
    }
}
