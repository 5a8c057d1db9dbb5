package dev.parley.http.cli.shared.client;

import dev.parley.coordination.json.ExactNumbers;
import dev.parley.coordination.json.JsonLimits;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.MissingNode;

/**
 * Declares {@code Endpoint.JSON}. Java initializes an interface only when one of its own members is used, so a command that handles no JSON
 * does not build the mapper, which would be a fifth of its processor time.
 */
public interface SharedJson {
    ObjectMapper JSON = ExactNumbers.mapper(JsonLimits.factory().build()).build();

    /** Returns a missing node if the text is not JSON. */
    static JsonNode read(byte[] text) {
        try {
            return JSON.readTree(text);
        } catch (JacksonException noJson) {
            return MissingNode.getInstance();
        }
    }
}
