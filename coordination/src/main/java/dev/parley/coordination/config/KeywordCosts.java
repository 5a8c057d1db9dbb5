package dev.parley.coordination.config;

import com.networknt.schema.Schema;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/** Estimates the {@linkplain CheckBudget steps} that the library spends on a keyword itself, apart from subschemas and patterns. */
final class KeywordCosts {
    static final int STEPS_PER_KEYWORD = 16;

    private static final int STEPS_PER_MEMBER = 4;
    private static final int CHARS_PER_STEP = 4;

    /** More than any check may spend, but small enough to add up without overflow. */
    private static final long DIGITS_COUNTED_MAX = 1_000_000;

    private KeywordCosts() {}

    /** @param argument the keyword's value in the schema */
    static long ofCompiling(String keyword, SchemaRules rules, JsonNode argument) {
        if (rules == SchemaRules.STRICT && (keyword.equals("const") || keyword.equals("enum"))) {
            return ofCanonical(argument);
        }
        return switch (keyword) {
            case "enum" -> 4 * ofContent(argument) + ofNumbers(argument) + ofCollisions(argument);
            case "dependencies", "dependentRequired" -> ofContent(argument);
            default -> (long) STEPS_PER_KEYWORD * (2 + argument.size());
        };
    }

    /** The steps of each evaluation that depend only on the schema. */
    static long ofArgument(String keyword, JsonNode argument) {
        return switch (keyword) {
            // A lookup compares the value with the members that have the same hash code.
            case "enum" -> ofCollisions(argument) / Math.max(1, argument.size());
            // The messages of not and contains quote the whole subschema.
            case "const", "not", "contains", "dependencies", "dependentRequired" -> ofContent(argument);
            default -> (long) STEPS_PER_MEMBER * argument.size();
        };
    }

    /** The steps of an evaluation that depend on the value. */
    static long ofValue(String keyword, SchemaRules rules, JsonNode argument, JsonNode value) {
        if (rules == SchemaRules.STRICT && comparesCanonically(keyword, argument, value)) {
            return ofCanonical(value);
        }
        return switch (keyword) {
            case "items",
                    "additionalItems",
                    "unevaluatedItems",
                    "contains",
                    "additionalProperties",
                    "patternProperties",
                    "unevaluatedProperties",
                    "propertyNames",
                    "dependencies",
                    "dependentRequired",
                    "dependentSchemas" -> (long) STEPS_PER_MEMBER * value.size();
            case "enum" -> ofContent(value) + ofNumbers(value);
            case "uniqueItems" -> argument.booleanValue(false) ? 2 * ofContent(value) + ofCollisions(value) : 0;
            case "multipleOf" -> value.isNumber() ? ofArithmetic(digits(value) + digits(argument)) : 0;
            case "const", "minimum", "maximum", "exclusiveMinimum", "exclusiveMaximum" ->
                value.isBigInteger() || value.isBigDecimal()
                        ? ofArithmetic(value.decimalValue().precision())
                        : 0;
            case "minLength", "maxLength" -> length(value) / CHARS_PER_STEP;
            case "format", "contentEncoding", "contentMediaType" -> 8L * length(value);
            default -> 0;
        };
    }

    private static boolean comparesCanonically(String keyword, JsonNode argument, JsonNode value) {
        return keyword.equals("const")
                || keyword.equals("enum")
                || (keyword.equals("uniqueItems") && argument.booleanValue(false) && value.isArray());
    }

    /** The steps of {@link CanonicalJson}, which sorts the keys, and divides a number once for each trailing zero. */
    private static long ofCanonical(JsonNode value) {
        return 4 * ofContent(value) + ofNumbers(value);
    }

    /** A dynamic reference is resolved at each evaluation, against the address of every schema that is being evaluated. */
    static long ofScope(String keyword, JsonNode argument, Collection<Schema> scope) {
        long steps = 0;
        if (keyword.equals("$dynamicRef") || keyword.equals("$recursiveRef")) {
            for (Schema schema : scope) {
                int chars = String.valueOf(schema.getSchemaLocation().getAbsoluteIri())
                                .length()
                        + length(argument);
                steps += 1 + chars / CHARS_PER_STEP;
            }
        }
        return steps;
    }

    /** The steps to hash, compare or print a value. */
    static long ofContent(JsonNode value) {
        long steps = STEPS_PER_MEMBER + length(value) / CHARS_PER_STEP;
        for (Map.Entry<String, JsonNode> member : value.properties()) {
            steps += member.getKey().length() / CHARS_PER_STEP;
        }
        for (JsonNode child : value) {
            steps += ofContent(child);
        }
        return steps;
    }

    private static int length(JsonNode value) {
        return value.isString() ? value.stringValue().length() : 0;
    }

    /** A hash set compares each member with the earlier ones that have its hash code, and a client can make all codes equal. */
    private static long ofCollisions(JsonNode members) {
        Map<Integer, Integer> countsByHash = new HashMap<>();
        Map<Integer, ComparedValue> lastByHash = new HashMap<>();
        long steps = 0;
        for (JsonNode member : members) {
            var compared = new ComparedValue(member);
            int hash = compared.hashCode();
            if (!compared.equals(lastByHash.put(hash, compared))) {
                steps += (countsByHash.merge(hash, 1, Integer::sum) - 1) * ofContent(member);
            }
        }
        return steps;
    }

    /** The keyword enum writes out a number, and each number of an array, without an exponent. */
    private static long ofNumbers(JsonNode value) {
        long steps = ofArithmetic(digits(value));
        for (JsonNode child : value) {
            steps += ofNumbers(child);
        }
        return steps;
    }

    private static long ofArithmetic(long digits) {
        return digits * digits / 4;
    }

    private static long digits(JsonNode value) {
        if (value.isBigInteger() || value.isBigDecimal()) {
            long digits = value.decimalValue().precision()
                    + Math.abs((long) value.decimalValue().scale());
            return Math.min(digits, DIGITS_COUNTED_MAX);
        }
        double number = value.isNumber() ? value.numberValue().doubleValue() : 0;
        return number == 0 ? 0 : 10 + Math.abs(Math.getExponent(number)) / 3;
    }
}
