package dev.parley.http.cli.app;

import dev.parley.http.cli.config.files.PrefixSchemas;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * One request outside of the release with which an application is renamed or deleted.
 *
 * @param body what to put; empty for a deletion
 * @param schemaPrefix present if the step changes a schema, to which protections and freezes apply
 */
record AppStep(String description, String url, Optional<JsonNode> body, Optional<String> schemaPrefix) {
    static AppStep put(String description, String url, JsonNode body) {
        return new AppStep(description, url, Optional.of(body), Optional.empty());
    }

    static AppStep delete(String description, String url) {
        return new AppStep(description, url, Optional.empty(), Optional.empty());
    }

    /** @param schema empty to remove the schema */
    static AppStep ofSchema(String prefix, Optional<JsonNode> schema) {
        String description = (schema.isPresent() ? "attach a schema to " : "remove the schema of ") + prefix;
        String url = schema.isPresent() ? PrefixSchemas.urlOfCopy(prefix) : PrefixSchemas.url(prefix);
        return new AppStep(description, url, schema, Optional.of(prefix));
    }
}
