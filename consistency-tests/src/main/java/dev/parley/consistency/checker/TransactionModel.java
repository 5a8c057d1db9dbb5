package dev.parley.consistency.checker;

import dev.parley.consistency.checker.Transaction.Read;
import dev.parley.consistency.checker.Transaction.Step;
import dev.parley.consistency.checker.Transaction.Write;
import dev.parley.consistency.checker.linearizability.DirectRefutation;
import dev.parley.consistency.checker.linearizability.Model;
import dev.parley.consistency.checker.linearizability.MultiRegisterSpec;
import dev.parley.consistency.checker.linearizability.MultiRegisterSpec.Effect;
import dev.parley.consistency.checker.linearizability.SequentialSpec;
import dev.parley.consistency.history.MalformedHistoryException;
import dev.parley.consistency.history.Operation;
import dev.parley.consistency.json.Json;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Registers with transactions over them, as one linearizable object. */
final class TransactionModel implements Model {
    private final Map<Json, Json> initial = new HashMap<>();

    /** @param initial an object with the first value of each register that has one, or null */
    TransactionModel(Json initial) {
        if (initial instanceof Json.Obj(Map<String, Json> values)) {
            values.forEach((key, value) -> this.initial.put(Json.of(key), value));
        } else if (!initial.isNull()) {
            throw new MalformedHistoryException(
                    "the initial state of the model rw-register must be an object of values, not " + initial.text());
        }
    }

    @Override
    public String name() {
        return "rw-register";
    }

    @Override
    public SequentialSpec compile(List<Operation> operations, long memoryBytes) {
        return new MultiRegisterSpec(effects(operations), initial, TransactionModel::describe, memoryBytes);
    }

    @Override
    public Optional<Operation> refuted(List<Operation> operations) {
        return new DirectRefutation(effects(operations), initial).find();
    }

    @Override
    public Optional<String> explain(Operation operation, List<Operation> operations) {
        return new DirectRefutation(effects(operations), initial)
                .reason(effects(List.of(operation)).getFirst());
    }

    @Override
    public String describe(Operation operation) {
        return "transaction " + Model.text(Transaction.value(operation));
    }

    private static String describe(Map<Json, Json> registers) {
        Map<String, Json> present = new LinkedHashMap<>();
        registers.forEach((key, value) -> {
            if (!value.isNull()) {
                present.put(key.asText(), value);
            }
        });
        return Model.text(new Json.Obj(present));
    }

    private static List<Effect> effects(List<Operation> operations) {
        return Transaction.ofRegisters(operations).stream()
                .filter(transaction -> !transaction.aborted())
                .map(TransactionModel::effect)
                .toList();
    }

    /**
     * A transaction reads what was there before it, and leaves what it wrote last. What it reads of its own writes must
     * be what it wrote.
     */
    private static Effect effect(Transaction transaction) {
        Map<Json, Json> reads = new HashMap<>();
        Map<Json, Json> writes = new HashMap<>();
        boolean possible = true;
        for (Step step : transaction.steps()) {
            Json key = Json.of(step.key());
            switch (step) {
                case Write write -> writes.put(key, write.value());
                case Read read -> {
                    if (transaction.committed()) {
                        Json value = read.observed().getFirst();
                        Json expected =
                                writes.containsKey(key) ? writes.get(key) : reads.computeIfAbsent(key, k -> value);
                        possible &= expected.equals(value);
                    }
                }
            }
        }
        return new Effect(transaction.operation(), reads, writes, possible);
    }
}
