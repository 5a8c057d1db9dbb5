package dev.parley.http.cli.app;

import com.fasterxml.jackson.databind.JsonNode;
import dev.parley.http.cli.config.files.PrefixSchemas;
import java.util.Optional;

/**
 * One request outside of the release with which an application is renamed or deleted.
 *
 * @param body what to put; empty for a deletion
 */
record AppStep(String description, String url, Optional<JsonNode> body) {
    static AppStep put(String description, String url, JsonNode body) {
        return new AppStep(description, url, Optional.of(body));
    }

    static AppStep delete(String description, String url) {
        return new AppStep(description, url, Optional.empty());
    }

    /** Protections and freezes apply to schemas, but not to users and roles. */
    boolean isProtected() {
        return url.startsWith(PrefixSchemas.url(""));
    }
}
