package dev.parley.consistency.checker;

import dev.parley.consistency.history.Operation;
import dev.parley.consistency.json.Json;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** The {@link Evidence} of the models for which the name of an operation does not tell whether its result can be judged. */
@NullMarked
final class ModelEvidence {
    static final Evidence VERSIONS = Evidence.of(
            "No read or cas has succeeded, and no write has returned a revision or a version",
            operation -> is(operation, "read", "cas")
                    || operation.result().has("revision")
                    || operation.result().has("version"));

    static final Evidence EVENTS = Evidence.of(
            "No watch has received anything",
            operation -> is(operation, "watch", "log") && hasItems(operation.output()));

    static final Evidence IDS = Evidence.twoOf(
            "operations have returned an id", operation -> !operation.output().isNull());

    static final Evidence TRANSACTIONS = Evidence.of(
            "No transaction with a read has succeeded", operation -> Transaction.value(operation).items().stream()
                    .filter(ModelEvidence::hasItems)
                    .anyMatch(step ->
                            Set.of("r", "read").contains(step.items().getFirst().asText())));

    static final Evidence BALANCES = Evidence.of(
            "No read has returned balances",
            operation -> is(operation, "read") && !operation.output().isNull());

    static final Evidence MUTEX = Evidence.twoOf("operations have succeeded", any -> true);

    static final Evidence FORKS = Evidence.twoOf(
            "reads have returned keys", operation -> is(operation, "read") && hasItems(operation.output()));

    static final Evidence VISIBLE_WRITES = Evidence.of(
            "No read has shown a write", operation -> is(operation, "read") && hasItems(operation.output()));

    static final Evidence FENCED_WRITES = Evidence.of(
            "No hold has returned a token together with a write, and no hold has followed another",
            operation -> is(operation, "hold") && hasItems(operation.output().get("revisions")));

    static final Evidence LEADERS =
            Evidence.of("No operation has returned the token of a leader", ModelEvidence::hasToken);

    static final Evidence INSTANCES = Evidence.of(
            "No operation has returned an instance of a singleton or one of its writes",
            operation -> is(operation, "beats")
                    || (is(operation, "owner") && hasToken(operation))
                    || hasItems(operation.output().get("deeds")));

    static final Evidence ENTRIES = Evidence.of(
            "No append, read or prove has returned anything",
            operation -> is(operation, "append") || !operation.output().isNull());

    static final Evidence CHANGES = Evidence.of(
            "No change or read has succeeded, and no history shows a change",
            operation -> is(operation, "history") ? hasItems(operation.output()) : !is(operation, "watch", "cut-off"));

    static final Evidence STAGES = Evidence.of(
            "No read, watch, reject, trial or fleets has succeeded, and no history shows a change",
            operation -> is(operation, "read", "watch", "reject", "trial", "fleets")
                    || (is(operation, "history") && hasItems(operation.output())));

    private ModelEvidence() {}

    private static boolean is(Operation operation, String... names) {
        return Set.of(names).contains(operation.f());
    }

    private static boolean hasItems(Json value) {
        return !value.items().isEmpty();
    }

    private static boolean hasToken(Operation operation) {
        return operation.output().get("token").asLong(0) > 0;
    }
}
