package dev.parley.coordination.config;

import com.networknt.schema.Error;
import com.networknt.schema.Schema;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * Words violations. A schema can replace the library's messages with its keyword {@code message}. In those, {@code {0}} stands for the
 * location of the value, and the arguments of the violation start at {@code {1}}. The library's support for that keyword has no placeholder
 * for the location, so it stays off.
 */
final class ViolationMessages {
    /** The detail of a violation that holds the schema's own message in full. */
    private static final String OWN = "own";

    private ViolationMessages() {}

    /** The message with the location of the value, unless the schema's own message leaves that out. */
    static String sentence(Error violation) {
        return violation.getDetails() != null && violation.getDetails().get(OWN) instanceof Error own
                ? own.getMessage()
                : violation.getInstanceLocation() + ": " + violation.getMessage();
    }

    /** What the nearest schema with any messages has for a keyword: a template, templates by property, or a missing node. */
    static JsonNode templates(String keyword, Schema schema) {
        for (Schema around = schema; around != null; around = around.getParentSchema()) {
            JsonNode messages = around.getSchemaNode().get("message");
            if (messages != null) {
                return messages.path(keyword);
            }
        }
        return MissingNode.getInstance();
    }

    /** The violation with the schema's own message, if it has one. The template then is its message key. */
    static Error reworded(Error violation, JsonNode templates) {
        String template = templates
                .path(Objects.requireNonNullElse(violation.getProperty(), ""))
                .stringValue(templates.path("").stringValue(templates.stringValue("")));
        if (template.isBlank()) {
            return violation;
        }
        Object[] arguments = Stream.concat(
                        Stream.of(violation.getInstanceLocation()),
                        Stream.ofNullable(violation.getArguments()).flatMap(Arrays::stream))
                .toArray();
        Error own = Error.builder().message(template).arguments(arguments).build();
        Map<String, Object> details = new HashMap<>(Objects.requireNonNullElse(violation.getDetails(), Map.of()));
        details.put(OWN, own);
        return Error.builder()
                .keyword(violation.getKeyword())
                .instanceLocation(violation.getInstanceLocation())
                .instanceNode(violation.getInstanceNode())
                .evaluationPath(violation.getEvaluationPath())
                .schemaNode(violation.getSchemaNode())
                .arguments(violation.getArguments())
                .details(details)
                .messageKey(template)
                .messageSupplier(() -> withoutPrefix(own.getMessage(), violation.getInstanceLocation() + ": "))
                .build();
    }

    private static String withoutPrefix(String text, String prefix) {
        return text.startsWith(prefix) ? text.substring(prefix.length()) : text;
    }
}
