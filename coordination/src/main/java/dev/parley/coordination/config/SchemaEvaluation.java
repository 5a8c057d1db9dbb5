package dev.parley.coordination.config;

import com.networknt.schema.ExecutionConfig;
import com.networknt.schema.ExecutionContext;
import com.networknt.schema.FailFastAssertionException;
import com.networknt.schema.JsonNodePath;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.ValidationMessage;
import com.networknt.schema.annotation.JsonNodeAnnotation;
import com.networknt.schema.annotation.JsonNodeAnnotations;
import com.networknt.schema.result.JsonNodeResults;
import com.networknt.schema.utils.SetView;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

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
    private final BooleanSupplier tracksEvaluatedMembers;
    private final Optional<Predicate<ValidationMessage>> isUndecided;
    private Frame current;

    /**
     * @param tracksEvaluatedMembers whether the schema has shown a keyword such as {@code unevaluatedProperties} so far
     * @param isUndecided see {@link KeptViolations}
     */
    SchemaEvaluation(
            ExecutionConfig config,
            CheckBudget budget,
            BooleanSupplier tracksEvaluatedMembers,
            Optional<Predicate<ValidationMessage>> isUndecided) {
        super(config);
        this.budget = budget;
        this.tracksEvaluatedMembers = tracksEvaluatedMembers;
        this.isUndecided = isUndecided;
        this.current = new Frame(Combination.ALL, new Place(null), 0);
    }

    /** Evaluates a keyword of a subschema of the current keyword, and returns the violations that the current keyword needs to see. */
    Set<ValidationMessage> evaluate(
            Combination combination, JsonNodePath location, Supplier<Set<ValidationMessage>> keyword) {
        Frame parent = current;
        if (parent.combination == Combination.ALL && parent.hasEnough()) {
            return Set.of();
        }
        if (parent.depth == DEPTH_MAX) {
            throw budget.end(UnusableSchema.tooDeep());
        }
        budget.spend(KeywordCosts.STEPS_PER_KEYWORD);
        budget.pauseIfDue();
        Frame frame = new Frame(combination, parent.placeAt(location), parent.depth + 1);
        current = frame;
        Set<ValidationMessage> violations;
        try {
            violations = keyword.get();
        } catch (FailFastAssertionException tooMany) {
            violations = Set.of(tooMany.getValidationMessage());
        } finally {
            current = parent;
            frame.release();
        }
        return violations.isEmpty() || parent.combination == Combination.TEST ? violations : parent.keep(violations);
    }

    /** Returns the memory to the budget. */
    void end() {
        current.release();
    }

    /** The library asks this whenever it makes a violation, and throws that violation if the answer is yes. */
    @Override
    public boolean isFailFast() {
        budget.spend(KeywordCosts.STEPS_PER_KEYWORD);
        return ++current.ownViolations > OWN_VIOLATIONS_MAX;
    }

    @Override
    public JsonNodeResults getResults() {
        return current.place;
    }

    @Override
    public JsonNodeAnnotations getAnnotations() {
        return current.place.annotations();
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
        private Set<ValidationMessage> surplus = Set.of();

        Frame(Combination combination, Place place, int depth) {
            this.combination = combination;
            this.place = place;
            this.depth = depth;
        }

        boolean hasEnough() {
            return kept != null && kept.hasEnough();
        }

        Place placeAt(JsonNodePath location) {
            if (place.isAt(location)) {
                return place;
            }
            if (child == null || !child.isAt(location)) {
                releaseChild();
                child = new Place(location);
            }
            return child;
        }

        Set<ValidationMessage> keep(Set<ValidationMessage> violations) {
            if (kept == null) {
                kept = new KeptViolations(isUndecided);
            }
            var admitted = new SetView<ValidationMessage>();
            for (ValidationMessage violation : violations) {
                budget.spend(KeywordCosts.STEPS_PER_KEYWORD + (long) depth);
                long bytes = kept.offer(violation);
                if (bytes > 0) {
                    keptBytes += bytes;
                    budget.hold(bytes);
                    admitted.union(Set.of(violation));
                } else if (surplus.isEmpty() && combination == Combination.CHOICE) {
                    surplus = Set.of(violation);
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
     * What {@code unevaluatedProperties} and {@code unevaluatedItems} need to know about one place in the value: which subschemas have
     * failed there, and which members the keywords have evaluated. No other place needs that, so it is dropped when the validation moves on.
     */
    private final class Place extends JsonNodeResults {
        private final @Nullable JsonNodePath location;
        private @Nullable JsonNodeAnnotations annotations;
        private long records;
        long bytes;

        Place(@Nullable JsonNodePath location) {
            this.location = location;
        }

        boolean isAt(JsonNodePath other) {
            return other.equals(location);
        }

        @Override
        public void setResult(JsonNodePath at, SchemaLocation schema, JsonNodePath evaluationPath, boolean isValid) {
            if (tracksEvaluatedMembers.getAsBoolean() && isAt(at)) {
                hold(RECORD_BYTES);
                super.setResult(at, schema, evaluationPath, isValid);
            }
        }

        @Override
        public boolean isValid(JsonNodePath at, JsonNodePath evaluationPath) {
            spendOnSearch();
            return super.isValid(at, evaluationPath);
        }

        JsonNodeAnnotations annotations() {
            if (annotations == null) {
                annotations = new JsonNodeAnnotations() {
                    @Override
                    public void put(JsonNodeAnnotation annotation) {
                        Object value = annotation.getValue();
                        hold(RECORD_BYTES
                                + (value instanceof Collection<?> names ? (long) NAME_BYTES * names.size() : 0));
                        super.put(annotation);
                    }

                    @Override
                    public Map<JsonNodePath, List<JsonNodeAnnotation>> asMap() {
                        spendOnSearch();
                        return super.asMap();
                    }
                };
            }
            return annotations;
        }

        private void hold(long count) {
            records++;
            bytes += count;
            budget.hold(count);
        }

        /** A search compares the evaluation path of each record. */
        private void spendOnSearch() {
            budget.spend(records * current.depth + bytes / NAME_BYTES);
            budget.pauseIfDue();
        }
    }
}
