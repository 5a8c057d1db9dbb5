package dev.parley.consistency.checker;

import dev.parley.consistency.checker.linearizability.LinearizabilitySearch;
import dev.parley.consistency.checker.linearizability.LinearizabilitySearch.Result;
import dev.parley.consistency.checker.linearizability.Lookahead;
import dev.parley.consistency.checker.linearizability.Model;
import dev.parley.consistency.checker.linearizability.SearchCache;
import dev.parley.consistency.checker.linearizability.SequentialSpec;
import dev.parley.consistency.history.History;
import dev.parley.consistency.history.Operation;
import dev.parley.consistency.history.Operations;
import dev.parley.consistency.json.Json;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/**
 * Decides whether the operations of each key are linearizable: whether they can have taken effect one after the other,
 * each at some moment between its invocation and its completion.
 *
 * <p>Keys are independent objects and are searched in parallel and in rounds. In the first round each key gets a short
 * time, and in later ones those without a result get more and more of what is left, so that a few hard keys do not hide
 * violations of the others.
 */
final class LinearizabilityChecker implements Checker {
    /** Time for the remaining keys, and for a better explanation, once a violation is known. */
    private static final Duration AFTER_A_VIOLATION = Duration.ofSeconds(1);

    private static final Duration FIRST_ROUND = Duration.ofMillis(100);
    private static final int ROUNDS_GROW_BY = 4;

    private final Model model;

    LinearizabilityChecker(Model model) {
        this.model = model;
    }

    @Override
    public Verdict check(History history, SearchLimits limits) {
        return check(Operations.pair(history), limits);
    }

    Verdict check(List<Operation> operations, SearchLimits limits) {
        Map<String, List<Operation>> keys = Operations.byKey(operations);
        Map<String, Verdict> verdicts = new LinkedHashMap<>();
        keys.forEach((key, all) -> verdicts.put(
                key,
                unknown(
                        "out-of-time",
                        key,
                        "The search over " + all.size() + " operations" + of(key)
                                + " did not finish within the time limit.")));
        Map<String, List<Operation>> open = new LinkedHashMap<>(keys);
        AtomicLong deadline = new AtomicLong(System.nanoTime() + limits.time().toNanos());
        long round = FIRST_ROUND.toNanos();
        for (long left = limits.time().toNanos();
                left > 0 && !open.isEmpty();
                left = deadline.get() - System.nanoTime()) {
            int threads = Math.min(limits.threads(), open.size());
            long share = left / open.size() * threads;
            long time = threads == open.size() ? share : Math.min(round, share);
            Map<String, Verdict> found = searchAll(open, limits.memoryBytes() / threads, threads, time, deadline);
            verdicts.putAll(found);
            open.keySet().removeAll(found.keySet());
            round *= ROUNDS_GROW_BY;
        }
        return summary(keys.values(), verdicts.values());
    }

    /** Searches each key for some time and returns the verdicts of those for which that was enough. */
    private Map<String, Verdict> searchAll(
            Map<String, List<Operation>> keys,
            long bytesPerThread,
            int threads,
            long nanosPerKey,
            AtomicLong deadline) {
        ThreadLocal<SearchCache> caches = ThreadLocal.withInitial(() -> new SearchCache(bytesPerThread / 2));
        ExecutorService workers = Executors.newFixedThreadPool(
                threads, Thread.ofPlatform().daemon().name("search-", 0).factory());
        try {
            Map<String, Future<Optional<Verdict>>> searches = new LinkedHashMap<>();
            keys.forEach((key, operations) -> searches.put(key, workers.submit(() -> {
                BooleanSupplier deadlinePassed = () -> System.nanoTime() - deadline.get() > 0;
                Optional<Verdict> verdict =
                        search(key, operations, caches.get(), bytesPerThread / 2, nanosPerKey, deadlinePassed);
                if (verdict.filter(found -> found.answer() == Validity.INVALID).isPresent()) {
                    long soon = System.nanoTime() + AFTER_A_VIOLATION.toNanos();
                    deadline.updateAndGet(last -> last - soon > 0 ? soon : last);
                }
                return verdict;
            })));
            Map<String, Verdict> verdicts = new LinkedHashMap<>();
            searches.forEach((key, search) -> await(search).ifPresent(verdict -> verdicts.put(key, verdict)));
            return verdicts;
        } finally {
            workers.shutdownNow();
        }
    }

    private static Optional<Verdict> await(Future<Optional<Verdict>> search) {
        try {
            return search.get();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return Optional.of(unknown("interrupted", "", "The check was interrupted."));
        } catch (ExecutionException failed) {
            if (failed.getCause() instanceof RuntimeException cause) {
                throw cause;
            }
            if (failed.getCause() instanceof OutOfMemoryError) {
                return Optional.of(
                        unknown("out-of-memory", "", "The heap of this process is too small for the search."));
            }
            throw new IllegalStateException(failed.getCause());
        }
    }

