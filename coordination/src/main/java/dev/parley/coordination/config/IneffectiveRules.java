package dev.parley.coordination.config;

import com.networknt.schema.Specification;
import com.networknt.schema.dialect.Dialect;
import com.networknt.schema.dialect.DialectId;
import dev.parley.coordination.json.StrictJson;
import dev.parley.coordination.text.Nearest;
import dev.parley.store.data.Texts;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;

/**
 * Finds the members of a schema that look like rules and check nothing. JSON Schema ignores unknown keywords and formats, and rules for
 * another type than the value's. Its older drafts also ignore the rules beside {@code $ref}. Takes linear time, and tolerates a malformed schema.
 */
public final class IneffectiveRules {
    private static final int FINDINGS_MAX = 5;
    private static final int NAME_CHARS_MAX = 200;

    private static final Set<String> TYPES =
            Set.of("null", "boolean", "integer", "number", "string", "array", "object");

    /** The keywords that apply to only one type. */
    private static final Map<String, Set<String>> RULES_BY_TYPE = Map.of(
            "number", words("minimum maximum exclusiveMinimum exclusiveMaximum multipleOf"),
            "string", words("minLength maxLength pattern"),
            "array", words("items prefixItems contains minItems maxItems uniqueItems"),
            "object", words("properties patternProperties propertyNames required minProperties maxProperties"));

    /** What follows {@code min} or {@code max} in the keywords that limit a type. */
    private static final Map<String, String> LIMITS_BY_TYPE =
            Map.of("number", "imum", "string", "Length", "array", "Items", "object", "Properties");

    private static final Set<String> WITH_NAMED_SUBSCHEMAS =
            words("properties patternProperties dependentSchemas dependencies");
    private static final Set<String> WITH_SUBSCHEMAS = words("""
            allOf anyOf oneOf not if then else items prefixItems additionalItems unevaluatedItems contains
            additionalProperties unevaluatedProperties propertyNames""");

    /** No configuration has such a key, so under {@code properties} these have slipped into the wrong braces. */
    private static final Set<String> FLAGS = words("additionalProperties unevaluatedProperties uniqueItems required");

    /** These can hold anything, in any draft. */
    private static final Set<String> WITH_ANY_CONTENT =
            words("$defs definitions contentSchema default example examples");

    /** Parley's own keywords, and the annotations of JSON Schema, OpenAPI, editors and the forms of Helm charts. */
    private static final Set<String> ANNOTATIONS = words("""
            nullable message minContains maxContains
            $schema $id id $anchor $comment title description deprecated readOnly writeOnly contentEncoding contentMediaType
            discriminator externalDocs xml
            markdownDescription deprecationMessage markdownDeprecationMessage enumDescriptions markdownEnumDescriptions
            enumNames defaultSnippets doNotSuggest errorMessage patternErrorMessage propertyOrder
            form render hidden sliderMin sliderMax sliderStep sliderUnit""");

    private static final Map<String, String> KEYWORD_SYNONYMS = Map.of(
            "regex", "pattern",
            "regexp", "pattern",
            "values", "enum",
            "options", "enum",
            "choices", "enum",
            "allowed", "enum",
            "unique", "uniqueItems",
            "fields", "properties",
            "props", "properties",
            "ref", "$ref");

    private static final Set<String> FORMATS = words("""
            date-time date time duration email idn-email hostname idn-hostname ipv4 ipv6 uri uri-reference iri iri-reference
            uri-template uuid json-pointer relative-json-pointer regex""");

    private static final Map<String, String> FORMAT_SYNONYMS =
            Map.of("url", "uri", "host", "hostname", "guid", "uuid", "timestamp", "date-time");

    private static final Set<String> DRAFTS_THAT_IGNORE_SIBLINGS =
            Set.of(DialectId.DRAFT_4, DialectId.DRAFT_6, DialectId.DRAFT_7);

    private static final Dialect NEWEST = dialect(DialectId.DRAFT_2020_12);

    /** A subschema. Its pointer is built only for a finding, because long keys would make all pointers together very large. */
    private record Place(@Nullable Place parent, String key, JsonNode json, Dialect draft) {
        Place below(String name, JsonNode child) {
            return new Place(this, name, child, draft);
        }

        String pointer() {
            return parent == null ? key : StrictJson.pointer(parent.pointer(), key);
        }
    }

    private final Queue<Place> remaining = new ArrayDeque<>();
    private final Set<JsonNode> seen = Collections.newSetFromMap(new IdentityHashMap<>());

    /** The objects that references lead to or through. Any name can hold definitions. */
    private final Set<JsonNode> referenced = Collections.newSetFromMap(new IdentityHashMap<>());

    private final List<String> findings = new ArrayList<>();

    private final JsonNode root;

    private IneffectiveRules(JsonNode root) {
        this.root = root;
    }

    /** The first few findings, as sentences that name what was probably meant. */
    public static List<String> in(JsonNode schema) {
        var search = new IneffectiveRules(schema);
        Dialect draft = draftOf(schema, NEWEST);
        search.remaining.add(new Place(null, "", schema, draft));
        search.followReferences(schema, draft);
        while (!search.remaining.isEmpty() && search.findings.size() < FINDINGS_MAX) {
            search.visit(search.remaining.remove());
        }
        return List.copyOf(search.findings);
    }

