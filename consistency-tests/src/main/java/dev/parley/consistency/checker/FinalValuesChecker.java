package dev.parley.consistency.checker;

import dev.parley.consistency.history.History;
import dev.parley.consistency.history.Operation;
import dev.parley.consistency.history.Operations;
import dev.parley.consistency.json.Json;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Decides whether each key ends with the result of a write that may have been its last one. A {@code put} and a {@code txn} set their
 * key to their argument, a {@code delete} removes its key, and a {@code delete-range} removes all keys that begin with its key. A
 * {@code list}, which follows all writes, returns the values by key.
 */
final class FinalValuesChecker implements Checker {
    @Override
    public Verdict check(History history, SearchLimits limits) {
        List<Operation> operations = Operations.pair(history);
        List<Operation> lists = Operations.successful(operations, "list");
        if (lists.isEmpty()) {
            return Verdict.unknown(new Finding("no-evidence", "", "No node listed the keys at the end."));
        }
        Map<String, List<Operation>> writes = new TreeMap<>();
        Map<String, List<Operation>> rangeDeletes = new HashMap<>();
        for (Operation operation : operations) {
            switch (operation.f()) {
                case "put", "txn", "delete" -> add(writes, operation);
                case "delete-range" -> add(rangeDeletes, operation);
                case "list" ->
                    operation.output().members().keySet().forEach(key -> writes.putIfAbsent(key, new ArrayList<>()));
                default -> throw operation.unknownTo("final-values");
            }
        }
        var judgement = new Judgement(Rule.WRONG_FINAL_VALUE);
        writes.forEach((key, own) -> {
            List<Operation> all = new ArrayList<>(own);
            for (int length = 0; length <= key.length(); length++) {
                all.addAll(rangeDeletes.getOrDefault(key.substring(0, length), List.of()));
            }
            Set<Json> possible = possibleValues(all);
            Optional<Operation> lastWrite =
                    all.stream().filter(Operation::ok).max(Comparator.comparingInt(Operation::invoked));
            for (Operation list : lists) {
                Json value = list.output().get(key);
                judgement.apply(
                        Rule.WRONG_FINAL_VALUE,
                        key,
                        possible.contains(value),
                        () -> "The key " + key + " ended with the value " + value.text()
                                + ", which no last write can have left.",
                        Stream.concat(Stream.of(list), lastWrite.stream()).toArray(Operation[]::new));
            }
        });
        return judgement.verdict(Map.of());
    }

    private static void add(Map<String, List<Operation>> writes, Operation write) {
        if (!write.failed()) {
            writes.computeIfAbsent(write.key(), absent -> new ArrayList<>()).add(write);
        }
    }

    /** A write can be the last one unless an acknowledged write began after it had completed. */
    private static Set<Json> possibleValues(List<Operation> writes) {
        OptionalInt lastBegun = writes.stream()
                .filter(Operation::ok)
                .mapToInt(Operation::invoked)
                .max();
        Set<Json> values = new HashSet<>(lastBegun.isEmpty() ? Set.of(Json.NULL) : Set.of());
        writes.stream()
                .filter(write -> write.completed() > lastBegun.orElse(Operation.UNKNOWN_START))
                .forEach(write -> values.add(write.input()));
        return values;
    }
}