    /** The verdict of one key; empty when the time of this round was too short. */
    private Optional<Verdict> search(
            String key,
            List<Operation> operations,
            SearchCache cache,
            long stateBytes,
            long nanos,
            BooleanSupplier deadlinePassed) {
        // An operation that is refuted without a search decides the verdict. The search may only explain it better.
        Optional<Verdict> refuted =
                model.refuted(operations).map(operation -> invalid(explainRefuted(key, operations, operation)));
        BooleanSupplier timeIsUp = or(deadlinePassed, refuted.isEmpty() ? nanos : AFTER_A_VIOLATION.toNanos());
        try {
            SequentialSpec spec = model.compile(operations, stateBytes);
            return switch (new LinearizabilitySearch(spec, spec.lookahead(), cache, timeIsUp).run()) {
                case Result.Linearizable() -> Optional.of(Verdict.valid());
                case Result.OutOfTime() -> refuted;
                case Result.NotLinearizable result -> {
                    BooleanSupplier soon = or(deadlinePassed, AFTER_A_VIOLATION.toNanos());
                    yield searchPlainly(spec, cache, soon)
                            .map(plain -> invalid(explain(key, operations, spec, plain)))
                            .or(() -> refuted)
                            .or(() -> Optional.of(invalid(explain(key, operations, spec, result))));
                }
            };
        } catch (SequentialSpec.StateBudgetExceededException tooManyStates) {
            return refuted.or(() -> Optional.of(
                    unknown("out-of-memory", key, "The states of the model" + of(key) + " exceed the memory limit.")));
        }
    }

    /**
     * Searches without lookahead, which gets stuck at the operation that is wrong and not at an earlier one that leads
     * to it.
     */
    private static Optional<Result.NotLinearizable> searchPlainly(
            SequentialSpec spec, SearchCache cache, BooleanSupplier timeIsUp) {
        try {
            return new LinearizabilitySearch(spec, Lookahead.NONE, cache, timeIsUp).run()
                            instanceof Result.NotLinearizable result
                    ? Optional.of(result)
                    : Optional.empty();
        } catch (SequentialSpec.StateBudgetExceededException tooManyStates) {
            return Optional.empty();
        }
    }

    private static BooleanSupplier or(BooleanSupplier condition, long nanos) {
        long end = System.nanoTime() + nanos;
        return () -> condition.getAsBoolean() || System.nanoTime() - end > 0;
    }

    private static Verdict invalid(Finding finding) {
        return Verdict.invalid(List.of(finding));
    }

    private static Verdict unknown(String kind, String key, String sentence) {
        return Verdict.unknown(new Finding(kind, key, sentence));
    }

    private Finding explainRefuted(String key, List<Operation> operations, Operation refuted) {
        String sentence = describe(key, refuted) + " is impossible"
                + model.explain(refuted, operations).map(cause -> ": " + cause).orElse("") + ".";
        return new Finding("not-linearizable", key, sentence, refuted.line());
    }

    private Finding explain(
            String key, List<Operation> operations, SequentialSpec spec, Result.NotLinearizable result) {
        Operation stuck = spec.operations().get(result.operation());
        String states = result.states().stream().map(spec::describe).distinct().collect(Collectors.joining(" or "));
        String sentence = describe(key, stuck)
                + " cannot be linearized: every order of the operations before its completion leaves " + states
                + model.explain(stuck, operations).map(cause -> "; " + cause).orElse("") + ".";
        List<Integer> lines = new ArrayList<>(List.of(stuck.line()));
        result.path()
                .reversed()
                .forEach(operation -> lines.add(spec.operations().get(operation).line()));
        return new Finding("not-linearizable", key, sentence, lines);
    }

    private String describe(String key, Operation operation) {
        String lines = operation.invokedLine() > 0
                ? "lines " + operation.invokedLine() + " to " + operation.completedLine()
                : "line " + operation.completedLine();
        return (key.isEmpty() ? "" : "Key " + key + ": ") + "process " + operation.process() + "'s "
                + model.describe(operation) + " (" + lines + ")";
    }

    private static String of(String key) {
        return key.isEmpty() ? "" : " of key " + key;
    }

    private Verdict summary(Collection<List<Operation>> keys, Collection<Verdict> verdicts) {
        Validity answer = verdicts.stream().map(Verdict::answer).reduce(Validity.VALID, Validity::and);
        List<Finding> findings = new ArrayList<>(findings(verdicts, Validity.INVALID));
        findings.sort(Comparator.comparingInt(finding -> finding.lines().getFirst()));
        List<Finding> unknown = findings(verdicts, Validity.UNKNOWN);
        int invalidKeys = findings.size();
        findings.addAll(unknown);
        return new Verdict(answer, findings, facts(keys, invalidKeys, unknown.size()));
    }

    /** The findings of all keys with this answer. Each key has one. */
    private static List<Finding> findings(Collection<Verdict> verdicts, Validity answer) {
        return verdicts.stream()
                .filter(verdict -> verdict.answer() == answer)
                .flatMap(verdict -> verdict.findings().stream())
                .toList();
    }

    /** @param keys the operations of each key */
    Map<String, Json> facts(Collection<List<Operation>> keys, long invalidKeys, long unknownKeys) {
        Map<String, Json> facts = new LinkedHashMap<>();
        facts.put("model", Json.of(model.name()));
        facts.put("keys", Json.of(keys.size()));
        facts.put("operations", Json.of(keys.stream().mapToLong(List::size).sum()));
        facts.put("invalid_keys", Json.of(invalidKeys));
        facts.put("unknown_keys", Json.of(unknownKeys));
        return facts;
    }
}
