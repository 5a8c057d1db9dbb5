package dev.parley.coordination.config;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.networknt.schema.ExecutionContext;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaContext;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SchemaRegistryConfig;
import com.networknt.schema.Specification;
import com.networknt.schema.dialect.Dialect;
import com.networknt.schema.dialect.DialectId;
import com.networknt.schema.keyword.AbstractKeyword;
import com.networknt.schema.keyword.AbstractKeywordValidator;
import com.networknt.schema.keyword.KeywordValidator;
import com.networknt.schema.path.NodePath;
import com.networknt.schema.path.PathType;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.data.Bytes;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CancellationException;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

final class BoundedSchemaTest {
    private static final String TOO_MANY_STEPS = "the validation takes too many steps";
    private static final String CONSTANTS = "{'items':{'oneOf':[" + list(250, i -> "{'const':" + i + "}") + "]}}";

    private int pauses;
    private long heldMax;

    private void pause(long heldBytes) {
        pauses++;
        heldMax = Math.max(heldMax, heldBytes);
    }

    private static Bytes json(String text) {
        return Bytes.utf8(text.replace('\'', '"'));
    }

    private static String list(int size, IntFunction<String> item) {
        return IntStream.range(0, size).mapToObj(item).collect(joining(","));
    }

    private static List<String> messages(BoundedSchema schema, JsonNode value, boolean isSealed) {
        return schema.violations(
                0,
                () -> value,
                json -> isSealed ? Optional.of(SealedViolations.undecidedIn(json)) : Optional.empty(),
                ViolationMessages::sentence);
    }

    private List<String> messages(String schema, String value) {
        return messages(
                new BoundedSchema(json(schema), EntryCodec.FORMAT_LEVEL, this::pause),
                CoveredValues.parse(json(value)),
                false);
    }

    private String refusal(String schema, String value) {
        return assertThrows(UnusableSchema.class, () -> messages(schema, value)).getMessage();
    }

    /** The same keywords, with nothing dropped, skipped or charged. */
    private static List<String> messagesOfLibrary(String schema, JsonNode value, boolean isSealed) {
        var config = SchemaRegistryConfig.builder().pathType(PathType.LEGACY).build();
        var all = SchemaRegistry.builder()
                .defaultDialectId(DialectId.DRAFT_2020_12)
                .dialectRegistry((id, registry) -> stable(Specification.getDialect(id)))
                .schemaRegistryConfig(config)
                .build()
                .getSchema(BoundedSchema.parse(json(schema)))
                .validate(value);
        return (isSealed ? SealedViolations.decidable(all, SealedViolations.undecidedIn(value)) : all)
                .stream().limit(100).map(ViolationMessages::sentence).toList();
    }

    private static Dialect stable(Dialect draft) {
        var builder = Dialect.builder(draft);
        draft.getKeywords().values().stream()
                .filter(keyword -> !keyword.getValue().equals("format"))
                .forEach(keyword -> builder.keyword(new AbstractKeyword(keyword.getValue()) {
                    @Override
                    public KeywordValidator newValidator(
                            SchemaLocation location, JsonNode argument, Schema schema, SchemaContext context)
                            throws Exception {
                        KeywordValidator stable = StableKeywords.compile(
                                keyword, SchemaRules.LENIENT, location, argument, schema, context);
                        String unsorted = getValue().equals("type") ? "types" : getValue();
                        return new AbstractKeywordValidator(unsorted, argument, location) {
                            @Override
                            public void validate(
                                    ExecutionContext evaluation, JsonNode value, JsonNode root, NodePath at) {
                                stable.validate(evaluation, value, root, at);
                            }
                        };
                    }
                }));
        return builder.build();
    }

    @Test
    void typesThatReferToEachOtherWorkInLittleMemory() {
        String members = list(12, i -> "'t" + i + "':{'$ref':'#/$defs/t" + i + "'}");
        String types = list(12, i -> "'t" + i + "':{'type':'object','properties':{" + members + "}}");
        String schema = "{'$ref':'#/$defs/t0','$defs':{" + types + "}}";
        assertEquals(Optional.empty(), BoundedSchema.malformation(json(schema), true, this::pause));
        assertEquals(List.of("$.t3.t7.t3: integer found, object expected"), messages(schema, "{'t3':{'t7':{'t3':1}}}"));

        // Each of these 20,000 objects is reached by another path of references.
        String value = "{}";
        for (int depth = 0; depth < 4; depth++) {
            String child = value;
            value = "{" + list(12, i -> "'t" + i + "':" + child) + "}";
        }
        assertEquals(List.of(), messages(schema, value));
        assertTrue(heldMax < 6 << 20, heldMax + " bytes");
    }

