package dev.parley.coordination.config;

import com.networknt.schema.ExecutionContext;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaContext;
import com.networknt.schema.SchemaException;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.dialect.Dialect;
import com.networknt.schema.keyword.AbstractKeywordValidator;
import com.networknt.schema.keyword.AnnotationKeyword;
import com.networknt.schema.keyword.DynamicRefValidator;
import com.networknt.schema.keyword.FormatKeyword;
import com.networknt.schema.keyword.Keyword;
import com.networknt.schema.keyword.KeywordValidator;
import com.networknt.schema.keyword.NonValidationKeyword;
import com.networknt.schema.keyword.RefValidator;
import com.networknt.schema.path.NodePath;
import com.networknt.schema.vocabulary.Vocabularies;
import com.networknt.schema.vocabulary.Vocabulary;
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
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * Compiles the keywords of one schema when they are first evaluated, and charges them to a {@link CheckBudget}. Not thread-safe.
 *
 * <p>A check mostly needs a small part of its schema, and the library compiles another copy of a subschema for each address that leads into
 * it. Here, each keyword is a small placeholder that compiles its validator on demand. Once those validators fill {@link #CACHED_BYTES_MAX},
 * the ones that are not running are dropped, and compiled again if they are needed.
 *
 * <p>The library learns what a reference can name as a side effect of compiling. A keyword that contains an id, an anchor or definitions is
 * therefore compiled at once, the first time that it is seen, and is never dropped.
 */
final class LazyKeywords {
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

    /** The library's own cache of targets, and the keys in it that the schema's definitions have. */
    private Map<String, Schema> targets = new HashMap<>();

    private Set<String> definitions = Set.of();

    /** The innermost keyword that is being compiled or evaluated. It owns the memory that the library allocates meanwhile. */
    private @Nullable LazyKeyword running;

    /** Remembers keywords by their place in the schema's text, which all their copies share. */
    private static final class Visits {
        private final Map<String, Set<JsonNode>> schemasByKeyword = new HashMap<>();

        boolean isFirst(String keyword, Schema schema) {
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
    Dialect adapt(Dialect draft, SchemaRules rules) {
        return Dialect.builder(draft)
                .keywords(StableApplicators.addedKeywords(draft))
                .formats(formats -> formats.replaceAll((name, format) ->
                        rules == SchemaRules.STRICT ? StrictFormats.of(format, budget) : StableFormats.of(format)))
                .keywords(keywords -> keywords.replaceAll((name, keyword) -> lazy(keyword, rules)))
                .vocabularyRegistry(iri -> new Vocabulary(
                        iri,
                        Vocabularies.getVocabulary(iri).getKeywords().stream()
                                .map(keyword -> lazy(keyword, rules))
                                .toArray(Keyword[]::new)))
                .formatKeywordFactory(formats -> new FormatKeyword(formats) {
                    @Override
                    public @Nullable KeywordValidator newValidator(
                            SchemaLocation location, JsonNode argument, Schema schema, SchemaContext context) {
                        return create(new FormatKeyword(formats), rules, location, argument, schema, context);
                    }
                })
                // The default factory would remember the name of every unknown keyword for good.
                .unknownKeywordFactory((name, context) -> {
                    budget.spend(KeywordCosts.STEPS_PER_KEYWORD);
                    return null;
                })
                .build();
    }

    private Keyword lazy(Keyword keyword, SchemaRules rules) {
        if (keyword.getValue().equals("format")) {
            return keyword; // the library replaces it with the factory's
        }
        return new Keyword() {
            @Override
            public String getValue() {
                return keyword.getValue();
            }

            @Override
            public @Nullable KeywordValidator newValidator(
                    SchemaLocation location, JsonNode argument, Schema schema, SchemaContext context) {
                return create(keyword, rules, location, argument, schema, context);
            }
        };
    }

    /** Must be called once the root of the schema is compiled. */
    void compiled(Schema root) {
        targets = root.getSchemaContext().getSchemaReferences();
        definitions = Set.copyOf(targets.keySet());
    }

    /**
     * Finds the target of each reference that the root can reach, once. The library throws an exception if a target is missing.
     *
     * @param entersTargets whether the references inside the targets count too
     */
    void resolveReferences(Schema root, boolean entersTargets) {
        root.initializeValidators();
        while (!unresolved.isEmpty()) {
            budget.pauseIfDue();
            LazyKeyword keyword = unresolved.remove();
            keyword.use(validator -> {
                Schema target =
                        switch (validator) {
                            case RefValidator reference ->
                                reference.getSchemaRef().getSchema();
                            case DynamicRefValidator reference ->
                                reference.getSchemaRef(new ExecutionContext()).getSchema();
                            default -> null;
                        };
                if (target == null) {
                    validator.preloadSchema();
                } else if (entersTargets) {
                    target.initializeValidators();
                }
            });
        }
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
    private @Nullable KeywordValidator create(
            Keyword keyword,
            SchemaRules rules,
            SchemaLocation location,
            JsonNode argument,
            Schema schema,
            SchemaContext context) {
        String name = keyword.getValue();
        hold(KEYWORD_BYTES + addressBytes(name, location, argument));
        var lazy = new LazyKeyword(keyword, rules, location, argument, schema, context);
        if (created.isFirst(name, schema)) {
            // The keyword if also compiles its siblings then and else.
            lazy.isPermanent =
                    DEFINITIONS.contains(name) || declaresTarget(name.equals("if") ? schema.getSchemaNode() : argument);
            if (lazy.isPermanent || compilesAll) {
                lazy.use(_ -> {});
            }
        }
        return keyword instanceof NonValidationKeyword || keyword instanceof AnnotationKeyword ? null : lazy;
    }

    private boolean declaresTarget(JsonNode part) {
        budget.spend(part.isObject() ? KeywordCosts.STEPS_PER_KEYWORD : 1);
        if (part.isObject()
                && (IDENTIFIERS.stream().anyMatch(name -> part.path(name).isString())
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
                        + argument.asString("").length());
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

    private final class LazyKeyword extends AbstractKeywordValidator {
        private final Keyword keyword;
        private final SchemaRules rules;
        private final Schema schema;
        private final SchemaContext context;
        private final Combination combination;
        private @Nullable KeywordValidator validator;
        private JsonNode templates = MissingNode.getInstance();
        private long argumentSteps;
        private long bytes;
        private int users;
        private boolean isPermanent;

        LazyKeyword(
                Keyword keyword,
                SchemaRules rules,
                SchemaLocation location,
                JsonNode argument,
                Schema schema,
                SchemaContext context) {
            // The library would move a keyword named "type" to the front, but violations are listed in the schema's
            // order.
            super(keyword.getValue().equals("type") ? "types" : keyword.getValue(), argument, location);
            this.keyword = keyword;
            this.rules = rules;
            this.schema = schema;
            this.context = context;
            this.combination = Combination.of(keyword.getValue());
        }

        @Override
        public void validate(ExecutionContext evaluation, JsonNode value, JsonNode root, NodePath location) {
            ((SchemaEvaluation) evaluation)
                    .evaluate(
                            combination,
                            location,
                            () -> templates,
                            () -> use(compiled -> {
                                budget.spend(argumentSteps
                                        + KeywordCosts.ofValue(keyword.getValue(), rules, getSchemaNode(), value)
                                        + KeywordCosts.ofScope(
                                                keyword.getValue(), getSchemaNode(), evaluation.getEvaluationSchema()));
                                budget.pauseIfDue();
                                compiled.validate(evaluation, value, root, location);
                            }));
        }

        @Override
        public void preloadSchema() {
            if (resolved.isFirst(keyword.getValue(), schema)) {
                unresolved.add(this);
            }
        }

        void use(Consumer<KeywordValidator> task) {
            LazyKeyword outer = running;
            running = this;
            users++;
            try {
                task.accept(validator == null ? compile() : validator);
            } finally {
                users--;
                running = outer;
            }
        }

        private KeywordValidator compile() {
            if (bytesSinceDrop > CACHED_BYTES_MAX) {
                dropIdleValidators();
            }
            if (!isPermanent) {
                cached.add(this);
            }
            hold(KEYWORD_BYTES + argumentBytes());
            budget.spend(KeywordCosts.ofCompiling(keyword.getValue(), rules, getSchemaNode()));
            argumentSteps = KeywordCosts.ofArgument(keyword.getValue(), getSchemaNode());
            templates = ViolationMessages.templates(keyword.getValue(), schema);
            try {
                validator =
                        StableKeywords.compile(keyword, rules, getSchemaLocation(), getSchemaNode(), schema, context);
                return validator;
            } catch (SchemaException broken) {
                throw broken;
            } catch (Exception broken) {
                throw new SchemaException(broken);
            }
        }

        private long argumentBytes() {
            JsonNode argument = getSchemaNode();
            return switch (keyword.getValue()) {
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
                case "const" ->
                    SUBSCHEMA_BYTES + (rules == SchemaRules.STRICT ? 16 * KeywordCosts.ofContent(argument) : 0);
                case "enum", "dependentRequired" -> 16 * KeywordCosts.ofContent(argument);
                case "dependencies" -> 16 * KeywordCosts.ofContent(argument) + (long) SUBSCHEMA_BYTES * argument.size();
                case "additionalProperties" ->
                    (long) MEMBER_BYTES
                            * schema.getSchemaNode().path("properties").size();
                case "type" -> (long) KEYWORD_BYTES * argument.size();
                case "required" -> 8L * argument.size();
                default -> SUBSCHEMA_BYTES;
            };
        }
    }
}
