package dev.parley.coordination.config;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.networknt.schema.DefaultJsonMetaSchemaFactory;
import com.networknt.schema.JsonMetaSchema;
import com.networknt.schema.JsonSchema;
import com.networknt.schema.JsonSchemaFactory;
import com.networknt.schema.PathType;
import com.networknt.schema.SchemaId;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.SchemaValidatorsConfig;
import com.networknt.schema.SpecVersion;
import com.networknt.schema.SpecVersionDetector;
import com.networknt.schema.ValidationMessage;
import com.networknt.schema.resource.AllowSchemaLoader;
import com.networknt.schema.serialization.JsonMapperFactory;
import dev.parley.store.data.Bytes;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A JSON Schema whose checks stay within a {@link CheckBudget}. It serves one request or one vote. The library's compiled schemas grow with
 * the values that they check, so sharing them would leak memory and make one client's verdict depend on another's values. Not thread-safe.
 */
final class BoundedSchema {
    /** The tree of a JSON text takes up to this many times the size of the text. */
    static final int TREE_BYTES_PER_BYTE = 20;

    /** How many subschemas and references deep the references of a prefix's schema must have targets. */
    private static final int RESOLVED_DEPTH_MAX = 40;

    private final Bytes text;
    private final CheckBudget budget;
    private final LazyKeywords keywords;
    private final JsonSchemaFactory factory;
    private @Nullable JsonSchema compiled;

    BoundedSchema(Bytes text, CheckPacer pacer) {
        this(text, pacer, false);
    }

    private BoundedSchema(Bytes text, CheckPacer pacer, boolean compilesAll) {
        this.text = text;
        budget = new CheckBudget(pacer, (long) TREE_BYTES_PER_BYTE * text.size());
        keywords = new LazyKeywords(budget, compilesAll);
        factory = JsonSchemaFactory.builder()
                .defaultMetaSchemaIri(SchemaId.V202012)
                .metaSchema(keywords.adapt(JsonMetaSchema.getV202012()))
                .metaSchemaFactory((iri, schemas, config) -> SpecVersionDetector.detectOptionalVersion(iri)
                        .map(draft -> keywords.adapt(
                                JsonSchemaFactory.checkVersion(draft).getInstance()))
                        .orElseGet(
                                () -> DefaultJsonMetaSchemaFactory.getInstance().getMetaSchema(iri, schemas, config)))
                .schemaLoaders(loaders ->
                        loaders.add(new AllowSchemaLoader(iri -> iri.toString().startsWith("classpath:draft"))))
                .build();
    }

    /**
     * Why a text is no schema; empty if it is one.
     *
     * @param followsReferences whether the references inside the targets of references must have targets too
     */
    static Optional<String> malformation(Bytes text, boolean followsReferences, CheckPacer pacer) {
        try {
            Optional<String> violation = new BoundedSchema(text, pacer).violationOfDraft();
            if (violation.isEmpty()) {
                new BoundedSchema(text, pacer, true).resolveReferences(followsReferences ? RESOLVED_DEPTH_MAX : 0);
            }
            return violation;
        } catch (UnusableSchema unusable) {
            return Optional.of(String.valueOf(unusable.getMessage()));
        }
    }

    private Optional<String> violationOfDraft() {
        return budget.run(0, () -> {
            JsonNode json = parse(text);
            JsonSchema draft = factory.getSchema(SchemaLocation.of(draft(json)));
            keywords.compiled(draft);
            return validate(draft, json, Optional.empty()).stream().findFirst().map(ValidationMessage::getMessage);
        });
    }

    private void resolveReferences(int depthMax) {
        budget.run(0, () -> {
            JsonSchema schema = compile(depthMax);
            keywords.resolveReferences(schema);
            return schema;
        });
    }

    /**
     * Describes the first violations of a value, at most {@link KeptViolations#COUNT_MAX}.
     *
     * @param valueBytes the memory of the value's tree
     * @param value is called once the check may use that memory
     * @param undecided tells for a value which of its violations do not count, if any
     * @throws UnusableSchema if there is no verdict
     */
    <T> List<T> violations(
            long valueBytes,
            Supplier<JsonNode> value,
            Function<JsonNode, Optional<Predicate<ValidationMessage>>> undecided,
            Function<ValidationMessage, T> description) {
        return budget.run(valueBytes, () -> {
            if (compiled == null) {
                compiled = compile(0);
            }
            JsonNode json = value.get();
            Optional<Predicate<ValidationMessage>> isUndecided = undecided.apply(json);
            List<ValidationMessage> found = validate(compiled, json, isUndecided);
            return isUndecided.map(test -> SealedViolations.decidable(found, test)).orElse(found).stream()
                    .limit(KeptViolations.COUNT_MAX)
                    .map(description)
                    .toList();
        });
    }

    /** As the library has it by default, but for the expressions. So {@code nullable} means what it means in OpenAPI. */
    private JsonSchema compile(int resolvedDepthMax) {
        JsonSchema schema = factory.getSchema(
                parse(text),
                SchemaValidatorsConfig.builder()
                        .regularExpressionFactory(new BoundedExpressions(budget, keywords::hold))
                        .errorMessageKeyword(LazyKeywords.MESSAGE_KEYWORD)
                        .nullableKeywordEnabled(true)
                        .pathType(PathType.LEGACY)
                        .preloadJsonSchema(false)
                        .preloadJsonSchemaRefMaxNestingDepth(resolvedDepthMax)
                        .build());
        keywords.compiled(schema);
        return schema;
    }

    private List<ValidationMessage> validate(
            JsonSchema schema, JsonNode value, Optional<Predicate<ValidationMessage>> isUndecided) {
        var evaluation = new SchemaEvaluation(
                schema.createExecutionContext().getExecutionConfig(),
                budget,
                keywords::tracksEvaluatedMembers,
                isUndecided);
        try {
            return List.copyOf(schema.validate(evaluation, value));
        } finally {
            evaluation.end();
        }
    }

    /** Reads fractions as doubles, as the library does. */
    static JsonNode parse(Bytes json) {
        try {
            return JsonMapperFactory.getInstance().readTree(json.utf8());
        } catch (JsonProcessingException malformed) {
            throw new IllegalArgumentException(malformed.getOriginalMessage(), malformed);
        }
    }

    /** The id of the draft that a schema is written in: the one it names, or else the newest. */
    private static String draft(JsonNode schema) {
        JsonNode named = schema.path("$schema");
        if (!named.isTextual()) {
            return SchemaId.V202012;
        }
        List<String> known = Arrays.stream(SpecVersion.VersionFlag.values())
                .map(SpecVersion.VersionFlag::getId)
                .toList();
        return known.stream()
                .filter(id -> bare(id).equals(bare(named.textValue())))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("$schema must be one of " + String.join(", ", known)));
    }

    /** Removes the parts of an id that people write in either way. */
    private static String bare(String id) {
        return id.replaceFirst("^https?:", "").replaceFirst("#$", "");
    }
}
