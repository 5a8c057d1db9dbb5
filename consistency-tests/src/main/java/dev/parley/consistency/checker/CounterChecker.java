package dev.parley.consistency.checker;

import dev.parley.consistency.history.History;
import dev.parley.consistency.history.Operation;
import dev.parley.consistency.history.Operations;
import dev.parley.consistency.json.Json;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Decides whether every read of a counter lies within the bounds that the additions before and during the read allow. A
 * counter that applied an addition twice, or lost an acknowledged one, leaves these bounds.
 */
final class CounterChecker implements Checker {
    private static final int BOUNDS_REPORTED_MAX = 1000;

    private final long initial;

    CounterChecker(long initial) {
        this.initial = initial;
    }

    @Override
    public Verdict check(History history, SearchLimits limits) {
        List<Finding> findings = new ArrayList<>();
        List<Json> bounds = new ArrayList<>();
        Operations.byKey(Operations.pair(history))
                .forEach((key, operations) -> check(key, operations, findings, bounds));
        Map<String, Json> facts = new LinkedHashMap<>();
        facts.put("reads", Json.of(bounds.size()));
        facts.put("bounds", new Json.Array(bounds.subList(0, Math.min(bounds.size(), BOUNDS_REPORTED_MAX))));
        return Verdict.of(findings, facts);
    }

    /** An operation begins or completes. */
    private record Moment(Operation operation, boolean invocation) {}

    /** The lowest and the highest value that a read may return. */
    private record Bounds(long lower, long upper) {
        Bounds including(Bounds other) {
            return new Bounds(Math.min(lower, other.lower), Math.max(upper, other.upper));
        }
    }

    private void check(String key, List<Operation> operations, List<Finding> findings, List<Json> reported) {
        TreeMap<Integer, Moment> moments = new TreeMap<>();
        for (Operation operation : operations) {
            boolean matters =
                    isRead(operation) ? operation.ok() && !operation.output().isNull() : !operation.failed();
            if (matters) {
                moments.put(operation.invoked(), new Moment(operation, true));
                if (operation.ok()) {
                    moments.put(operation.completed(), new Moment(operation, false));
                }
            }
        }
        Bounds now = new Bounds(initial, initial);
        Map<Integer, Bounds> openReads = new HashMap<>();
        for (Moment moment : moments.values()) {
            Operation operation = moment.operation();
            if (isRead(operation)) {
                if (moment.invocation()) {
                    openReads.put(operation.id(), now);
                } else {
                    judge(key, operation, openReads.remove(operation.id()), findings, reported);
                }
                continue;
            }
            // An addition may be visible as soon as it begins, and must be once it has completed. For a subtraction the
            // bounds change places.
            long delta = delta(operation);
            now = moment.invocation() == delta > 0
                    ? new Bounds(now.lower(), now.upper() + delta)
                    : new Bounds(now.lower() + delta, now.upper());
            Bounds current = now;
            openReads.replaceAll((read, bounds) -> bounds.including(current));
        }
    }

    private static void judge(String key, Operation read, Bounds bounds, List<Finding> findings, List<Json> reported) {
        long value = number(read, read.output());
        reported.add(Json.array(Json.of(bounds.lower()), Json.of(value), Json.of(bounds.upper())));
        if (value < bounds.lower() || value > bounds.upper()) {
            String cause = value < bounds.lower()
                    ? "an acknowledged addition is missing"
                    : "an addition was applied more than once";
            findings.add(new Finding(
                    "out-of-bounds",
                    key,
                    "Process " + read.process() + " read " + value + " from " + (key.isEmpty() ? "the counter" : key)
                            + " (lines " + read.invokedLine() + " to " + read.completedLine()
                            + "), but the value was between " + bounds.lower() + " and " + bounds.upper() + ", so "
                            + cause + ".",
                    read.line()));
        }
    }

    private static boolean isRead(Operation operation) {
        return switch (operation.f()) {
            case "read" -> true;
            case "add", "inc", "increment", "dec", "decrement" -> false;
            default -> throw operation.unknownTo("counter");
        };
    }

    private static long delta(Operation operation) {
        Json value = operation.input();
        long amount = value.isNull() && !operation.f().equals("add") ? 1 : number(operation, value);
        return operation.f().startsWith("dec") ? -amount : amount;
    }

    private static long number(Operation operation, Json value) {
        if (value instanceof Json.Int(long number)) {
            return number;
        }
        throw operation.malformed("the value of a " + operation.f() + " must be a whole number, not " + value.text());
    }
}
