package dev.parley.coordination.config;

import com.networknt.schema.Error;
import com.networknt.schema.path.NodePath;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;

/** A compiled JSON Schema for the merged configuration of an application. Of a secret, the schema sees only that it exists. Not thread-safe. */
public final class DocumentSchema {
    private static final Set<String> ABOUT_ABSENT_KEYS =
            Set.of("required", "dependentRequired", "dependencies", "minProperties", "oneOf");
    private static final Set<String> ABOUT_NESTED_CONTENT =
            Set.of("const", "enum", "contains", "minContains", "maxContains");

    private static final int TREE_BYTES_PER_VALUE = 100;

    /** @param keys that lead to the value, with an index written as {@code [0]} */
    public record Violation(List<String> keys, String rule) {}

    private final BoundedSchema schema;

    DocumentSchema(BoundedSchema schema) {
        this.schema = schema;
    }

    /** Whether a value only reserves its key for a stronger layer. */
    public static boolean isPlaceholder(JsonNode value) {
        return value.isNull() || "".equals(value.stringValue(null)) || (value.isContainer() && value.isEmpty());
    }

    /**
     * Returns the first hundred violations.
     *
     * @param document with its secrets sealed
     * @param isComplete false if further layers may add keys and fill placeholders
     */
    public List<Violation> violations(JsonNode document, boolean isComplete) {
        try {
            return schema.violations(
                    TREE_BYTES_PER_VALUE * count(document),
                    () -> document,
                    json -> undecidedIn(json, isComplete),
                    DocumentSchema::violation);
        } catch (UnusableSchema unusable) {
            return List.of(new Violation(
                    List.of(),
                    unusable.isTooDeep()
                            ? "a value is too long or too deeply nested to check against a pattern or reference in the schema"
                            : "the schema cannot be used: " + unusable.getMessage()));
        }
    }

    private static Optional<Predicate<Error>> undecidedIn(JsonNode document, boolean isComplete) {
        Set<JsonNode> withSecrets = SealedViolations.partsWithSecrets(document);
        return isComplete && withSecrets.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        found -> dependsOnSecret(found, withSecrets) || (!isComplete && dependsOnAbsentKey(found)));
    }

    private static long count(JsonNode value) {
        long count = 1;
        for (JsonNode child : value) {
            count += count(child);
        }
        return count;
    }

    private static boolean dependsOnSecret(Error found, Set<JsonNode> withSecrets) {
        JsonNode value = found.getInstanceNode();
        if (value == null || found.getKeyword().equals("false")) {
            return false;
        }
        if (found.getKeyword().equals("type")
                && Set.of("object", "array").contains(found.getSchemaNode().asString(""))) {
            return false;
        }
        return (value.isString() || ABOUT_NESTED_CONTENT.contains(found.getKeyword())) && withSecrets.contains(value);
    }

    private static boolean dependsOnAbsentKey(Error found) {
        for (NodePath path = found.getEvaluationPath(); path.getParent() != null; path = path.getParent()) {
            if (path.getName(-1).equals("then") || path.getName(-1).equals("else")) {
                return true;
            }
        }
        return ABOUT_ABSENT_KEYS.contains(found.getKeyword())
                || (found.getInstanceNode() != null && isPlaceholder(found.getInstanceNode()));
    }

    private static Violation violation(Error found) {
        List<String> keys = new ArrayList<>();
        NodePath location = found.getInstanceLocation();
        for (int i = 0; i < location.getNameCount(); i++) {
            keys.add(location.getElement(i) instanceof Integer index ? "[" + index + "]" : location.getName(i));
        }
        if (found.getProperty() != null) {
            keys.add(found.getProperty());
        }
        return new Violation(keys, found.getMessage());
    }
}
