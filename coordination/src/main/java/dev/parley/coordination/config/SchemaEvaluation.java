package dev.parley.coordination.config;

import com.networknt.schema.Error;
import com.networknt.schema.ExecutionConfig;
import com.networknt.schema.ExecutionContext;
import com.networknt.schema.FailFastAssertionException;
import com.networknt.schema.annotation.Annotation;
import com.networknt.schema.annotation.Annotations;
import com.networknt.schema.path.NodePath;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The validation of one value. The library would keep every violation and every annotation until the end, so this class follows the keywords
 * that are being evaluated, and keeps only what can still affect the result. Not thread-safe.
 */
final class SchemaEvaluation extends ExecutionContext {
    private static final int DEPTH_MAX = 1_000;

    /** A keyword such as {@code required} makes all its violations before it returns any. Beyond this many, it reports only one. */
    private static final int OWN_VIOLATIONS_MAX = 10_000;

    private static final int RECORD_BYTES = 200;
    private static final int NAME_BYTES = 48;

    /** What a keyword does with the violations of its subschemas. */
    enum Combination {
        /** Fails if any subschema does, and reports their violations. */
        ALL,

        /** May pass although a subschema fails, and otherwise reports their violations. */
        CHOICE,

        /** Only asks whether a subschema fails, or returns the violations of a single one. */
        TEST;

        static Combination of(String keyword) {
            return switch (keyword) {
                case "anyOf", "oneOf" -> CHOICE;
                case "not", "if", "contains", "type" -> TEST;
                default -> ALL;
            };
        }
    }

    private final CheckBudget budget;
    private final Optional<Predicate<Error>> isUndecided;
    private Frame current;

    /** @param isUndecided see {@link KeptViolations} */
    SchemaEvaluation(ExecutionConfig config, CheckBudget budget, Optional<Predicate<Error>> isUndecided) {
        super(config);
        this.budget = budget;
        this.isUndecided = isUndecided;
        this.current = new Frame(Combination.ALL, new Place(null), 0);
    }

    /**
     * Evaluates a keyword of a subschema of the current keyword, and passes on the violations that the current keyword needs to see.
     *
     * @param templates the schema's own messages for the keyword; see {@link ViolationMessages}
     */
    void evaluate(Combination combination, NodePath location, Supplier<JsonNode> templates, Runnable keyword) {
        Frame parent = current;
        if (parent.combination == Combination.ALL && parent.hasEnough()) {
            return;
        }
        if (parent.depth == DEPTH_MAX) {
            throw budget.end(UnusableSchema.tooDeep());
        }
        // The library searches the enclosing schemas for the keywords that need to know the evaluated members.
        boolean searches = isUnevaluatedPropertiesPresent() || isUnevaluatedItemsPresent();
        budget.spend(KeywordCosts.STEPS_PER_KEYWORD + (searches ? parent.depth : 0L));
        budget.pauseIfDue();
        Frame frame = new Frame(combination, parent.placeAt(location), parent.depth + 1);
        current = frame;
        NodePath path = getEvaluationPath();
        List<Error> reported = getErrors();
        List<Error> violations = new ArrayList<>();
        setErrors(violations);
        try {
            keyword.run();
        } catch (FailFastAssertionException tooMany) {
            violations = List.of(tooMany.getError());
        } finally {
            current = parent;
            setErrors(reported);
            frame.release();
        }
        if (!violations.isEmpty()) {
            reported.addAll(parent.keep(worded(violations, path, templates.get())));
        }
    }

    /** Gives the keyword's own violations their messages. Each message of {@code dependencies} lists them all, so it appears once. */
    private static List<Error> worded(List<Error> violations, NodePath path, JsonNode templates) {
        Set<String> ofDependencies = new HashSet<>();
        List<Error> worded = new ArrayList<>(violations.size());
        for (Error found : violations) {
            boolean isOwn = path.equals(found.getEvaluationPath());
            Error violation = isOwn ? ViolationMessages.reworded(found, templates) : found;
            if (!isOwn || !found.getKeyword().equals("dependencies") || ofDependencies.add(violation.getMessageKey())) {
                worded.add(violation);
            }
        }
        return worded;
    }

    /** Returns the memory to the budget. */
    void end() {
        current.release();
    }

    @Override
    public void addError(Error violation) {
        budget.spend(KeywordCosts.STEPS_PER_KEYWORD);
        if (++current.ownViolations > OWN_VIOLATIONS_MAX) {
            throw new FailFastAssertionException(violation);
        }
        super.addError(violation);
    }

    @Override
    public Annotations getAnnotations() {
        return current.place;
    }

    /** A keyword that is being evaluated. */
    private final class Frame {
        final Combination combination;
        final Place place;
        final int depth;
        int ownViolations;

        /** The member or element that the keyword is visiting. */
        private @Nullable Place child;

        private @Nullable KeptViolations kept;
        private long keptBytes;

        /** Stands for all the alternatives that have failed after enough violations were kept. The next frame drops it again. */
        private List<Error> surplus = List.of();

        Frame(Combination combination, Place place, int depth) {
            this.combination = combination;
            this.place = place;
            this.depth = depth;
        }

        boolean hasEnough() {
            return kept != null && kept.hasEnough();
        }

        Place placeAt(NodePath location) {
            if (place.isAt(location)) {
                return place;
            }
            if (child == null || !child.isAt(location)) {
                releaseChild();
                child = new Place(location);
            }
            return child;
        }

        List<Error> keep(List<Error> violations) {
            if (combination == Combination.TEST) {
                return violations;
            }
            if (kept == null) {
                kept = new KeptViolations(isUndecided);
            }
            List<Error> admitted = new ArrayList<>();
            for (Error violation : violations) {
                budget.spend(KeywordCosts.STEPS_PER_KEYWORD + (long) depth);
                long bytes = kept.offer(violation);
                if (bytes > 0) {
                    keptBytes += bytes;
                    budget.hold(bytes);
                    admitted.add(violation);
                } else if (surplus.isEmpty() && combination == Combination.CHOICE) {
                    surplus = List.of(violation);
                }
            }
            return admitted.isEmpty() ? surplus : admitted;
        }

        void release() {
            budget.release(keptBytes);
            releaseChild();
        }

        private void releaseChild() {
            if (child != null) {
                budget.release(child.bytes);
            }
        }
    }

    /**
     * Which members the keywords have evaluated at one place in the value. {@code unevaluatedProperties} and {@code unevaluatedItems} need
     * that only at the same place, so it is dropped when the validation moves on.
     */
    private final class Place extends Annotations {
        private final @Nullable NodePath location;
        private long records;
        long bytes;

        Place(@Nullable NodePath location) {
            this.location = location;
        }

        boolean isAt(NodePath other) {
            return other.equals(location);
        }

        @Override
        public void put(Annotation annotation) {
            Object value = annotation.getValue();
            long count = RECORD_BYTES + (value instanceof Collection<?> names ? (long) NAME_BYTES * names.size() : 0);
            records++;
            bytes += count;
            budget.hold(count);
            super.put(annotation);
        }

        /** The library asks for the records in order to search them, which compares the evaluation path of each. */
        @Override
        public Map<NodePath, List<Annotation>> asMap() {
            // Every subschema that fails asks too, but does not read the names.
            boolean readsNames =
                    getEvaluationSchemaPath().peekLast() instanceof String keyword && keyword.startsWith("unevaluated");
            budget.spend(records * current.depth + (readsNames ? bytes / NAME_BYTES : 0));
            budget.pauseIfDue();
            return super.asMap();
        }
    }
}
