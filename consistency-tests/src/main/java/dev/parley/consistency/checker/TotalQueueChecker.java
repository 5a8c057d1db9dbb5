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

/**
 * Decides whether a queue that was drained at the end returned every acknowledged element, and none that was never
 * enqueued. As in Jepsen, elements that were dequeued more often than enqueued are only counted, because many queues
 * promise delivery at least once.
 */
final class TotalQueueChecker implements Checker {

    @Override
    public Verdict check(History history, SearchLimits limits) {
        List<Finding> findings = new ArrayList<>();
        Map<String, Json> duplicated = new LinkedHashMap<>();
        Operations.byKey(Operations.pair(history))
                .forEach((key, operations) -> check(key, operations, findings, duplicated));
        return Verdict.of(findings, Map.of("duplicated", new Json.Obj(duplicated)));
    }

    private static void check(
            String key, List<Operation> operations, List<Finding> findings, Map<String, Json> duplicated) {
        Map<Json, Integer> attempted = new LinkedHashMap<>();
        Map<Json, Integer> acknowledged = new LinkedHashMap<>();
        Map<Json, Integer> dequeued = new LinkedHashMap<>();
        Map<Json, Integer> enqueueLines = new HashMap<>();
        Map<Json, Integer> dequeueLines = new HashMap<>();
        for (Operation operation : operations) {
            if (operation.f().equals("enqueue")) {
                attempted.merge(operation.argument(), 1, Integer::sum);
                if (operation.ok()) {
                    acknowledged.merge(operation.argument(), 1, Integer::sum);
                    enqueueLines.put(operation.argument(), operation.line());
                }
            } else if (operation.ok()) {
                for (Json element : dequeued(operation)) {
                    dequeued.merge(element, 1, Integer::sum);
                    dequeueLines.put(element, operation.line());
                }
            }
        }
        acknowledged.forEach((element, count) -> {
            if (dequeued.getOrDefault(element, 0) < count) {
                findings.add(new Finding(
                        "lost",
                        key,
                        "Element " + element.text() + " was acknowledged and never dequeued.",
                        enqueueLines.get(element)));
            }
        });
        dequeued.forEach((element, count) -> {
            int most = attempted.getOrDefault(element, 0);
            if (most == 0) {
                findings.add(new Finding(
                        "unexpected",
                        key,
                        "Element " + element.text() + " was dequeued and never enqueued.",
                        dequeueLines.get(element)));
            } else if (count > most) {
                duplicated.put(element.plainText(), Json.of(count));
            }
        });
    }

    /** The elements that an operation returned; a dequeue returns none when the queue was empty. */
    private static List<Json> dequeued(Operation operation) {
        return switch (operation.f()) {
            case "dequeue" -> operation.output().isNull() ? List.of() : List.of(operation.output());
            case "drain" -> operation.outputItems();
            default -> throw operation.unknownTo("total-queue");
        };
    }
}
