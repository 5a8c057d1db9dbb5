package dev.parley.http.cli.shared.client;

import dev.parley.store.data.ControlCharacters;
import java.nio.charset.StandardCharsets;
import java.util.List;
import tools.jackson.databind.JsonNode;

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

    /** A warning names other users' paths, and often ends up in the log of a pipeline, where it must stay one line. */
    static String message(JsonNode warning) {
        return ControlCharacters.escape(warning.path("message").asString(""));
    }
}
