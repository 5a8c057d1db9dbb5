package dev.parley.coordination.config;

import com.fasterxml.jackson.databind.JsonNode;
import com.networknt.schema.ExecutionConfig;
import com.networknt.schema.ExecutionContext;
import com.networknt.schema.JsonNodePath;
import com.networknt.schema.JsonSchema;
import com.networknt.schema.ValidationMessage;
import dev.parley.coordination.secret.SealedText;
import dev.parley.store.turns.Turns;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** A compiled JSON Schema for the merged configuration of an application. Of a secret, the schema sees only that it exists. */
public final class DocumentSchema {
    private static final Set<String> ABOUT_ABSENT_KEYS =
            Set.of("required", "dependentRequired", "dependencies", "minProperties", "oneOf");
    private static final Set<String> ABOUT_NESTED_CONTENT =
            Set.of("const", "enum", "contains", "minContains", "maxContains");

    private static final int STEPS_PER_DOCUMENT = 50_000;
    private static final int STEPS_PER_VALUE = 100;
    private static final int STEPS_MAX = 1_000_000;

    /** @param keys that lead to the value, with an index written as {@code [0]} */
    public record Violation(List<String> keys, String rule) {}

    /** Bounds a validation, which nested references can make exponential. Every keyword asks its context for the configuration. */
    private static final class BoundedContext extends ExecutionContext {
        private long stepsLeft;

        BoundedContext(ExecutionConfig config, long steps) {
            super(config);
            stepsLeft = steps;
        }

        @Override
        public ExecutionConfig getExecutionConfig() {
            if (--stepsLeft < 0) {
                throw new IllegalArgumentException("the validation takes too many steps");
            }
            return super.getExecutionConfig();
        }
    }

    private final JsonSchema schema;

    DocumentSchema(JsonSchema schema) {
        this.schema = schema;
    }

    /** Whether a value only reserves its key for a stronger layer. */
    public static boolean isPlaceholder(JsonNode value) {
        return value.isNull() || "".equals(value.textValue()) || (value.isContainerNode() && value.isEmpty());
    }

    /**
     * @param document with its secrets sealed
     * @param isComplete false if further layers may add keys and fill placeholders
     */
    public List<Violation> violations(JsonNode document, boolean isComplete) {
        Turns.take();
        try {
            long steps = Math.min(STEPS_MAX, STEPS_PER_DOCUMENT + STEPS_PER_VALUE * count(document));
            var context = new BoundedContext(schema.createExecutionContext().getExecutionConfig(), steps);
            return SealedViolations.decidable(
                            schema.validate(context, document),
                            found -> dependsOnSecret(found) || (!isComplete && dependsOnAbsentKey(found)))
                    .stream()
                    .map(DocumentSchema::violation)
                    .toList();
        } catch (RuntimeException unusable) {
            return List.of(new Violation(List.of(), "the schema cannot be used: " + unusable.getMessage()));
        } catch (StackOverflowError tooDeep) {
            return List.of(new Violation(
                    List.of(),
                    "a value is too long or too deeply nested to check against a pattern or reference"
                            + " in the schema"));
        }
    }

    private static long count(JsonNode value) {
        long count = 1;
        for (JsonNode child : value) {
            count += count(child);
        }
        return count;
    }

    private static boolean dependsOnSecret(ValidationMessage found) {
        JsonNode value = found.getInstanceNode();
        if (value == null || found.getType().equals("false")) {
            return false;
        }
        if (found.getType().equals("type")
                && Set.of("object", "array").contains(found.getSchemaNode().asText())) {
            return false;
        }
        return (value.isTextual() || ABOUT_NESTED_CONTENT.contains(found.getType())) && SealedText.occursIn(value);
    }

    private static boolean dependsOnAbsentKey(ValidationMessage found) {
        for (JsonNodePath path = found.getEvaluationPath(); path.getParent() != null; path = path.getParent()) {
            if (path.getName(-1).equals("then") || path.getName(-1).equals("else")) {
                return true;
            }
        }
        return ABOUT_ABSENT_KEYS.contains(found.getType())
                || (found.getInstanceNode() != null && isPlaceholder(found.getInstanceNode()));
    }

    private static Violation violation(ValidationMessage found) {
        List<String> keys = new ArrayList<>();
        JsonNodePath location = found.getInstanceLocation();
        for (int i = 0; i < location.getNameCount(); i++) {
            keys.add(location.getElement(i) instanceof Integer index ? "[" + index + "]" : location.getName(i));
        }
        if (found.getProperty() != null) {
            keys.add(found.getProperty());
        }
        String prefix = location + ": ";
        String message = found.getMessage();
        return new Violation(keys, message.startsWith(prefix) ? message.substring(prefix.length()) : message);
    }
}
