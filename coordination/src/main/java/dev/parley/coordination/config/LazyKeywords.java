package dev.parley.coordination.config;

import com.fasterxml.jackson.databind.JsonNode;
import com.networknt.schema.AbstractJsonValidator;
import com.networknt.schema.AnnotationKeyword;
import com.networknt.schema.ExecutionContext;
import com.networknt.schema.FormatKeyword;
import com.networknt.schema.JsonMetaSchema;
import com.networknt.schema.JsonNodePath;
import com.networknt.schema.JsonSchema;
import com.networknt.schema.JsonSchemaException;
import com.networknt.schema.JsonValidator;
import com.networknt.schema.Keyword;
import com.networknt.schema.NonValidationKeyword;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.TypeValidator;
import com.networknt.schema.ValidationContext;
import com.networknt.schema.ValidationMessage;
import com.networknt.schema.Vocabularies;
import com.networknt.schema.Vocabulary;
import dev.parley.coordination.config.SchemaEvaluation.Combination;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Compiles the keywords of one schema when they are first evaluated, and charges them to a {@link CheckBudget}. Not thread-safe.
 *
 * <p>The library compiles a copy of a reference's target for each path that leads there, and keeps all copies. A few types that refer to
 * each other have billions of such paths. Here, each keyword is a small placeholder that compiles the library's validator on demand. Once
 * those validators fill {@link #CACHED_BYTES_MAX}, the ones that are not running are dropped, and compiled again if they are needed.
 *
 * <p>The library learns what a reference can name as a side effect of compiling. A keyword that contains an id, an anchor or definitions is
 * therefore compiled at once, the first time that it is seen, and is never dropped.
 */
final class LazyKeywords {
    static final String MESSAGE_KEYWORD = "message";

    private static final long CACHED_BYTES_MAX = 4 << 20;
    private static final int KEYWORD_BYTES = 250;
    private static final int SUBSCHEMA_BYTES = 300;
    private static final int MEMBER_BYTES = 64;

    private static final List<String> IDENTIFIERS = List.of("$id", "id", "$anchor", "$dynamicAnchor");
    private static final List<String> DEFINITIONS = List.of("$defs", "definitions");

    private final CheckBudget budget;
    private final boolean compilesAll;
    private final Visits created = new Visits();
    private final Visits resolved = new Visits();
    private final Queue<LazyKeyword> unresolved = new ArrayDeque<>();
    private final List<LazyKeyword> cached = new ArrayList<>();
    private long bytesSinceDrop;
    private boolean tracksEvaluatedMembers;

    /** The library's own cache of targets, and the keys in it that the schema's definitions have. */
    private Map<String, JsonSchema> targets = new HashMap<>();

    private Set<String> definitions = Set.of();

    /** The innermost keyword that is being compiled or evaluated. It owns the memory that the library allocates meanwhile. */
    private @Nullable LazyKeyword running;

    /** Remembers keywords by their place in the schema's text, which all their copies share. */
    private static final class Visits {
        private final Map<String, Set<JsonNode>> schemasByKeyword = new HashMap<>();

        boolean isFirst(String keyword, JsonSchema schema) {
            return schemasByKeyword
                    .computeIfAbsent(keyword, absent -> Collections.newSetFromMap(new IdentityHashMap<>(4)))
                    .add(schema.getSchemaNode());
        }
    }

    /** @param compilesAll whether every keyword is compiled once in advance, to find the ones that are broken */
    LazyKeywords(CheckBudget budget, boolean compilesAll) {
        this.budget = budget;
        this.compilesAll = compilesAll;
    }

    /** The same draft of JSON Schema, with lazy keywords. */
    JsonMetaSchema adapt(JsonMetaSchema draft) {
        return JsonMetaSchema.builder(draft)
                .keywords(keywords -> keywords.replaceAll((name, keyword) -> lazy(keyword)))
                .vocabularyFactory(iri -> new Vocabulary(
                        iri,
                        Vocabularies.getVocabulary(iri).getKeywords().stream()
                                .map(this::lazy)
                                .toArray(Keyword[]::new)))
                .formatKeywordFactory(formats -> new FormatKeyword(formats) {
                    @Override
                    public @Nullable JsonValidator newValidator(
                            SchemaLocation location,
                            JsonNodePath path,
                            JsonNode argument,
                            JsonSchema schema,
                            ValidationContext context) {
                        return create(new FormatKeyword(formats), location, path, argument, schema, context);
                    }
                })
                // The default factory would remember the name of every unknown keyword for good.
                .unknownKeywordFactory((name, context) -> {
                    budget.spend(KeywordCosts.STEPS_PER_KEYWORD);
                    return null;
                })
                .build();
    }

    private Keyword lazy(Keyword keyword) {
        if (keyword.getValue().equals("format")) {
            return keyword; // the library replaces it with the factory's
        }
        return new Keyword() {
            @Override
            public String getValue() {
                return keyword.getValue();
            }

            @Override
            public @Nullable JsonValidator newValidator(
                    SchemaLocation location,
                    JsonNodePath path,
                    JsonNode argument,
                    JsonSchema schema,
                    ValidationContext context) {
                return create(keyword, location, path, argument, schema, context);
            }
        };
    }

    /** Must be called once the root of the schema is compiled. */
    void compiled(JsonSchema root) {
        targets = root.getValidationContext().getSchemaReferences();
        definitions = Set.copyOf(targets.keySet());
    }

    /** Follows each reference that the root can reach, once. The library throws an exception if a target is missing. */
    void resolveReferences(JsonSchema root) {
        root.initializeValidators();
        while (!unresolved.isEmpty()) {
            budget.pauseIfDue();
            LazyKeyword keyword = unresolved.remove();
            keyword.use(validator -> {
                validator.preloadJsonSchema();
                return validator;
            });
        }
    }

    boolean tracksEvaluatedMembers() {
        return tracksEvaluatedMembers;
    }

    /** Charges memory that lives as long as the validator of the running keyword. */
    void hold(long bytes) {
        if (running != null) {
            running.bytes += bytes;
        }
        bytesSinceDrop += bytes;
        budget.spend(bytes / 8);
        budget.hold(bytes);
    }

    /** Returns null for a keyword that validates nothing. */
    private @Nullable JsonValidator create(
            Keyword keyword,
            SchemaLocation location,
            JsonNodePath path,
            JsonNode argument,
            JsonSchema schema,
            ValidationContext context) {
        String name = keyword.getValue();
        hold(KEYWORD_BYTES + addressBytes(name, location, argument));
        if (name.equals("type")) {
            hold((KEYWORD_BYTES + ownMessageBytes(name, schema)) * (1 + argument.size()));
            return new Type(location, path, argument, schema, context);
        }
        tracksEvaluatedMembers |= name.startsWith("unevaluated");
        var lazy = new LazyKeyword(keyword, location, path, argument, schema, context);
        if (created.isFirst(name, schema)) {
            // The keyword if also compiles its siblings then and else.
            lazy.isPermanent =
                    DEFINITIONS.contains(name) || declaresTarget(name.equals("if") ? schema.getSchemaNode() : argument);
            if (lazy.isPermanent || compilesAll) {
                lazy.use(validator -> validator);
            }
        }
        return keyword instanceof NonValidationKeyword || keyword instanceof AnnotationKeyword ? null : lazy;
    }

    private boolean declaresTarget(JsonNode part) {
        budget.spend(part.isObject() ? KeywordCosts.STEPS_PER_KEYWORD : 1);
        if (part.isObject()
                && (IDENTIFIERS.stream().anyMatch(name -> part.path(name).isTextual())
                        || DEFINITIONS.stream().anyMatch(part::has))) {
            return true;
        }
        for (JsonNode child : part) {
            if (declaresTarget(child)) {
                return true;
            }
        }
        return false;
    }

    /** The library builds the absolute address of each identifier and reference, and a base address can be very long. */
    private static long addressBytes(String keyword, SchemaLocation location, JsonNode argument) {
        if (!IDENTIFIERS.contains(keyword) && !keyword.equals("$ref") && !keyword.equals("$dynamicRef")) {
            return 0;
        }
        return 3L
                * (String.valueOf(location.getAbsoluteIri()).length()
                        + argument.asText().length());
    }

    /** Each validator copies its messages from the nearest schema that has any. */
    private static long ownMessageBytes(String keyword, JsonSchema schema) {
        for (JsonSchema around = schema; around != null; around = around.getParentSchema()) {
            JsonNode messages = around.getSchemaNode().get(MESSAGE_KEYWORD);
            if (messages != null) {
                return (long) MEMBER_BYTES * messages.path(keyword).size();
            }
        }
        return 0;
    }

    private void dropIdleValidators() {
        for (LazyKeyword keyword : cached) {
            if (keyword.users == 0) {
                budget.release(keyword.bytes);
                keyword.bytes = 0;
                keyword.validator = null;
            }
        }
        cached.removeIf(keyword -> keyword.users == 0);
        budget.spend(targets.size());
        targets.keySet().retainAll(definitions);
        bytesSinceDrop = 0;
    }

    private final class LazyKeyword extends AbstractJsonValidator {
        private final Keyword keyword;
        private final JsonSchema schema;
        private final ValidationContext context;
        private final Combination combination;
        private @Nullable JsonValidator validator;
        private long argumentSteps;
        private long bytes;
        private int users;
        private boolean isPermanent;

        LazyKeyword(
                Keyword keyword,
                SchemaLocation location,
                JsonNodePath path,
                JsonNode argument,
                JsonSchema schema,
                ValidationContext context) {
            super(location, path, keyword, argument);
            this.keyword = keyword;
            this.schema = schema;
            this.context = context;
            this.combination = Combination.of(keyword.getValue());
        }

        @Override
        public Set<ValidationMessage> validate(
                ExecutionContext evaluation, JsonNode value, JsonNode root, JsonNodePath location) {
            return ((SchemaEvaluation) evaluation)
                    .evaluate(
                            combination,
                            location,
                            () -> use(compiled -> {
                                budget.spend(
                                        argumentSteps + KeywordCosts.ofValue(getKeyword(), getSchemaNode(), value));
                                budget.pauseIfDue();
                                return compiled.validate(evaluation, value, root, location);
                            }));
        }

        @Override
        public void preloadJsonSchema() {
            if (resolved.isFirst(getKeyword(), schema)) {
                unresolved.add(this);
            }
        }

        <T> T use(Function<JsonValidator, T> task) {
            LazyKeyword outer = running;
            running = this;
            users++;
            try {
                return task.apply(validator == null ? compile() : validator);
            } finally {
                users--;
                running = outer;
            }
        }

        private JsonValidator compile() {
            if (bytesSinceDrop > CACHED_BYTES_MAX) {
                dropIdleValidators();
            }
            if (!isPermanent) {
                cached.add(this);
            }
            hold(KEYWORD_BYTES + ownMessageBytes(getKeyword(), schema) + argumentBytes());
            budget.spend(KeywordCosts.ofCompiling(getKeyword(), getSchemaNode()));
            argumentSteps = KeywordCosts.ofArgument(getKeyword(), getSchemaNode());
            try {
                validator = keyword.newValidator(
                        getSchemaLocation(), getEvaluationPath(), getSchemaNode(), schema, context);
                return validator;
            } catch (JsonSchemaException broken) {
                throw broken;
            } catch (Exception broken) {
                throw new JsonSchemaException(broken);
            }
        }

        private long argumentBytes() {
            JsonNode argument = getSchemaNode();
            return switch (getKeyword()) {
                case "properties",
                        "patternProperties",
                        "dependentSchemas",
                        "allOf",
                        "anyOf",
                        "oneOf",
                        "prefixItems",
                        "items" -> (long) SUBSCHEMA_BYTES * argument.size();
                case "$defs", "definitions" ->
                    (SUBSCHEMA_BYTES + getSchemaLocation().toString().length()) * (long) argument.size();
                case "enum", "dependentRequired" -> 16 * KeywordCosts.ofContent(argument);
                case "dependencies" -> 16 * KeywordCosts.ofContent(argument) + (long) SUBSCHEMA_BYTES * argument.size();
                case "additionalProperties" ->
                    (long) MEMBER_BYTES
                            * schema.getSchemaNode().path("properties").size();
                case "required" -> 8L * argument.size();
                default -> SUBSCHEMA_BYTES;
            };
        }
    }

    /** Not lazy, because {@code anyOf} recognizes this keyword by its class, and reports only the type of an alternative that has another. */
    private static final class Type extends TypeValidator {
        Type(
                SchemaLocation location,
                JsonNodePath path,
                JsonNode argument,
                JsonSchema schema,
                ValidationContext context) {
            super(location, path, argument, schema, context);
        }

        @Override
        public Set<ValidationMessage> validate(
                ExecutionContext evaluation, JsonNode value, JsonNode root, JsonNodePath location) {
            return ((SchemaEvaluation) evaluation)
                    .evaluate(Combination.TEST, location, () -> super.validate(evaluation, value, root, location));
        }
    }
}
