package dev.parley.coordination.config;

import com.networknt.schema.SpecificationVersion;
import com.networknt.schema.dialect.DialectId;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** The drafts of JSON Schema that {@code $schema} can name. */
public final class SchemaDrafts {
    private static final List<String> IDS = Arrays.stream(SpecificationVersion.values())
            .map(SpecificationVersion::getDialectId)
            .toList();

    private SchemaDrafts() {}

    /** Whether the id names no particular draft, as in most Helm charts. It stands for the newest. */
    public static boolean isUnversioned(String id) {
        return bare(id).equals("//json-schema.org/schema");
    }

    static Optional<String> named(String id) {
        return isUnversioned(id)
                ? Optional.of(DialectId.DRAFT_2020_12)
                : IDS.stream().filter(known -> bare(known).equals(bare(id))).findFirst();
    }

    /** The id of the draft that a schema is written in: the one it names, or else the newest. */
    static String of(JsonNode schema) {
        return named(schema.path("$schema").stringValue(DialectId.DRAFT_2020_12))
                .orElseThrow(() -> new IllegalArgumentException("$schema must be one of " + String.join(", ", IDS)));
    }

    /** Removes the parts of an id that people write in either way. */
    private static String bare(String id) {
        return id.replaceFirst("^https?:", "").replaceFirst("#$", "");
    }
}
