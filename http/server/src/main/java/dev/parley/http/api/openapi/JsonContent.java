package dev.parley.http.api.openapi;

import dev.parley.http.message.Answer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A generated client sends and parses JSON whenever it can, but its types are the union of all media types of a body. It would take a
 * listing for a page or a string, and compile no access to the items. So beside JSON, the other media types move to an extension.
 */
final class JsonContent {
    static final String OTHER_CONTENT = "x-other-content";

    private JsonContent() {}

    /** Changes the document, and returns it. */
    static ObjectNode preferIn(ObjectNode document) {
        for (JsonNode path : document.get("paths")) {
            for (JsonNode operation : path) {
                prefer(operation.path("requestBody"));
                operation.get("responses").forEach(JsonContent::prefer);
            }
        }
        return document;
    }

    private static void prefer(JsonNode requestOrResponse) {
        if (requestOrResponse instanceof ObjectNode body
                && body.get("content") instanceof ObjectNode content
                && content.has(Answer.JSON)
                && content.size() > 1) {
            body.putObject("content").set(Answer.JSON, content.remove(Answer.JSON));
            body.set(OTHER_CONTENT, content);
        }
    }
}
