package dev.parley.coordination.config.layer;

import dev.parley.store.data.Bytes;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/**
 * A value for a form that has neither lists nor objects.
 *
 * @param path of the entry that holds the value, for error messages
 */
public record Scalar(String name, JsonNode value, String path) {
    /** The scalars of one entry, whose path is relative to its layer. Empty if the value is too large for any program to read. */
    public static List<Scalar> allIn(String path, JsonNode value) {
        try {
            ConfigLayer layer = new ConfigLayer("", Map.of(path, Bytes.utf8(value.toString())));
            return MergedConfig.of(List.of(layer)).scalars();
        } catch (UnrepresentableConfig tooLarge) {
            return List.of();
        }
    }

    /** A string without its quotes, and any other value as JSON. */
    public String text() {
        return value.isString() || value.isIntegralNumber() || value.isBoolean()
                ? value.asString("")
                : value.toString();
    }
}
