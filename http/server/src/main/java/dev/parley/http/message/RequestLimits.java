package dev.parley.http.message;

import dev.parley.store.command.Command;
import dev.parley.store.command.Command.Operation;
import dev.parley.store.command.EtcdTransaction;
import dev.parley.store.data.Key;
import dev.parley.store.data.Limits;
import java.util.List;
import java.util.stream.Stream;

/**
 * How large requests may be. The limits that all nodes share are the upper bounds; a node can be configured to take less. They apply
 * to writes only, so that everything stored can be read and deleted.
 *
 * @param keyBytes of a key that is written, 1 to 1,024
 * @param valueBytes of a value, 1 to 1,000,000
 * @param operations in each branch of a transaction, 1 to 128
 * @param requestBytes of a body, and of a line of a bulk load, 1 byte to 8 MiB
 */
public record RequestLimits(int keyBytes, int valueBytes, int operations, int requestBytes) {
    /** The upper bounds, which are the same on all nodes. */
    public static final RequestLimits AGREED = new RequestLimits(
            Key.SIZE_BYTES_MAX,
            Limits.VALUE_BYTES_MAX,
            Limits.OPERATIONS_PER_TRANSACTION_MAX,
            JsonObject.BODY_BYTES_MAX);

    public RequestLimits {
        require("keyBytes", keyBytes, Key.SIZE_BYTES_MAX);
        require("valueBytes", valueBytes, Limits.VALUE_BYTES_MAX);
        require("operations", operations, Limits.OPERATIONS_PER_TRANSACTION_MAX);
        require("requestBytes", requestBytes, JsonObject.BODY_BYTES_MAX);
    }

    private static void require(String name, int value, int max) {
        if (value < 1 || value > max) {
            throw new IllegalArgumentException(name + " must be 1 to " + max + ", was " + value);
        }
    }

    /** @throws Problem when the command exceeds a limit */
    public void check(Command command) {
        if (this == AGREED) {
            return; // no command can exceed them
        }
        switch (command) {
            case Command.Put put -> {
                key(put.key(), "");
                value(put.value().size(), "");
            }
            case Command.Transaction transaction -> {
                operations(transaction.success(), "/success");
                operations(transaction.failure(), "/failure");
            }
            case EtcdTransaction transaction -> requests(transaction);
            default -> {}
        }
    }

    private void operations(List<Operation> list, String branch) {
        requireOperations(list.size(), branch);
        for (int i = 0; i < list.size(); i++) {
            if (list.get(i) instanceof Operation.Put put) {
                key(put.key(), branch + "/" + i + "/put/key");
            }
        }
        for (int i = 0; i < list.size(); i++) {
            if (list.get(i) instanceof Operation.Put put) {
                value(put.value().size(), branch + "/" + i + "/put/value");
            }
        }
    }

    private void requests(EtcdTransaction transaction) {
        requireOperations(transaction.success().size(), "/success");
        requireOperations(transaction.failure().size(), "/failure");
        Stream.concat(transaction.success().stream(), transaction.failure().stream())
                .forEach(request -> {
                    switch (request) {
                        case EtcdTransaction.Request.Put put -> {
                            key(put.key(), "");
                            if (valueBytes < Limits.VALUE_BYTES_MAX) { // otherwise clients of etcd may send larger ones
                                put.value().ifPresent(value -> value(value.size(), ""));
                            }
                        }
                        case EtcdTransaction.Request.Nested nested -> requests(nested.transaction());
                        case EtcdTransaction.Request.Range range -> {}
                        case EtcdTransaction.Request.DeleteRange delete -> {}
                    }
                });
    }

    private void requireOperations(int count, String branch) {
        if (count > operations) {
            throw Problem.field(
                    branch,
                    "A transaction must have at most " + operations + " operations" + setBy("limits.operations"));
        }
    }

    private void key(Key key, String pointer) {
        if (key.bytes().size() > keyBytes) {
            throw problem(
                    ProblemType.MALFORMED_KEY,
                    pointer,
                    "A key must be at most " + keyBytes + " bytes" + setBy("limits.key-bytes"));
        }
    }

    private void value(int size, String pointer) {
        if (size > valueBytes) {
            throw problem(
                    ProblemType.BODY_TOO_LARGE,
                    pointer,
                    "A value must be at most " + valueBytes + " bytes" + setBy("limits.value-bytes"));
        }
    }

    /** The end of a refusal for a body or a line of more than {@code bytesMax}. It names the setting only if raising it would help. */
    public String endOfSizeRefusal(int bytesMax) {
        return bytesMax == requestBytes && requestBytes < AGREED.requestBytes ? setBy("limits.request-bytes") : ".";
    }

    private static String setBy(String setting) {
        return " (setting " + setting + ").";
    }

    private static Problem problem(ProblemType type, String pointer, String detail) {
        return pointer.isEmpty() ? Problem.of(type, detail) : Problem.of(type, pointer, detail);
    }
}
