package dev.parley.coordination.config;

import com.networknt.schema.Error;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaContext;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SchemaRegistryConfig;
import com.networknt.schema.Specification;
import com.networknt.schema.dialect.DefaultDialectRegistry;
import com.networknt.schema.dialect.Dialect;
import com.networknt.schema.dialect.DialectId;
import com.networknt.schema.path.PathType;
import com.networknt.schema.regex.RegularExpressionFactory;
import com.networknt.schema.resource.MetaSchemaIdResolver;
import com.networknt.schema.resource.SchemaLoader;
import dev.parley.coordination.json.JsonLimits;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.data.Bytes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A JSON Schema whose checks stay within a {@link CheckBudget}. It serves one request or one vote. Compiling is charged to the check that
 * needs it, so sharing a schema would make one client's verdict depend on another's values. Not thread-safe.
 */
final class BoundedSchema {
    /** The tree of a JSON text takes up to this many times the size of the text. */
    static final int TREE_BYTES_PER_BYTE = 20;

    private static final JsonMapper JSON = JsonMapper.builder(
                    JsonLimits.factory().build())
            .configureForJackson2()
            .build();

    /** Loads the drafts' own schemas from the library's jar, and nothing else. */
    private static final SchemaLoader DRAFTS_ONLY = SchemaLoader.builder()
            .allow(iri -> Objects.requireNonNullElse(
                            MetaSchemaIdResolver.getInstance().resolve(iri), iri)
                    .toString()
                    .startsWith("classpath:draft"))
            .build();

    private final Bytes text;
    private final int formatLevel;
    private final CheckBudget budget;
    private final LazyKeywords keywords;
    private @Nullable Schema compiled;

    /** @param formatLevel of the cluster, see {@link SchemaRules} */
    BoundedSchema(Bytes text, int formatLevel, CheckPacer pacer) {
        this(text, formatLevel, pacer, false);
    }

    private BoundedSchema(Bytes text, int formatLevel, CheckPacer pacer, boolean compilesAll) {
        this.text = text;
        this.formatLevel = formatLevel;
        budget = new CheckBudget(pacer, (long) TREE_BYTES_PER_BYTE * text.size());
        keywords = new LazyKeywords(budget, compilesAll);
    }

    private SchemaRegistry registry(RegularExpressionFactory expressions, SchemaRules rules) {
        Map<String, Dialect> drafts = new HashMap<>();
        return SchemaRegistry.builder()
                .defaultDialectId(DialectId.DRAFT_2020_12)
                .dialectRegistry(new DefaultDialectRegistry(id -> drafts.computeIfAbsent(
                        SchemaDrafts.isUnversioned(id) ? DialectId.DRAFT_2020_12 : id,
                        known -> Specification.getDialect(known) instanceof Dialect draft
                                ? keywords.adapt(draft, rules)
                                : null)))
                .schemaLoader(DRAFTS_ONLY)
                .schemaRegistryConfig(SchemaRegistryConfig.builder()
                        .regularExpressionFactory(expressions)
                        .formatAssertionsEnabled(
                                rules == SchemaRules.STRICT ? Boolean.TRUE : null) // or as the draft says
                        .pathType(PathType.LEGACY)
                        .preloadSchema(false)
                        .strict("type", false) // see StableKeywords
                        .build())
                .build();
    }

    /**
     * Why a text is no schema; empty if it is one.
     *
     * @param followsReferences whether the references inside the targets of references must have targets too
     */
    static Optional<String> malformation(Bytes text, boolean followsReferences, CheckPacer pacer) {
        try {
            Optional<String> violation = new BoundedSchema(text, EntryCodec.FORMAT_LEVEL, pacer).violationOfDraft();
            if (violation.isEmpty()) {
                new BoundedSchema(text, EntryCodec.FORMAT_LEVEL, pacer, true).resolveReferences(followsReferences);
            }
            return violation;
        } catch (UnusableSchema unusable) {
            return Optional.of(String.valueOf(unusable.getMessage()));
        }
    }

    private Optional<String> violationOfDraft() {
        return budget.run(0, () -> {
            JsonNode json = parse(text);
            Schema draft = registry(expression -> Pattern.compile(expression).asPredicate()::test, SchemaRules.LENIENT)
                    .getSchema(SchemaLocation.of(SchemaDrafts.of(json)));
            keywords.compiled(draft);
            return validate(draft, json, Optional.empty()).stream().findFirst().map(ViolationMessages::sentence);
        });
    }

    private void resolveReferences(boolean followsReferences) {
        budget.run(0, () -> {
            Schema schema = compile();
            keywords.resolveReferences(schema, followsReferences);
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
            Function<JsonNode, Optional<Predicate<Error>>> undecided,
            Function<Error, T> description) {
        return budget.run(valueBytes, () -> {
            if (compiled == null) {
                compiled = compile();
            }
            JsonNode json = value.get();
            Optional<Predicate<Error>> isUndecided = undecided.apply(json);
            List<Error> found = validate(compiled, json, isUndecided);
            return isUndecided.map(test -> SealedViolations.decidable(found, test)).orElse(found).stream()
                    .limit(KeptViolations.COUNT_MAX)
                    .map(description)
                    .toList();
        });
    }

    private Schema compile() {
        JsonNode json = parse(text);
        SchemaRegistry registry =
                registry(new BoundedExpressions(budget, keywords::hold), SchemaRules.of(json, formatLevel));
        Dialect draft = registry.getDialect(json.path("$schema").stringValue(DialectId.DRAFT_2020_12));
        Schema schema = new StableApplicators.Context(new SchemaContext(draft, registry))
                .newSchema(SchemaLocation.DOCUMENT, json, null);
        keywords.compiled(schema);
        return schema;
    }

    private List<Error> validate(Schema schema, JsonNode value, Optional<Predicate<Error>> isUndecided) {
        var evaluation =
                new SchemaEvaluation(schema.createExecutionContext().getExecutionConfig(), budget, isUndecided);
        try {
            schema.validate(evaluation, value);
            return evaluation.getErrors();
        } finally {
            evaluation.end();
        }
    }

    /** Reads fractions as doubles, unlike the library, because stored schemas keep their verdicts. */
    static JsonNode parse(Bytes json) {
        try {
            return JSON.readTree(json.utf8());
        } catch (JacksonException malformed) {
            throw new IllegalArgumentException(malformed.getOriginalMessage(), malformed);
        }
    }
}
