package dev.parley.consistency.checker;

import dev.parley.consistency.history.History;
import dev.parley.consistency.history.Operation;
import dev.parley.consistency.history.Operations;
import dev.parley.consistency.json.Json;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Decides whether transactions are strictly serializable, in the way of Elle (Kingsbury and Alvaro, 2020): the values
 * that were read tell the order of each key's versions, that order tells which transaction depends on which, and a
 * cycle of dependencies proves that no serial order exists.
 *
 * <p>A read of a list shows all earlier versions, so a history of lists without an anomaly is valid. A read of a
 * register shows only the newest version. What this leaves open is decided by a linearizability search, which has no
 * names for anomalies.
 */
final class TransactionChecker implements Checker {
    private final boolean lists;
    private final Json initial;

    private TransactionChecker(boolean lists, Json initial) {
        this.lists = lists;
        this.initial = initial;
    }

    /** Judges transactions of {@code ["append", key, element]} and {@code ["r", key, list]}. */
    static Checker ofLists() {
        return new TransactionChecker(true, Json.NULL);
    }

    /**
     * Judges transactions of {@code ["w", key, value]} and {@code ["r", key, value]}.
     *
     * @param initial an object with the first value of each register that has one, or null
     */
    static Checker ofRegisters(Json initial) {
        return new TransactionChecker(false, initial);
    }

    @Override
    public Verdict check(History history, SearchLimits limits) {
        List<Operation> operations = Operations.pairLeniently(history);
        if (lists) {
            return infer(operations, limits);
        }
        LinearizabilityChecker search = new LinearizabilityChecker(new TransactionModel(initial));
        Map<String, List<Operation>> objects = Operations.byKey(operations);
        Map<String, Verdict> invalid = new LinkedHashMap<>();
        objects.forEach((key, transactions) -> {
            Verdict verdict = infer(transactions, limits);
            if (verdict.answer() == Validity.INVALID) {
                invalid.put(key, verdict);
            }
        });
        return invalid.isEmpty()
                ? search.check(operations, limits)
                : invalid.values().stream()
                        .reduce(
                                new Verdict(
                                        Validity.INVALID, List.of(), search.facts(objects.values(), invalid.size(), 0)),
                                Verdict::and);
    }

    /** Looks for anomalies. When values were written more than once it cannot tell. */
    private Verdict infer(List<Operation> operations, SearchLimits limits) {
        long start = System.nanoTime();
        List<Transaction> transactions = lists ? Transaction.ofLists(operations) : Transaction.ofRegisters(operations);
        Versions versions = lists ? Versions.ofLists(transactions) : Versions.ofRegisters(transactions, initial);
        if (!versions.repeatedWrites().isEmpty()) {
            return Verdict.unknown(versions.repeatedWrites().getFirst());
        }
        List<Finding> findings = new ArrayList<>(new ReadAnomalies(transactions, versions, lists).find());
        CycleSearch cycles = new CycleSearch(
                new DependencyGraph(transactions, versions),
                () -> System.nanoTime() - start > limits.time().toNanos());
        findings.addAll(cycles.find());
        findings.sort(Comparator.comparingInt(finding -> finding.lines().getFirst()));
        Map<String, Json> facts = new LinkedHashMap<>();
        facts.put("transactions", Json.of(transactions.size()));
        facts.put(
                "anomalies",
                new Json.Array(findings.stream()
                        .map(Finding::kind)
                        .distinct()
                        .sorted()
                        .map(Json::of)
                        .toList()));
        if (findings.isEmpty() && !cycles.isComplete()) {
            return new Verdict(
                    Validity.UNKNOWN,
                    List.of(new Finding(
                            "out-of-time", "", "The search for cycles did not finish within the time limit.")),
                    facts);
        }
        return Verdict.of(findings, facts);
    }
}
