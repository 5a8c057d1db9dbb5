package dev.parley.http.appconfig;

import com.fasterxml.jackson.databind.JsonNode;

/**
 * A value for a form that has neither lists nor objects.
 *
 * @param path of the entry that holds the value, for error messages
 */
public record Scalar(String name, JsonNode value, String path) {
    /** A string without its quotes, and any other value as JSON. */
    public String text() {
        return value.isTextual() || value.isIntegralNumber() || value.isBoolean() ? value.asText() : value.toString();
    }
}