    private static Set<String> words(String text) {
        return Set.of(text.split("\\s+"));
    }

    private static Dialect dialect(String id) {
        return Objects.requireNonNull(Specification.getDialect(id));
    }

    private static Dialect draftOf(JsonNode schema, Dialect inherited) {
        return schema.path("$schema")
                .stringValueOpt()
                .flatMap(SchemaDrafts::named)
                .map(IneffectiveRules::dialect)
                .orElse(inherited);
    }

    /** A definition is searched only if a reference can lead to it. */
    private void followReferences(JsonNode part, Dialect draft) {
        String address = part.path("$ref").stringValue("");
        if (address.startsWith("#/")) {
            JsonNode target = root;
            JsonPointer rest = JsonPointer.compile(address.substring(1));
            for (; !rest.matches() && target.isContainer(); rest = rest.tail()) {
                target = target.isArray()
                        ? target.path(rest.getMatchingIndex())
                        : target.path(rest.getMatchingProperty());
                referenced.add(target);
            }
            remaining.add(new Place(null, address.substring(1), target, draft));
        }
        part.forEach(child -> followReferences(child, draft));
    }

    private void visit(Place found) {
        JsonNode schema = found.json();
        if (!schema.isObject() || !seen.add(schema)) {
            return;
        }
        var place = new Place(found.parent(), found.key(), schema, draftOf(schema, found.draft()));
        Set<String> types = typesOf(schema);
        for (Map.Entry<String, JsonNode> member : schema.properties()) {
            if (findings.size() < FINDINGS_MAX) {
                Place keyword = place.below(member.getKey(), member.getValue());
                flaw(keyword, types)
                        .or(() -> besideReference(keyword, schema))
                        .ifPresentOrElse(flaw -> report(keyword, flaw), () -> enter(keyword));
            }
        }
    }

    private void report(Place place, String flaw) {
        if (findings.size() < FINDINGS_MAX) {
            findings.add(Texts.shortened(place.pointer(), NAME_CHARS_MAX) + " " + flaw);
        }
    }

    private void enter(Place keyword) {
        JsonNode argument = keyword.json();
        if (WITH_NAMED_SUBSCHEMAS.contains(keyword.key())) {
            argument.forEachEntry((name, child) -> {
                if (keyword.key().equals("properties") && FLAGS.contains(name) && child.isBoolean()) {
                    report(keyword.below(name, child), "declares a key of that name. Move it out of properties.");
                }
                remaining.add(keyword.below(name, child));
            });
        } else if (keyword.key().equals("$defs") || keyword.key().equals("definitions")) {
            argument.forEachEntry((name, child) -> {
                if (Stream.of("$id", "$anchor", "$dynamicAnchor").anyMatch(child::has)) {
                    remaining.add(keyword.below(name, child));
                }
            });
        } else if (WITH_SUBSCHEMAS.contains(keyword.key())) {
            remaining.add(keyword);
            for (int i = 0; argument.isArray() && i < argument.size(); i++) {
                remaining.add(keyword.below(Integer.toString(i), argument.get(i)));
            }
        }
    }

    /** The types that a schema admits, with integers as numbers and without null; empty if it admits any. */
    private static Set<String> typesOf(JsonNode schema) {
        Set<String> types = new HashSet<>();
        JsonNode declared = schema.path("type");
        (declared.isArray() ? declared.valueStream() : Stream.of(declared))
                .map(type -> type.stringValue(""))
                .filter(type -> TYPES.contains(type) && !type.equals("null"))
                .forEach(type -> types.add(type.equals("integer") ? "number" : type));
        if (declared.isMissingNode() && schema.has("properties") != schema.has("items")) {
            types.add(schema.has("items") ? "array" : "object");
        }
        return types;
    }

    /** The rest of a sentence that begins with the keyword's pointer; empty if nothing is wrong. */
    private Optional<String> flaw(Place keyword, Set<String> types) {
        String name = keyword.key();
        JsonNode argument = keyword.json();
        if (name.regionMatches(true, 0, "x-", 0, 2) || WITH_ANY_CONTENT.contains(name)) {
            return Optional.empty();
        }
        if (ANNOTATIONS.contains(name)) {
            boolean hasType = TYPES.contains(argument.path("type").stringValue(""));
            return hasType ? Optional.of(outsideOfProperties()) : Optional.empty();
        }
        if (!keyword.draft().getKeywords().containsKey(name)) {
            return argument.isObject() && referenced.contains(argument)
                    ? Optional.empty()
                    : Optional.of(unknown(keyword, types));
        }
        return name.equals("format") ? flawOfFormat(argument.stringValue(""), types) : forOtherType(keyword, types);
    }

