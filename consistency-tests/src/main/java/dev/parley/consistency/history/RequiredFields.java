package dev.parley.consistency.history;

import dev.parley.consistency.json.Json;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * Refuses a history whose data is not where the checkers look for it. They take a missing field for null, so a history that calls its values
 * {@code val} would consist of writes and reads of null, and be valid whatever happened. Other unknown fields are accepted, because
 * recorders add their own, such as {@code node} or {@code error}.
 */
@NullMarked
final class RequiredFields {
    /** The fields that an event may omit, although they decide verdicts. */
    private static final List<String> OPTIONAL = List.of("value", "key", "revision", "version");

    private static final Set<String> WITH_ARGUMENT =
            Set.of("write", "cas", "put", "append", "add", "remove", "enqueue", "transfer", "txn");
    private static final Set<String> WITH_RESULT = Set.of("read", "get", "dequeue", "drain", "generate", "txn");

    private RequiredFields() {}

    /** @throws MalformedHistoryException if a field is misspelled, or an operation lacks its argument or its result */
    static void check(History history) {
        history.events().stream().filter(event -> !event.isFault()).forEach(event -> checkNames(history, event));
        for (Operation operation : Operations.pairLeniently(history)) {
            if (operation.ok() && WITH_RESULT.contains(operation.f())) {
                requireValue(history, history.events().get(operation.completed()), "result");
            }
            if (!operation.failed()
                    && WITH_ARGUMENT.contains(operation.f())
                    && operation.argument().isNull()) {
                int first = operation.invokedLine() > 0 ? operation.invoked() : operation.completed();
                if (first != Operation.NEVER) {
                    requireValue(history, history.events().get(first), "argument");
                }
            }
        }
    }

    private static void requireValue(History history, HistoryEvent event, String role) {
        if (!event.fields().members().containsKey("value")) {
            throw new MalformedHistoryException(
                    history.source(),
                    event.line(),
                    "the field value must be the " + role + " of the " + event.f()
                            + ", but is missing; write null for an absent value");
        }
    }

    private static void checkNames(History history, HistoryEvent event) {
        Json.Obj fields = event.fields();
        fields.members().forEach((name, content) -> {
            if (content.isNull() || OPTIONAL.contains(name)) {
                return;
            }
            List<String> meant =
                    OPTIONAL.stream().filter(known -> resembles(name, known)).toList();
            if (!meant.isEmpty()
                    && meant.stream().allMatch(known -> fields.get(known).isNull())) {
                throw new MalformedHistoryException(
                        history.source(),
                        event.line(),
                        "the field " + name + " is unknown; did you mean " + meant.getFirst() + "?");
            }
        });
    }

    /** Recognizes an abbreviation, capitals, swapped letters, and the colon of Jepsen's keywords. */
    private static boolean resembles(String name, String known) {
        String plain = name.substring(name.startsWith(":") ? 1 : 0).toLowerCase(Locale.ROOT);
        return (!plain.isEmpty() && known.startsWith(plain))
                || (plain.length() == known.length() && Arrays.equals(letters(plain), letters(known)));
    }

    private static int[] letters(String word) {
        return word.chars().sorted().toArray();
    }
}
