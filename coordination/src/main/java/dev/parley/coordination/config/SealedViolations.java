package dev.parley.coordination.config;

import com.networknt.schema.Error;
import com.networknt.schema.path.NodePath;
import dev.parley.coordination.secret.SealedText;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/**
 * Interprets the result of validating a value whose secrets are still sealed. A sealed secret is a string of unknown content, so rules about
 * its content cannot be decided, while rules about types, structure and the plain parts of the value still apply.
 */
final class SealedViolations {
    private static final Set<String> CONTENT_KEYWORDS = Set.of(
            "const",
            "enum",
            "pattern",
            "format",
            "minLength",
            "maxLength",
            "contentEncoding",
            "contentMediaType",
            "not",
            "contains",
            "minContains",
            "maxContains",
            "unevaluatedItems",
            "unevaluatedProperties");

    private static final Set<String> CHOICE_KEYWORDS = Set.of("anyOf", "oneOf");

    private SealedViolations() {}

    /** Tests for the violations that the opened value might not have. */
    static Predicate<Error> undecidedIn(JsonNode value) {
        Set<JsonNode> withSecrets = partsWithSecrets(value);
        return violation ->
                CONTENT_KEYWORDS.contains(violation.getKeyword()) && withSecrets.contains(violation.getInstanceNode());
    }

    /** The secrets of a value, and the objects and arrays that contain one, by identity. */
    static Set<JsonNode> partsWithSecrets(JsonNode value) {
        Set<JsonNode> parts = Collections.newSetFromMap(new IdentityHashMap<>());
        collectSecrets(value, parts);
        return parts;
    }

    private static boolean collectSecrets(JsonNode value, Set<JsonNode> parts) {
        boolean hasSecret = value.isString() && SealedText.isSealed(value.stringValue(null));
        for (JsonNode child : value) {
            hasSecret |= collectSecrets(child, parts);
        }
        if (hasSecret) {
            parts.add(value);
        }
        return hasSecret;
    }

    /** Drops the undecided violations, and with them the other alternatives of the same choice. */
    static List<Error> decidable(Collection<Error> violations, Predicate<Error> isUndecided) {
        // If one alternative might match the opened value, the violations of the other alternatives prove nothing.
        Set<NodePath> undecidedChoices = violations.stream()
                .filter(isUndecided)
                .flatMap(violation -> outermostChoice(violation).stream())
                .collect(Collectors.toSet());
        return violations.stream()
                .filter(isUndecided.negate())
                .filter(violation -> outermostChoice(violation)
                        .filter(undecidedChoices::contains)
                        .isEmpty())
                .toList();
    }

    static Optional<NodePath> outermostChoice(Error violation) {
        Optional<NodePath> choice = Optional.empty();
        for (NodePath path = violation.getEvaluationPath(); path.getParent() != null; path = path.getParent()) {
            if (CHOICE_KEYWORDS.contains(path.getName(-1))) {
                choice = Optional.of(path);
            }
        }
        return choice;
    }
}
