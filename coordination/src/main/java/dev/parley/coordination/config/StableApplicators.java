package dev.parley.coordination.config;

import com.networknt.schema.Error;
import com.networknt.schema.ExecutionContext;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaContext;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.SpecificationVersion;
import com.networknt.schema.dialect.Dialect;
import com.networknt.schema.keyword.AnnotationKeyword;
import com.networknt.schema.keyword.BaseKeywordValidator;
import com.networknt.schema.keyword.ContainsValidator;
import com.networknt.schema.keyword.Keyword;
import com.networknt.schema.keyword.KeywordType;
import com.networknt.schema.keyword.KeywordValidator;
import com.networknt.schema.keyword.OneOfValidator;
import com.networknt.schema.keyword.RefValidator;
import com.networknt.schema.path.NodePath;
import com.networknt.schema.regex.RegularExpression;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/** The {@link StableKeywords} that apply subschemas. */
final class StableApplicators {
    private StableApplicators() {}

    /** Reads what is no schema as the empty schema. A reference can lead there, and so can keywords that the draft does not check. */
    static final class Context extends SchemaContext {
        Context(SchemaContext strict) {
            super(
                    strict.getDialect(),
                    strict.getSchemaRegistry(),
                    strict.getSchemaReferences(),
                    strict.getSchemaResources(),
                    strict.getDynamicAnchors());
        }

        @Override
        public Schema newSchema(SchemaLocation location, JsonNode json, @Nullable Schema parent) {
            boolean isSchema = json.isObject()
                    || (json.isBoolean() && getDialect().getSpecificationVersion() != SpecificationVersion.DRAFT_4);
            return super.newSchema(location, isSchema ? json : JsonNodeFactory.instance.objectNode(), parent);
        }
    }

    /** The library's {@code contains} observes its bounds only if the draft knows them. */
    static List<Keyword> addedKeywords(Dialect draft) {
        return draft.getKeywords().containsKey("minContains")
                ? List.of()
                : List.of(new AnnotationKeyword("minContains"), new AnnotationKeyword("maxContains"));
    }

    /** In every draft, the address of a reference is relative to the enclosing schema rather than to an {@code $id} beside it. */
    static RefValidator reference(SchemaLocation location, JsonNode argument, Schema schema, SchemaContext context) {
        Schema outer = schema.getParentSchema();
        String address = argument.asString("");
        boolean startsOutside = schema.getId() != null
                && outer != null
                && !isBefore2019(context)
                && (!address.startsWith("#")
                        || isKnown(SchemaLocation.resolve(outer.getSchemaLocation(), address), context));
        return new RefValidator(location, argument, startsOutside ? outer : schema, context);
    }

    private static boolean isKnown(String address, SchemaContext context) {
        return !address.endsWith("#")
                && (context.getSchemaReferences().containsKey(address)
                        || context.getSchemaResources().containsKey(address)
                        || context.getDynamicAnchors().containsKey(address));
    }

    private static boolean isBefore2019(SchemaContext context) {
        return context.getDialect().getSpecificationVersion().getOrder()
                < SpecificationVersion.DRAFT_2019_09.getOrder();
    }

    /** Only a keyword in the same schema makes a choice go on once its outcome is certain. */
    private static boolean needsAllAlternatives(Schema schema) {
        return !isBefore2019(schema.getSchemaContext())
                && (schema.hasKeyword("unevaluatedProperties") || schema.hasKeyword("unevaluatedItems"));
    }

    /**
     * Reports only the type of an alternative that has another. Its other violations could be undecided, and would then excuse the whole
     * choice; see {@link SealedViolations#decidable}.
     */
    static final class AnyOf extends BaseKeywordValidator {
        /** @param type also counts beside a {@code $ref} that hides the other keywords */
        private record Alternative(Schema schema, @Nullable KeywordValidator type) {}

        private final List<Alternative> alternatives = new ArrayList<>();

        AnyOf(SchemaLocation location, JsonNode argument, Schema schema, SchemaContext context) {
            super(KeywordType.ANY_OF, argument, location, schema, context);
            if (!argument.isArray()) {
                throw new IllegalArgumentException("anyOf value is not an array");
            }
            for (JsonNode json : argument) {
                SchemaLocation at = location.append(alternatives.size());
                Schema alternative = context.newSchema(at, json, schema);
                JsonNode type = json.path("type");
                alternatives.add(new Alternative(
                        alternative,
                        type.isString()
                                ? alternative.getSchemaContext().newValidator(at, "type", type, alternative)
                                : null));
            }
        }

