package dev.parley.http.cli.shared.client;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.parley.coordination.json.ExactNumbers;
import java.io.IOException;

/**
 * Declares {@code Endpoint.JSON}. Java initializes an interface only when one of its own members is used, so a command that handles no JSON
 * does not build the mapper, which would be a fifth of its processor time.
 */
public interface SharedJson {
    ObjectMapper JSON = ExactNumbers.mapper(new JsonFactory()).build();

    /** Returns a missing node if the text is not JSON. */
    static JsonNode read(byte[] text) {
        try {
            return JSON.readTree(text);
        } catch (IOException noJson) {
            return MissingNode.getInstance();
        }
    }
}
