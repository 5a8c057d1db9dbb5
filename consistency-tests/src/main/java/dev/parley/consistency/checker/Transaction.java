package dev.parley.consistency.checker;

import dev.parley.consistency.history.Operation;
import dev.parley.consistency.json.Json;
import java.util.ArrayList;
import java.util.List;

/**
 * An operation that reads and writes several keys at one moment. Keys hold lists or registers.
 *
 * @param index place among the transactions of the history, from 0
 * @param steps its reads and writes, in order
 */
record Transaction(int index, Operation operation, List<Step> steps) {

    sealed interface Step {
        String key();
    }

    /** A write of a register, or an append of an element to a list. */
    record Write(String key, Json value) implements Step {}

    /**
     * A read. It means something only in a transaction that committed.
     *
     * @param observed the elements of a list, or the one value of a register
     */
    record Read(String key, List<Json> observed) implements Step {}

    /** Reads transactions of {@code ["append", key, element]} and {@code ["r", key, list]}. */
    static List<Transaction> ofLists(List<Operation> operations) {
        return read(operations, "list-append", "append");
    }

    /** Reads transactions of {@code ["w", key, value]} and {@code ["r", key, value]}. */
    static List<Transaction> ofRegisters(List<Operation> operations) {
        return read(operations, "rw-register", "w");
    }

    private static List<Transaction> read(List<Operation> operations, String model, String write) {
        List<Transaction> transactions = new ArrayList<>();
        for (Operation operation : operations) {
            if (!operation.f().equals("txn")) {
                throw operation.unknownTo(model);
            }
            if (!(value(operation) instanceof Json.Array(List<Json> items))) {
                throw malformed(operation, write, value(operation));
            }
            List<Step> steps =
                    items.stream().map(item -> step(operation, write, item)).toList();
            transactions.add(new Transaction(transactions.size(), operation, steps));
        }
        return transactions;
    }

    /** The steps as JSON, with what the reads found once that is known. */
    static Json value(Operation operation) {
        return operation.ok() && !operation.output().isNull() ? operation.output() : operation.input();
    }

    private static Step step(Operation operation, String write, Json item) {
        if (item.items().size() == 3) {
            String f = item.items().get(0).asText();
            String key = item.items().get(1).plainText();
            Json value = item.items().get(2);
            if (f.equals(write) || f.equals("write") && write.equals("w")) {
                return new Write(key, value);
            }
            if (f.equals("r") || f.equals("read")) {
                return new Read(key, write.equals("w") ? List.of(value) : value.items());
            }
        }
        throw malformed(operation, write, item);
    }

    private static RuntimeException malformed(Operation operation, String write, Json value) {
        return operation.malformed("the value of a txn must be a list of [\"" + write
                + "\", key, value] and [\"r\", key, value], not " + value.text());
    }

    boolean committed() {
        return operation.ok();
    }

    boolean aborted() {
        return operation.failed();
    }

    boolean writes(String key) {
        return steps.stream()
                .anyMatch(step -> step instanceof Write write && write.key().equals(key));
    }

    int line() {
        return operation.line();
    }
}
