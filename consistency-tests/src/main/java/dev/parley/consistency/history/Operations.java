package dev.parley.consistency.history;

import dev.parley.consistency.history.Operation.Outcome;
import dev.parley.consistency.json.Json;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Pairs the events of a history into operations. Faults are left out. */
public final class Operations {
    private static final Json.Obj NO_RESULT = new Json.Obj(Map.of());

    private Operations() {}

    /**
     * Pairs every invocation with its completion. When a process begins another operation first, the earlier one stays
     * open, because it may still take effect. An {@code info} that completes nothing is a remark and is left out.
     *
     * @throws MalformedHistoryException when a process completes an operation that it did not begin
     */
    public static List<Operation> pair(History history) {
        return pair(history, false);
    }

    /**
     * Pairs as {@link #pair(History)}, but accepts a completion without an invocation. Such an operation began after
     * the process had completed the one before.
     */
    public static List<Operation> pairLeniently(History history) {
        return pair(history, true);
    }

    private static List<Operation> pair(History history, boolean lenient) {
        List<Operation> operations = new ArrayList<>();
        Map<String, Integer> open = new HashMap<>();
        Map<String, Integer> lastCompleted = new HashMap<>();
        for (HistoryEvent event : history.events()) {
            if (event.isFault()) {
                continue;
            }
            if (event.type() == HistoryEvent.Type.INVOKE) {
                open.put(event.process(), operations.size());
                operations.add(invoked(operations.size(), event));
                continue;
            }
            Integer id = open.get(event.process());
            if (id != null && operations.get(id).f().equals(event.f())) {
                open.remove(event.process());
                operations.set(id, completed(history, operations.get(id), event));
            } else if (lenient) {
                int earliest = lastCompleted.getOrDefault(event.process(), Operation.UNKNOWN_START - 1) + 1;
                operations.add(withoutInvocation(operations.size(), event, earliest));
            } else if (event.type() != HistoryEvent.Type.INFO) {
                throw new MalformedHistoryException(
                        history.source(),
                        event.line(),
                        "process " + event.process() + " completes a " + event.f() + " that it did not begin");
            }
            lastCompleted.put(event.process(), event.position());
        }
        return operations;
    }

    /** Returns the operations of this name that took effect. */
    public static List<Operation> successful(List<Operation> operations, String f) {
        return operations.stream()
                .filter(operation -> operation.ok() && operation.f().equals(f))
                .toList();
    }

    /** The operations of each key, in the order of the first operation of each. */
    public static Map<String, List<Operation>> byKey(List<Operation> operations) {
        Map<String, List<Operation>> keys = new LinkedHashMap<>();
        for (Operation operation : operations) {
            keys.computeIfAbsent(operation.key(), key -> new ArrayList<>()).add(operation);
        }
        return keys;
    }

    private static Operation invoked(int id, HistoryEvent invocation) {
        return new Operation(
                id,
                invocation.process(),
                invocation.f(),
                invocation.key(),
                invocation.value(),
                Outcome.UNKNOWN,
                Json.NULL,
                invocation.position(),
                Operation.NEVER,
                invocation.line(),
                0,
                invocation.timeNanos(),
                -1,
                NO_RESULT);
    }

    private static Operation withoutInvocation(int id, HistoryEvent completion, int earliest) {
        return new Operation(
                id,
                completion.process(),
                completion.f(),
                completion.key(),
                completion.value(),
                outcome(completion),
                completion.value(),
                earliest,
                position(completion),
                0,
                completion.line(),
                -1,
                completion.timeNanos(),
                completion.fields());
    }

    private static Operation completed(History history, Operation open, HistoryEvent completion) {
        if (!completion.key().isEmpty() && !completion.key().equals(open.key())) {
            throw new MalformedHistoryException(
                    history.source(),
                    completion.line(),
                    "process " + completion.process() + " began a " + completion.f() + " of key " + open.key()
                            + " and completes one of key " + completion.key());
        }
        return new Operation(
                open.id(),
                open.process(),
                open.f(),
                open.key(),
                open.input(),
                outcome(completion),
                completion.value(),
                open.invoked(),
                position(completion),
                open.invokedLine(),
                completion.line(),
                open.invokedNanos(),
                completion.timeNanos(),
                completion.fields());
    }

    private static int position(HistoryEvent completion) {
        return completion.type() == HistoryEvent.Type.INFO ? Operation.NEVER : completion.position();
    }

    private static Outcome outcome(HistoryEvent completion) {
        return switch (completion.type()) {
            case OK -> Outcome.OK;
            case FAIL -> Outcome.FAILED;
            case INFO -> Outcome.UNKNOWN;
            case INVOKE -> throw new IllegalArgumentException("an invoke event cannot complete an operation");
        };
    }
}
