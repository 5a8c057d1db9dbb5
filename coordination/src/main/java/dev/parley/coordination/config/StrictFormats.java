package dev.parley.coordination.config;

import com.networknt.schema.format.Format;
import java.util.function.Predicate;

/**
 * The formats of a {@linkplain SchemaRules#STRICT strict} schema. The library checks most of them with patterns that cannot pause, that
 * backtrack, and that use stack for each character. They therefore see only short texts, and are charged for their worst case in advance.
 */
final class StrictFormats {
    /** More than any date, address or host name can have. */
    static final int CHARS_MAX = 512;

    /** Several formats throw and catch an exception for an invalid text. */
    private static final int STEPS_PER_TEXT = 500;

    private static final int STEPS_PER_CHAR = 32;

    private StrictFormats() {}

    static Format of(Format format, CheckBudget budget) {
        return new RecheckedFormat(format, (name, text, library) -> matches(name, text, budget, library));
    }

    private static boolean matches(String format, String text, CheckBudget budget, Predicate<String> library) {
        budget.spend(STEPS_PER_TEXT);
        return switch (format) {
            // These are parsed in one pass, for which KeywordCosts has charged.
            case "uri", "uri-reference", "iri", "iri-reference" -> library.test(text);
            // No draft since the third defines this format, and its pattern takes cubic time.
            case "style" -> true;
            case "regex" -> charged(text, budget, StrictFormats::isExpression);
            case "json-pointer", "relative-json-pointer", "uri-template" -> {
                if (text.length() > CHARS_MAX) {
                    throw budget.end(new UnusableSchema(
                            "the format " + format + " is checked only up to " + CHARS_MAX + " characters"));
                }
                yield charged(text, budget, library);
            }
            default -> text.length() <= CHARS_MAX && charged(text, budget, library);
        };
    }

    private static boolean charged(String text, CheckBudget budget, Predicate<String> check) {
        long chars = text.length();
        budget.spend(STEPS_PER_CHAR * chars + chars * chars / 2);
        return check.test(text);
    }

    private static boolean isExpression(String text) {
        try {
            BoundedExpressions.compiled(text);
            return true;
        } catch (IllegalArgumentException broken) {
            return false;
        }
    }
}