    /** Helm's charts repeat the type of a definition beside its reference, and their generators add empty rules. Neither loses a check. */
    private Optional<String> besideReference(Place keyword, JsonNode schema) {
        String name = keyword.key();
        JsonNode argument = keyword.json();
        if (!schema.path("$ref").isString()
                || !DRAFTS_THAT_IGNORE_SIBLINGS.contains(keyword.draft().getId())
                || name.equals("$ref")
                || ANNOTATIONS.contains(name)
                || WITH_ANY_CONTENT.contains(name)
                || !keyword.draft().getKeywords().containsKey(name)) {
            return Optional.empty();
        }
        String address = schema.path("$ref").stringValue("");
        boolean isRepeated = (address.equals("#") || address.startsWith("#/"))
                && root.at(address.substring(1)).path(name).equals(argument);
        boolean asksNothing =
                switch (name) {
                    case "format" -> !FORMATS.contains(argument.stringValue(""));
                    case "additionalProperties" -> argument.booleanValue(false);
                    case "required", "properties", "items" -> argument.isContainer() && argument.isEmpty();
                    default -> false;
                };
        return isRepeated || asksNothing
                ? Optional.empty()
                : Optional.of(
                        "is ignored beside $ref in the draft " + keyword.draft().getId() + ". Move $ref into allOf.");
    }

    private static String outsideOfProperties() {
        return "is no rule. If it describes a key, move it into properties.";
    }

    private static String unknown(Place keyword, Set<String> types) {
        String name = keyword.key();
        if (isKeyword(name)) {
            return "is no keyword of the draft " + keyword.draft().getId() + ". Name a draft that has it in $schema.";
        }
        Optional<String> meant = limitOf(name, types)
                .or(() -> Optional.ofNullable(KEYWORD_SYNONYMS.get(name)))
                .or(() -> similar(name, keyword.draft().getKeywords().keySet()));
        boolean describesKey = keyword.json().propertyNames().stream().anyMatch(IneffectiveRules::isKeyword);
        if (describesKey && meant.filter(IneffectiveRules::holdsSubschemas).isEmpty()) {
            return outsideOfProperties();
        }
        return meant.map(known -> "is no keyword; did you mean " + known + "?")
                .orElse("is no keyword. If it is an annotation, begin its name with x-.");
    }

    private static boolean isKeyword(String name) {
        return NEWEST.getKeywords().containsKey(name)
                || dialect(DialectId.DRAFT_2019_09).getKeywords().containsKey(name);
    }

    private static boolean holdsSubschemas(String keyword) {
        return WITH_SUBSCHEMAS.contains(keyword) || WITH_NAMED_SUBSCHEMAS.contains(keyword);
    }

    /** The keyword that a name such as {@code max} or {@code minLength} stands for in a schema of these types. */
    private static Optional<String> limitOf(String name, Set<String> types) {
        String letters = letters(name);
        if (!letters.matches("m(in|ax)(imum|value|len|length|size|count)?")) {
            return Optional.empty();
        }
        String type = types.size() == 1 ? types.iterator().next() : letters.contains("len") ? "string" : "number";
        return Optional.ofNullable(LIMITS_BY_TYPE.get(type)).map(suffix -> letters.substring(0, 3) + suffix);
    }

    private static Optional<String> similar(String name, Collection<String> known) {
        return known.stream()
                .filter(each -> letters(each).equals(letters(name)))
                .min(String::compareTo)
                .or(() -> Nearest.to(name, known).filter(each -> 3 * Nearest.distance(name, each) <= name.length()));
    }

    private static String letters(String name) {
        return name.replace("-", "").replace("_", "").toLowerCase(Locale.ROOT);
    }

    /** Other tools have formats of their own, such as {@code int32}, so only a near miss counts. */
    private static Optional<String> flawOfFormat(String format, Set<String> types) {
        if (FORMATS.contains(format)) {
            return types.equals(Set.of("array"))
                    ? Optional.of("applies only to strings. Move it into items.")
                    : Optional.empty();
        }
        return Optional.ofNullable(FORMAT_SYNONYMS.get(format))
                .or(() -> similar(format, FORMATS))
                .map(meant -> "names no known format; did you mean " + meant + "?");
    }

    private static Optional<String> forOtherType(Place keyword, Set<String> types) {
        JsonNode argument = keyword.json();
        // Generators write such rules as "items": {} into schemas of any type.
        boolean allowsAll = argument.isContainer() ? argument.isEmpty() : !argument.booleanValue(true);
        if (types.isEmpty() || allowsAll) {
            return Optional.empty();
        }
        return RULES_BY_TYPE.entrySet().stream()
                .filter(rules -> rules.getValue().contains(keyword.key()) && !types.contains(rules.getKey()))
                .findFirst()
                .map(rules -> "applies only to " + rules.getKey() + "s. " + remedy(keyword.key(), types));
    }

    private static String remedy(String keyword, Set<String> types) {
        Optional<String> limit = limitOf(keyword, types).filter(other -> !other.equals(keyword));
        if (types.contains("object")) {
            return "Move it into the schema of a key under properties.";
        }
        if (types.contains("array")) {
            return "Move it into items"
                    + limit.map(other -> ", or use " + other).orElse("") + ".";
        }
        return limit.map(other -> "Use " + other + ", or correct the type.").orElse("Correct the type, or remove it.");
    }
}
