package dev.parley.consistency.junit;

import dev.parley.consistency.checker.Checkers;
import dev.parley.consistency.json.Json;
import dev.parley.consistency.junit.CustomWorkloadRun.Definition;
import dev.parley.consistency.junit.CustomWorkloadRun.Invocation;
import dev.parley.consistency.workload.Completion;
import dev.parley.consistency.workload.Workload;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Operations of your own code, and the model that their results must fit. {@link ParleyCluster#check} runs them. Instances are immutable.
 *
 * <p>Each operation is given a key, which names one object of the model, such as one counter. The keys are new in each run. Arguments and
 * results are numbers, strings, booleans, null, or collections and {@code Optional}s of these.
 *
 * @param <C> the client that performs the operations
 */
public final class CustomWorkload<C> {
    /** An operation that changes an object. */
    @FunctionalInterface
    public interface Write<C, A> {
        /**
         * Returns true if the change happened, and false if it did not happen and never will.
         *
         * @throws Exception if the outcome is unknown
         */
        boolean apply(C client, String key, A argument) throws Exception;
    }

    /** An operation that returns the value of an object. If it throws an exception, the checker ignores it. */
    @FunctionalInterface
    public interface Read<C> {
        @Nullable
        Object apply(C client, String key) throws Exception;
    }

    private final String model;
    private final String guarantee;
    private final Function<String, C> connect;
    private final List<Definition<C>> definitions;

    private CustomWorkload(String model, Function<String, C> connect, List<Definition<C>> definitions) {
        this.model = model;
        this.guarantee = Checkers.guarantee(model);
        this.connect = connect;
        this.definitions = definitions;
    }

    /**
     * Returns a workload that has no operations yet.
     *
     * @param model such as {@code counter}, {@code register} or {@code set}, which determines the names of the operations
     * @param connect creates a client from the URL of one node. A run has several clients, and closes those that are {@link AutoCloseable}.
     */
    public static <C> CustomWorkload<C> of(String model, Function<String, C> connect) {
        return new CustomWorkload<>(model, connect, List.of());
    }

    /** Returns this workload with another write, whose arguments come from the generator. Several threads call the generator. */
    public <A> CustomWorkload<C> write(String name, Function<RandomGenerator, A> generator, Write<C, A> write) {
        return with(new Definition<>(name, true, random -> {
            A argument = generator.apply(random);
            Json recorded = toJson(argument);
            return new Invocation<>(
                    recorded,
                    (client, key) -> write.apply(client, key, argument)
                            ? Completion.ok(recorded)
                            : Completion.fail(recorded, "the write returned false"));
        }));
    }

    /** Returns this workload with another read. */
    public CustomWorkload<C> read(String name, Read<C> read) {
        Invocation<C> invocation =
                new Invocation<>(Json.NULL, (client, key) -> Completion.ok(readResult(read.apply(client, key))));
        return with(new Definition<>(name, false, random -> invocation));
    }

    private CustomWorkload<C> with(Definition<C> definition) {
        return new CustomWorkload<>(
                model,
                connect,
                Stream.concat(definitions.stream(), Stream.of(definition)).toList());
    }

    String model() {
        return model;
    }

    Workload instantiate(String prefix) {
        if (definitions.stream().allMatch(Definition::writes)
                || definitions.stream().noneMatch(Definition::writes)) {
            throw new IllegalArgumentException("a workload needs at least one write and one read");
        }
        return new CustomWorkloadRun<>(
                prefix + "/" + model, Checkers.named(model).orElseThrow(), guarantee, connect, definitions);
    }

    /** The checkers of counters and sets skip a read without a value, which would hide the loss of a whole object. */
    private Json readResult(@Nullable Object value) {
        Json result = toJson(value);
        if (result.isNull() && model.equals("counter")) {
            return Json.of(0);
        }
        return result.isNull() && model.startsWith("set") ? Json.array() : result;
    }

    private static Json toJson(@Nullable Object value) {
        if (value == null) {
            return Json.NULL;
        }
        return switch (value) {
            case String text -> Json.of(text);
            case Boolean flag -> Json.of(flag.booleanValue());
            case Number number -> Json.number(new BigDecimal(number.toString()));
            case Optional<?> optional -> toJson(optional.orElse(null));
            case Collection<?> items ->
                new Json.Array(items.stream().map(CustomWorkload::toJson).toList());
            default ->
                throw new AssertionError("a history holds numbers, strings, booleans and collections, but not a "
                        + value.getClass().getName());
        };
    }
}