        @Override
        public void validate(ExecutionContext evaluation, JsonNode value, JsonNode root, NodePath at) {
            List<Error> violations = evaluation.getErrors();
            int before = violations.size();
            boolean needsAll = needsAllAlternatives(parentSchema);
            boolean isValid = false;
            for (int i = 0; i < alternatives.size() && (needsAll || !isValid); i++) {
                Alternative alternative = alternatives.get(i);
                int known = violations.size();
                evaluation.evaluationPathAddLast(i);
                if (alternative.type() != null) {
                    evaluation.evaluationPathAddLast("type");
                    alternative.type().validate(evaluation, value, root, at);
                    evaluation.evaluationPathRemoveLast();
                }
                if (violations.size() == known) {
                    alternative.schema().validate(evaluation, value, root, at);
                }
                evaluation.evaluationPathRemoveLast();
                isValid |= violations.size() == known;
            }
            if (isValid) {
                violations.subList(before, violations.size()).clear();
            }
        }

        @Override
        public void preloadSchema() {
            alternatives.forEach(alternative -> alternative.schema().initializeValidators());
        }
    }

    static final class OneOf extends OneOfValidator {
        OneOf(SchemaLocation location, JsonNode argument, Schema schema, SchemaContext context) {
            super(location, argument, schema, context);
        }

        @Override
        protected boolean canShortCircuit(ExecutionContext evaluation) {
            return !needsAllAlternatives(parentSchema);
        }
    }

    /** Replaces the library's validator, which throws a NullPointerException on a subschema with an {@code $id}. */
    static final class PatternProperties extends BaseKeywordValidator {
        private record Rule(String name, RegularExpression pattern, Schema schema) {}

        private final List<Rule> rules = new ArrayList<>();

        PatternProperties(SchemaLocation location, JsonNode argument, Schema schema, SchemaContext context) {
            super(KeywordType.PATTERN_PROPERTIES, argument, location, schema, context);
            if (!argument.isObject()) {
                throw new IllegalArgumentException("patternProperties value is not an object");
            }
            argument.forEachEntry((name, json) -> rules.add(new Rule(
                    name,
                    RegularExpression.compile(name, context),
                    context.newSchema(location.append(name), json, schema))));
        }

        @Override
        public void validate(ExecutionContext evaluation, JsonNode value, JsonNode root, NodePath at) {
            Set<String> evaluated = new HashSet<>();
            for (Map.Entry<String, JsonNode> member : value.properties()) {
                for (Rule rule : rules) {
                    if (rule.pattern().matches(member.getKey())) {
                        int known = evaluation.getErrors().size();
                        evaluation.evaluationPathAddLast(rule.name());
                        rule.schema().validate(evaluation, member.getValue(), root, at.append(member.getKey()));
                        evaluation.evaluationPathRemoveLast();
                        if (evaluation.getErrors().size() == known) {
                            evaluated.add(member.getKey());
                        }
                    }
                }
            }
            if (!evaluated.isEmpty() && hasUnevaluatedPropertiesInEvaluationPath(evaluation)) {
                putAnnotation(
                        evaluation,
                        annotation -> annotation.instanceLocation(at).value(evaluated));
            }
        }

        @Override
        public void preloadSchema() {
            rules.forEach(rule -> rule.schema().initializeValidators());
        }
    }

    /** Reports one violation at most. Drafts 6 and 7 observe {@code minContains} and {@code maxContains} too, but do not name them. */
    static final class Contains extends ContainsValidator {
        Contains(SchemaLocation location, JsonNode argument, Schema schema, SchemaContext context) {
            super(location, argument, schema, context);
        }

        @Override
        public void validate(ExecutionContext evaluation, JsonNode value, JsonNode root, NodePath at) {
            List<Error> violations = evaluation.getErrors();
            int before = violations.size();
            super.validate(evaluation, value, root, at);
            if (violations.size() > before) {
                Error last = violations.getLast();
                violations.subList(before, violations.size()).clear();
                violations.add(
                        isBefore2019(schemaContext)
                                ? error().instanceNode(value)
                                        .instanceLocation(at)
                                        .evaluationPath(last.getEvaluationPath())
                                        .locale(evaluation.getExecutionConfig().getLocale())
                                        .arguments(last.getArguments())
                                        .build()
                                : last);
            }
        }
    }
}
