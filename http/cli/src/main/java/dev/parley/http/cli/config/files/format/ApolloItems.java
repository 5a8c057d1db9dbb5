package dev.parley.http.cli.config.files.format;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads a namespace as Apollo's portal exports it: whatever the file's extension, a JSON list of items with a {@code key} and a
 * {@code value}. A namespace of properties has an item for each line. Any other namespace has one item, which holds the whole document.
 */
final class ApolloItems {
    private static final String DOCUMENT_KEY = "content";

    private ApolloItems() {}

    static ObjectNode properties(String text, Diagnostics diagnostics) {
        ObjectNode properties = JsonNodeFactory.instance.objectNode();
        int number = 0;
        for (JsonNode item : JsonFile.parseList(text, diagnostics)) {
            number++;
            // Comments and blank lines are items with an empty key.
            if (item.path("key").isString() && item.path("key").asString("").isEmpty()) {
                continue;
            }
            if (!item.path("key").isString() || !item.path("value").isString()) {
                throw diagnostics.error(
                        "item " + number + " of Apollo's export needs a key and a value that are strings");
            }
            String key = item.path("key").asString("");
            if (properties.replace(key, item.path("value")) != null) {
                diagnostics.warn(key + " is set again; the last value wins");
            }
        }
        return properties;
    }

    static String document(String text, Diagnostics diagnostics) {
        ObjectNode items = properties(text, diagnostics);
        if (items.size() != 1 || !items.has(DOCUMENT_KEY)) {
            throw diagnostics.error("the file is Apollo's export of properties; read it with --format properties");
        }
        return items.path(DOCUMENT_KEY).asString("");
    }
}
