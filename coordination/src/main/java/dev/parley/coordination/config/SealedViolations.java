package dev.parley.coordination.config;

import com.networknt.schema.JsonNodePath;
import com.networknt.schema.ValidationMessage;
import dev.parley.coordination.secret.SealedText;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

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

    /** Drops the violations that the opened value might not have. */
    static List<ValidationMessage> decidable(Collection<ValidationMessage> violations) {
        return decidable(violations, SealedViolations::dependsOnSecret);
    }

    /** Drops the undecided violations, and with them the other alternatives of the same choice. */
    static List<ValidationMessage> decidable(
            Collection<ValidationMessage> violations, Predicate<ValidationMessage> isUndecided) {
        // If one alternative might match the opened value, the violations of the other alternatives prove nothing.
        Set<JsonNodePath> undecidedChoices = violations.stream()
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

    private static boolean dependsOnSecret(ValidationMessage violation) {
        return CONTENT_KEYWORDS.contains(violation.getType()) && SealedText.occursIn(violation.getInstanceNode());
    }

    private static Optional<JsonNodePath> outermostChoice(ValidationMessage violation) {
        Optional<JsonNodePath> choice = Optional.empty();
        for (JsonNodePath path = violation.getEvaluationPath(); path.getParent() != null; path = path.getParent()) {
            if (CHOICE_KEYWORDS.contains(path.getName(-1))) {
                choice = Optional.of(path);
            }
        }
        return choice;
    }
}
