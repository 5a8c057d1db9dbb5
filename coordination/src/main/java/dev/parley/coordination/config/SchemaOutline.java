package dev.parley.coordination.config;

import dev.parley.coordination.json.SpelledValues;
import dev.parley.store.config.Spellings;
import dev.parley.store.turns.Turns;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The keys and types that a JSON Schema declares for one place of a document, in any of its branches. The outline tells how to read names and
 * texts that were written without the schema's nesting and types. It validates nothing. Not thread-safe.
 */
public final class SchemaOutline {
    private static final List<String> BRANCH_LISTS = List.of("allOf", "anyOf", "oneOf");
    private static final List<String> BRANCHES = List.of("if", "then", "else", "not");
    private static final List<String> NUMERIC_KEYWORDS =
            List.of("minimum", "maximum", "exclusiveMinimum", "exclusiveMaximum", "multipleOf");

    private static final List<String> OTHER_DECLARING_KEYWORDS = List.of(
            "properties",
            "required",
            "type",
            "enum",
            "const",
            "items",
            "prefixItems",
            "additionalProperties",
            "patternProperties");

    /** The memory of an outline's key or subschema. */
    private static final int ITEM_BYTES = 128;

    private static final int ITEMS_WITHOUT_TURN_MAX = 2_000;

    /**
     * All outlines of one schema. Places with the same subschemas share an outline, or a recursive schema would have one for every place of
     * a document.
     */
    private static final class Outlines {
        final JsonNode root;
        final IdentityHashMap<JsonNode, Integer> numbers = new IdentityHashMap<>();
        final Map<List<Integer>, SchemaOutline> bySubschemas = new HashMap<>();
        long bytes;
        long visited;

        Outlines(JsonNode root) {
            this.root = root;
        }

        /** Of these subschemas and their branches and targets, the ones that say anything about keys or types. */
        private List<JsonNode> declaring(List<JsonNode> direct) {
            List<JsonNode> declaring = new ArrayList<>();
            Set<JsonNode> seen = Collections.newSetFromMap(new IdentityHashMap<>());
            Deque<JsonNode> remaining = new ArrayDeque<>(direct);
            while (!remaining.isEmpty()) {
                JsonNode schema = remaining.remove();
                if (schema.isObject() && seen.add(schema)) {
                    if (OTHER_DECLARING_KEYWORDS.stream().anyMatch(schema::has)
                            || NUMERIC_KEYWORDS.stream().anyMatch(schema::has)) {
                        declaring.add(schema);
                    }
                    BRANCH_LISTS.forEach(keyword -> schema.path(keyword).forEach(remaining::add));
                    BRANCHES.forEach(keyword -> remaining.add(schema.path(keyword)));
                    String reference = schema.path("$ref").asString("");
                    if (reference.equals("#") || reference.startsWith("#/")) {
                        remaining.add(root.at(reference.substring(1)));
                    }
                }
            }
            visited += seen.size();
            return declaring;
        }

        SchemaOutline of(List<JsonNode> direct) {
            List<JsonNode> schemas = declaring(direct);
            List<Integer> key = schemas.stream()
                    .map(schema -> numbers.computeIfAbsent(schema, absent -> numbers.size()))
                    .toList();
            return bySubschemas.computeIfAbsent(key, absent -> {
                var outline = new SchemaOutline(this, schemas);
                bytes += ITEM_BYTES * (4L + schemas.size() + outline.keys.size());
                return outline;
            });
        }
    }

    private final Outlines outlines;
    private final List<JsonNode> schemas = new ArrayList<>();
    private final Set<String> keys = new LinkedHashSet<>();
    private final Map<String, String> keysByLetters = new HashMap<>();
    private final Set<String> types = new HashSet<>();
    private final Map<String, SchemaOutline> members = new HashMap<>();
    private @Nullable SchemaOutline otherMembers;
    private @Nullable SchemaOutline elements;

    private SchemaOutline(Outlines outlines, List<JsonNode> declaring) {
        this.outlines = outlines;
        declaring.forEach(this::declare);
        keys.forEach(key -> keysByLetters.putIfAbsent(letters(key), key));
    }

    /** The methods that lead to other places throw {@link UnusableSchema} once all outlines together are too large. */
    public static SchemaOutline of(JsonNode schema) {
        return new Outlines(schema).of(List.of(schema));
    }

    private void declare(JsonNode schema) {
        schemas.add(schema);
        schema.path("properties").propertyNames().forEach(keys::add);
        schema.path("required").forEach(key -> keys.add(key.asString("")));
        oneOrMany(schema.path("type")).forEach(type -> types.add(type.asString("")));
        Stream.concat(schema.path("enum").valueStream(), Stream.of(schema.path("const")))
                .forEach(value -> types.add(value.getNodeType().name().toLowerCase(Locale.ROOT)));
        if (NUMERIC_KEYWORDS.stream().anyMatch(schema::has)) {
            types.add("number");
        }
        if (schema.has("items")) {
            types.add("array");
        }
        if (schema.path("additionalProperties").isObject() || schema.has("patternProperties")) {
            types.add("object");
        }
    }

    private static Stream<JsonNode> oneOrMany(JsonNode value) {
        return value.isArray() ? value.valueStream() : Stream.of(value);
    }

    private static String letters(String key) {
        return Spellings.relaxed(key).replace(".", "");
    }

    /** The declared key that differs from a spelling only in letter case and separators. An exact match has priority. */
    public Optional<String> key(String spelling) {
        return keys.contains(spelling)
                ? Optional.of(spelling)
                : Optional.ofNullable(keysByLetters.get(letters(spelling)));
    }

    public boolean isObject() {
        return !keys.isEmpty() || types.contains("object");
    }

    public boolean isArray() {
        return types.contains("array");
    }

    public SchemaOutline member(String key) {
        if (keys.contains(key)) {
            return members.computeIfAbsent(
                    key,
                    absent -> below(schema -> schema.path("properties").has(key)
                            ? Stream.of(schema.path("properties").path(key))
                            : ofOtherMembers(schema)));
        }
        if (otherMembers == null) {
            otherMembers = below(SchemaOutline::ofOtherMembers);
        }
        return otherMembers;
    }

    private static Stream<JsonNode> ofOtherMembers(JsonNode schema) {
        return Stream.concat(
                Stream.of(schema.path("additionalProperties")),
                schema.path("patternProperties").valueStream());
    }

    public SchemaOutline element() {
        if (elements == null) {
            elements = below(schema -> Stream.concat(
                    oneOrMany(schema.path("items")), schema.path("prefixItems").valueStream()));
        }
        return elements;
    }

    private SchemaOutline below(Function<JsonNode, Stream<JsonNode>> subschemas) {
        if (outlines.bytes > CheckBudget.BYTES_MAX) {
            throw UnusableSchema.tooLarge();
        }
        if (outlines.visited + outlines.bytes / ITEM_BYTES > ITEMS_WITHOUT_TURN_MAX) {
            Turns.compute(outlines.bytes);
        }
        return outlines.of(schemas.stream().flatMap(subschemas).toList());
    }

    /** Reads a string as the number or boolean that it spells, if the schema expects such a value here and no string. */
    public JsonNode typed(JsonNode value) {
        boolean expectsTyped = types.contains("integer") || types.contains("number") || types.contains("boolean");
        return expectsTyped && !types.contains("string") ? SpelledValues.typed(value) : value;
    }
}
