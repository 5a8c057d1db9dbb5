package dev.parley.coordination.config;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import com.networknt.schema.ExecutionContext;
import com.networknt.schema.MessageSourceError;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaContext;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.keyword.AnnotationKeyword;
import com.networknt.schema.keyword.BaseKeywordValidator;
import com.networknt.schema.keyword.Keyword;
import com.networknt.schema.keyword.KeywordValidator;
import com.networknt.schema.keyword.NonValidationKeyword;
import com.networknt.schema.path.NodePath;
import dev.parley.store.data.Bytes;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.DecimalNode;
import tools.jackson.databind.node.DoubleNode;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * Compiles one keyword so that it gives the verdicts that stored schemas have always given.
 *
 * <p>Nodes of two releases vote on the same change during a rolling upgrade, and a stored value must still satisfy its schema after it. The
 * library revises its verdicts even in patch releases, so the keywords that it has revised are defined here and in {@link
 * StableApplicators}, including the cases in which they depart from the specification. All others are the library's. Whatever differs under
 * the strict rules must be known to {@link SchemaRules#marked}.
 */
final class StableKeywords {
    private final Keyword keyword;
    private final boolean isStrict;
    private final SchemaLocation location;
    private final JsonNode argument;
    private final Schema schema;
    private final SchemaContext context;

    private StableKeywords(
            Keyword keyword,
            SchemaRules rules,
            SchemaLocation location,
            JsonNode argument,
            Schema schema,
            SchemaContext context) {
        this.keyword = keyword;
        this.isStrict = rules == SchemaRules.STRICT;
        this.location = location;
        this.argument = argument;
        this.schema = schema;
        this.context = context;
    }

    /** @throws Exception as the library's keywords do, if the argument is broken */
    static KeywordValidator compile(
            Keyword keyword,
            SchemaRules rules,
            SchemaLocation location,
            JsonNode argument,
            Schema schema,
            SchemaContext context)
            throws Exception {
        return new StableKeywords(keyword, rules, location, argument, schema, context).validator();
    }

    private KeywordValidator validator() throws Exception {
        if (keyword instanceof NonValidationKeyword || keyword instanceof AnnotationKeyword) {
            return ofLibrary(); // such as exclusiveMinimum in draft 4
        }
        return switch (keyword.getValue()) {
            case "type" -> type(ofLibrary());
            case "const" ->
                assertion(
                        isStrict ? isAmong(List.of(argument)) : this::isConstant,
                        value -> List.of(text(argument), text(value)));
            case "enum" -> enumeration();
            case "uniqueItems" -> assertion(value -> !argument.booleanValue(false) || isUnique(value), _ -> List.of());
            case "multipleOf" -> multipleOf();
            case "minimum" -> bound(-1, isTrue("exclusiveMinimum"));
            case "maximum" -> bound(1, isTrue("exclusiveMaximum"));
            case "exclusiveMinimum" -> bound(-1, true);
            case "exclusiveMaximum" -> bound(1, true);
            case "minLength", "maxLength" -> count(JsonNode::isString, StableKeywords::codePoints);
            case "minItems", "maxItems" -> count(JsonNode::isArray, JsonNode::size);
            case "minProperties", "maxProperties" -> count(JsonNode::isObject, JsonNode::size);
            case "minContains", "maxContains" -> boundsOfContains();
            case "contentMediaType" ->
                argument.asString("").equals("application/json")
                        ? assertion(this::holdsJson, _ -> List.of(text(argument)))
                        : ofLibrary();
            case "anyOf" -> new StableApplicators.AnyOf(location, argument, schema, context);
            case "oneOf" -> new StableApplicators.OneOf(location, argument, schema, context);
            case "patternProperties" -> new StableApplicators.PatternProperties(location, argument, schema, context);
            case "contains" -> new StableApplicators.Contains(location, argument, schema, context);
            case "$ref" -> StableApplicators.reference(location, argument, schema, context);
            default -> ofLibrary();
        };
    }

    private KeywordValidator ofLibrary() throws Exception {
        return keyword.newValidator(location, argument, schema, context);
    }

    /** {@code nullable} also covers the subschemas that are written directly inside its schema, and no others. */
    private KeywordValidator type(KeywordValidator library) {
        boolean allowsNull =
                isNullable(schema) || (schema.getParentSchema() != null && isNullable(schema.getParentSchema()));
        return new Validator() {
            @Override
            public void validate(ExecutionContext evaluation, JsonNode value, JsonNode root, NodePath at) {
                if (!(value.isNull() && allowsNull)) {
                    // A number beyond the range of a double has no type for the library.
                    library.validate(evaluation, isInfinite(value) ? DoubleNode.valueOf(0.5) : value, root, at);
                }
            }
        };
    }

    private static boolean isNullable(Schema schema) {
        return schema.getSchemaNode().path("nullable").asBoolean(false);
    }

    private boolean isConstant(JsonNode value) {
        return new ComparedValue(decimal(argument, value.isNumber()))
                .equals(new ComparedValue(decimal(value, argument.isNumber())));
    }

    private KeywordValidator enumeration() {
        List<JsonNode> members = new ArrayList<>(argument.values());
        if (isNullable(schema)) {
            members.add(JsonNodeFactory.instance.nullNode());
        }
        String listed = members.stream()
                .map(member -> member.isNumber() ? text(member) : member.toString())
                .collect(joining(", ", "[", "]"));
        if (isStrict) {
            return assertion(isAmong(members), _ -> List.of(listed));
        }
        Set<ComparedValue> allowed = new HashSet<>();
        members.forEach(member -> allowed.add(enumMember(member)));
        return new Validator() {
            @Override
            public void validate(ExecutionContext evaluation, JsonNode value, JsonNode root, NodePath at) {
                ComparedValue compared = enumMember(value);
                if (!allowed.contains(compared)) {
                    // An array with numbers is reported as its copy, so a secret in it does not excuse the violation.
                    evaluation.addError(violation(evaluation, compared.json(), at)
                            .arguments(listed)
                            .build());
                }
            }
        };
    }

    private static Predicate<JsonNode> isAmong(List<JsonNode> members) {
        Set<String> allowed = new HashSet<>();
        members.forEach(member -> allowed.add(CanonicalJson.of(member)));
        return value -> allowed.contains(CanonicalJson.of(value));
    }

    /** A number, and the numbers of an array, are compared whatever their type. */
    private static ComparedValue enumMember(JsonNode value) {
        if (!value.isArray() || value.valueStream().noneMatch(JsonNode::isNumber)) {
            return new ComparedValue(decimal(value, true));
        }
        var elements = JsonNodeFactory.instance.arrayNode(value.size());
        value.forEach(element -> elements.add(decimal(element, true)));
        return new ComparedValue(elements);
    }

    private static JsonNode decimal(JsonNode value, boolean converts) {
        if (!converts || !value.isNumber()) {
            return value;
        }
        return DecimalNode.valueOf(value.isDouble() ? rounded(value) : value.decimalValue());
    }

    /** The lenient rules also apply to the members of an object. */
    private boolean isUnique(JsonNode value) {
        if (isStrict) {
            Set<String> texts = new HashSet<>();
            return !value.isArray()
                    || value.valueStream().map(CanonicalJson::of).allMatch(texts::add);
        }
        Set<ComparedValue> seen = new HashSet<>();
        return value.valueStream().map(ComparedValue::new).allMatch(seen::add);
    }

    private KeywordValidator multipleOf() {
        BigDecimal divisor = argument.isNumber() ? operand(argument) : BigDecimal.ZERO;
        return assertion(
                value -> !value.isNumber()
                        || divisor.signum() == 0
                        || operand(value).remainder(divisor).signum() == 0,
                _ -> List.of(divisor));
    }

    private BigDecimal operand(JsonNode number) {
        return isStrict && number.isIntegralNumber() ? number.decimalValue() : rounded(number);
    }

    /** An integer has only the precision of a double here. */
    private static BigDecimal rounded(JsonNode number) {
        return number.isBigDecimal()
                ? number.decimalValue()
                : BigDecimal.valueOf(number.numberValue().doubleValue());
    }

    /** @param side 1 for an upper bound, and -1 for a lower one */
    private KeywordValidator bound(int side, boolean isExclusive) {
        if (!argument.isNumber()) {
            throw new IllegalArgumentException(keyword.getValue() + " value is not a number");
        }
        boolean comparesLongs = (argument.isInt() || argument.isLong())
                && schema.getSchemaNode().path("type").asString("").equals("integer");
        return assertion(
                value -> !value.isNumber() || side * compareWithBound(value, comparesLongs) < (isExclusive ? 0 : 1),
                _ -> List.of(text(argument)));
    }

    private int compareWithBound(JsonNode number, boolean comparesLongs) {
        if (comparesLongs && !number.isBigInteger()) {
            return Long.compare(number.numberValue().longValue(), argument.longValue());
        }
        if (isInfinite(argument)) {
            return argument.doubleValue() > 0 ? -1 : 1;
        }
        if (isInfinite(number)) {
            return number.doubleValue() > 0 ? 1 : -1;
        }
        return number.decimalValue().compareTo(argument.decimalValue());
    }

    private KeywordValidator count(Predicate<JsonNode> applies, ToIntFunction<JsonNode> size) {
        boolean isMaximum = keyword.getValue().startsWith("max");
        int limit = limit(argument, isMaximum ? Integer.MAX_VALUE : 0);
        return assertion(
                value -> !applies.test(value)
                        || (isMaximum ? size.applyAsInt(value) <= limit : size.applyAsInt(value) >= limit),
                value -> value.isArray() ? List.of(limit, value.size()) : List.of(limit));
    }

    /** Under the lenient rules, only the lowest 32 bits of an integer count. The cast of a double saturates. */
    private int limit(JsonNode number, int fallback) {
        if (!number.canConvertToExactIntegral()) {
            return fallback;
        }
        return isStrict
                ? (int) number.numberValue().doubleValue()
                : number.numberValue().intValue();
    }

    private static int codePoints(JsonNode text) {
        return text.stringValue().codePointCount(0, text.stringValue().length());
    }

    /** {@code contains} does the counting. Bounds that no array can meet refuse all other values too. */
    private KeywordValidator boundsOfContains() {
        JsonNode bounds = schema.getSchemaNode();
        int min = limit(bounds.path("minContains"), 1);
        int max = limit(bounds.path("maxContains"), Integer.MAX_VALUE);
        return new Validator() {
            @Override
            public void validate(ExecutionContext evaluation, JsonNode value, JsonNode root, NodePath at) {
                if (min < 0 || max < min) {
                    evaluation.addError(violation(evaluation, value, at)
                            .keyword("minContainsVsMaxContains")
                            .message("minContains must less than or equal to maxContains in {0}")
                            .arguments(bounds.toString())
                            .build());
                }
            }
        };
    }

    /** Text may follow the first JSON value. */
    private boolean holdsJson(JsonNode value) {
        if (!value.isString()) {
            return true;
        }
        String text = value.stringValue();
        if (schema.getSchemaNode().path("contentEncoding").asString("").equals("base64")) {
            try {
                text = new String(Base64.getDecoder().decode(text), UTF_8);
            } catch (IllegalArgumentException reportedByContentEncoding) {
                return true;
            }
        }
        try {
            BoundedSchema.parse(Bytes.utf8(text));
            return true;
        } catch (IllegalArgumentException malformed) {
            return false;
        }
    }

    private boolean isTrue(String sibling) {
        return schema.getSchemaNode().path(sibling).booleanValue(false);
    }

    private static boolean isInfinite(JsonNode value) {
        return value.isDouble() && Double.isInfinite(value.doubleValue());
    }

    private static String text(JsonNode value) {
        return value.isNull() ? "null" : value.asString("");
    }

    /** @param arguments of the library's message for the keyword */
    private KeywordValidator assertion(Predicate<JsonNode> holds, Function<JsonNode, List<?>> arguments) {
        return new Validator() {
            @Override
            public void validate(ExecutionContext evaluation, JsonNode value, JsonNode root, NodePath at) {
                if (!holds.test(value)) {
                    evaluation.addError(violation(evaluation, value, at)
                            .arguments(arguments.apply(value).toArray())
                            .build());
                }
            }
        };
    }

    private abstract class Validator extends BaseKeywordValidator {
        Validator() {
            super(keyword, argument, location, schema, context);
        }

        MessageSourceError.Builder violation(ExecutionContext evaluation, JsonNode value, NodePath at) {
            return error().instanceNode(value)
                    .instanceLocation(at)
                    .evaluationPath(evaluation.getEvaluationPath())
                    .locale(evaluation.getExecutionConfig().getLocale());
        }
    }
}