    @Test
    void aSmallCheckNeverPausesButManyOfThemDo() {
        var schema = new BoundedSchema(json("{'type':'integer','maximum':9}"), EntryCodec.FORMAT_LEVEL, this::pause);
        JsonNode value = BoundedSchema.parse(json("1"));
        assertEquals(List.of(), messages(schema, value, false));
        assertEquals(0, pauses);
        IntStream.range(0, 1_000).forEach(i -> messages(schema, value, false));
        assertTrue(pauses > 0);
    }

    @Test
    void aMissingTargetIsFoundBehindOtherReferences() {
        String schema = "{'$ref':'#/$defs/a','$defs':{'a':{'items':{'$ref':'#/$defs/b'}}}}";
        assertTrue(BoundedSchema.malformation(json(schema), true, this::pause)
                .orElseThrow()
                .contains("/$defs/b"));
    }

    @Test
    void theCheckEndsOnceItHasAHundredViolations() {
        assertEquals(
                messagesOfLibrary(CONSTANTS, BoundedSchema.parse(json("[-1]")), false),
                messages(CONSTANTS, "[" + list(10_000, i -> "-1") + "]"));
        assertTrue(pauses < 10, pauses + " pauses");
    }

    @Test
    void failedAlternativesOfValidValuesAreNotKept() {
        assertEquals(List.of(), messages(CONSTANTS, "[" + list(1_000, i -> "" + i % 250) + "]"));
        assertTrue(heldMax < 1 << 20, heldMax + " bytes");
        assertTrue(pauses < 900, "ten times as many values must fit the budget: " + pauses);
    }

    @Test
    void aFailingSubschemaIsNotChargedForTheEvaluatedMembers() {
        String schema = "{'allOf':[{'contains':{'const':0}},{'contains':{'const':1}}],'unevaluatedItems':false}";
        assertEquals(List.of(), messages(schema, "[" + list(40_000, i -> "0") + ",1]"));
    }

