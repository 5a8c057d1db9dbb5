package dev.parley.coordination.config.edit;

import java.util.Locale;
import tools.jackson.databind.JsonNode;

/**
 * A scalar, a list or an empty object that a file defines.
 *
 * @param path relative to the layer
 */
public record FileValue(String path, JsonNode value, Origin file) {
    /** How a file writes names and values. Properties and env files have only strings. */
    public enum Syntax {
        TYPED,
        PROPERTIES,
        ENV;

        public String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** @param name what plans and messages call the file */
    public record Origin(String name, Syntax syntax) {}

    public FileValue at(String otherPath) {
        return new FileValue(otherPath, value, file);
    }

    public boolean isUntypedText() {
        return value.isString() && file.syntax() != Syntax.TYPED;
    }
}
