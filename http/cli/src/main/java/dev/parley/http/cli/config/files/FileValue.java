package dev.parley.http.cli.config.files;

import com.fasterxml.jackson.databind.JsonNode;

/**
 * A scalar, a list or an empty object that a file defines.
 *
 * @param path relative to the layer
 */
record FileValue(String path, JsonNode value, ConfigFile file) {
    FileValue at(String otherPath) {
        return new FileValue(otherPath, value, file);
    }
}