    @Test
    void aLargeOrdinarySchemaIsAccepted() {
        String fields = list(
                20,
                i -> "'f" + i + "':{'description':'A field.','anyOf':[{'type':'string','pattern':'^[a-z]+(-[a-z]+)*$'},"
                        + "{'$ref':'#/$defs/t" + i + "'}]}");
        String types = list(
                300, i -> "'t" + i + "':{'type':'object','additionalProperties':false,'properties':{" + fields + "}}");
        String schema = "{'items':{'$ref':'#/$defs/t299'},'$defs':{" + types + "}}";
        assertEquals(Optional.empty(), BoundedSchema.malformation(json(schema), true, this::pause));
        assertEquals(List.of(), messages(schema, "[" + list(2_000, i -> "{'f1':'a-b','f2':{'f3':'c'}}") + "]"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"allOf", "anyOf", "oneOf"})
    void aPacerEndsReferencesThatMultiply(String keyword) {
        String levels = list(
                60, i -> "'d%d':{'%s':[{'$ref':'#/$defs/d%d'},{'$ref':'#/$defs/d%<d'}]}".formatted(i, keyword, i + 1));
        String schema = "{'$ref':'#/$defs/d0','$defs':{" + levels + ",'d60':" + keyword.equals("allOf") + "}}";
        var timeout = new CancellationException();
        var bounded = new BoundedSchema(json(schema), EntryCodec.FORMAT_LEVEL, heldBytes -> {
            pause(heldBytes);
            if (pauses == 100) {
                throw timeout;
            }
        });
        JsonNode value = BoundedSchema.parse(json("1"));
        assertSame(timeout, assertThrows(CancellationException.class, () -> messages(bounded, value, false)));
        assertTrue(heldMax < 10 << 20, heldMax + " bytes");
    }

    @Test
    void smallInputsWithALargeEffectAreRefused() {
        assertEquals(TOO_MANY_STEPS, refusal("{'multipleOf':3}", "1e999999999"));
        assertEquals(TOO_MANY_STEPS, refusal("{'enum':[1]}", "[1e-999999999]"));
        assertEquals(List.of(), messages("{'multipleOf':5,'minimum':1}", "1e400"));

        // These texts all have the same hash code.
        IntFunction<String> colliding = i ->
                "'" + Integer.toBinaryString(i | 1 << 14).replace("0", "Aa").replace("1", "BB") + "'";
        assertEquals(TOO_MANY_STEPS, refusal("{'uniqueItems':true}", "[" + list(1 << 14, colliding) + "]"));
        assertEquals(List.of(), messages("{'uniqueItems':true}", "[" + list(50_000, i -> "'host" + i + "'") + "]"));

        String repeated = "{'const':1,'message':{'const':'" + "{2}".repeat(10_000) + "'}}";
        assertEquals(
                "the validation needs more than 32 MiB of memory", refusal(repeated, "'" + "x".repeat(10_000) + "'"));
        assertEquals(
                1,
                messages("{'required':[" + list(20_000, i -> "'k" + i + "'") + "]}", "{}")
                        .size());
    }

    @ParameterizedTest
    @ValueSource(strings = {"(|)", "(a?|b?)", "^?", "(?:(){999999}){999999}", "a{0}{999999999}"})
    void aPatternThatReadsNothingStillPauses(String part) {
        var bounded = new BoundedSchema(
                json("{'pattern':'" + part.repeat(60) + "(?!)'}"), EntryCodec.FORMAT_LEVEL, heldBytes -> {
                    if (++pauses == 10) {
                        throw new CancellationException();
                    }
                });
        JsonNode empty = BoundedSchema.parse(json("''"));
        assertThrows(CancellationException.class, () -> messages(bounded, empty, false));
    }

    @Test
    void aCountedExpressionMatchesWhatTheOriginalMatches() {
        var random = new SplittableRandom(1);
        String[] pieces = "a b ( ) ( ) | * + ? {2} ^ $ [ ] [^ \\b \\1 \\( \\Q \\E (?: (?= (?<! (?i) (?x) # \n . \\p{L}"
                .split(" ", -1);
        for (int round = 0; round < 20_000; round++) {
            String expression = random.ints(random.nextInt(1, 8), 0, pieces.length)
                    .mapToObj(i -> pieces[i])
                    .collect(joining());
            Pattern original;
            try {
                original = Pattern.compile(expression);
            } catch (PatternSyntaxException broken) {
                continue;
            }
            Pattern counted = Pattern.compile(CountedExpression.of(expression));
            for (String text : List.of("", "a", "ab", "aab", "b a", "(", "=", "|)")) {
                assertEquals(
                        original.matcher(text).find(), counted.matcher(text).find(), expression + " in " + text);
            }
        }
    }

    @Test
    void theViolationsAreTheFirstHundredOfTheLibrary() {
        var random = new SplittableRandom(1);
        int truncated = 0;
        for (int round = 0; round < 400; round++) {
            String draft = round % 4 == 0 ? "'$schema':'http://json-schema.org/draft-07/schema#'," : "";
            String schema = "{" + draft + "'allOf':[" + schema(random, 3, true) + "," + schema(random, 3, true)
                    + "],'definitions':{'a':" + schema(random, 2, false) + "}}";
            var bounded = new BoundedSchema(json(schema), EntryCodec.FORMAT_LEVEL, this::pause);
            for (int i = 0; i < 6; i++) {
                JsonNode value = BoundedSchema.parse(json(value(random, 2)));
                List<String> expected = messagesOfLibrary(schema, value, i % 2 == 0);
                List<String> actual = messages(bounded, value, i % 2 == 0);
                assertEquals(expected, actual, () -> schema + " on " + value);
                truncated += expected.size() / 100;
            }
        }
        assertTrue(truncated > 20, truncated + " cases had a hundred violations");
    }

    private static String schema(SplittableRandom random, int depth, boolean mayRefer) {
        List<String> leaves = List.of(
                "false",
                "true",
                "{'type':'integer'}",
                "{'type':['string','array']}",
                "{'const':'x'}",
                "{'enum':[1,'y']}",
                "{'required':['a','b']}",
                "{'maxLength':0}",
                "{'type':'string','format':'ipv4'}",
                "{'uniqueItems':true}",
                "{'type':'object','nullable':true}",
                mayRefer ? "{'$ref':'#/definitions/a'}" : "{'minimum':2}");
        if (depth == 0) {
            return leaves.get(random.nextInt(leaves.size()));
        }
        List<String> templates = List.of(
                "{'allOf':[%s,%s]}",
                "{'anyOf':[%s,%s,%s]}",
                "{'oneOf':[%s,%s,%s]}",
                "{'items':%s}",
                "{'items':%s,'additionalProperties':%s}",
                "{'not':%s}",
                "{'if':%s,'then':%s,'else':%s}",
                "{'contains':%s}",
                "{'properties':{'a':%s},'anyOf':[%s,{'properties':{'b':%s}}],'unevaluatedProperties':false}",
                "{'prefixItems':[%s],'allOf':[%s],'unevaluatedItems':%s}",
                "{'propertyNames':%s,'items':%s}");
        Object[] parts = IntStream.range(0, 3)
                .mapToObj(i -> schema(random, random.nextInt(depth), mayRefer))
                .toArray();
        return templates.get(random.nextInt(templates.size())).formatted(parts);
    }

    private static String value(SplittableRandom random, int depth) {
        List<String> leaves = List.of("1", "3", "null", "'x'", "'y'", "'parley-sealed:x'");
        return switch (depth == 0 ? 0 : random.nextInt(4)) {
            case 0 -> leaves.get(random.nextInt(leaves.size()));
            case 1 ->
                "{" + list(random.nextInt(4), i -> "'" + (char) ('a' + i) + "':" + value(random, depth - 1)) + "}";
            default -> "[" + list(random.nextInt(depth == 2 ? 150 : 4), i -> value(random, depth - 1)) + "]";
        };
    }
}
