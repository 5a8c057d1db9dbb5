package dev.parley.consistency.checker;

import dev.parley.consistency.history.History;
import dev.parley.consistency.history.Operation;
import dev.parley.consistency.history.Operations;
import dev.parley.consistency.history.RealTimeOrder;
import dev.parley.consistency.json.Json;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Decides in linear time whether a register is linearizable when every completion has a field {@code revision}: the one
 * that a write created, or the one that a read found, 0 for no value. The revisions give the order, so it remains to
 * compare it with real time and each read with the write of its revision. The check trusts the revisions, so it
 * complements the search and does not replace it.
 */
final class RevisionOrderChecker implements Checker {

    @Override
    public Verdict check(History history, SearchLimits limits) {
        List<Finding> findings = new ArrayList<>();
        long[] judged = {0};
        List<Operation> all = Operations.pair(history);
        Operations.byKey(all).forEach((key, operations) -> {
            List<Operation> known = operations.stream()
                    .filter(operation -> operation.ok() && revision(operation) >= 0)
                    .toList();
            judged[0] += known.size();
            checkValues(key, operations, known, findings);
            checkOrder(key, operations, known, findings);
        });
        checkStoreRevisions(all, findings);
        findings.sort(Comparator.comparingInt(finding -> finding.lines().getFirst()));
        return Verdict.of(findings, Map.of("judged_by_revision", Json.of(judged[0])));
    }

    /**
     * A read with the field {@code store_revision} must reflect the earlier operations on all keys. Most stale reads return the right value,
     * because their own key has not changed in the meantime.
     */
    private static void checkStoreRevisions(List<Operation> all, List<Finding> findings) {
        List<Operation> placed = all.stream()
                .filter(operation -> operation.ok() && storeRevision(operation) > 0)
                .toList();
        RealTimeOrder.forEachAfterHighest(placed, RevisionOrderChecker::storeRevision, (read, earlier) -> {
            if (isRead(read) && storeRevision(read) < storeRevision(earlier)) {
                findings.add(new Finding(
                        "out-of-order",
                        read.key(),
                        "The read of key " + read.key() + " at line " + read.line() + " shows the store at revision "
                                + storeRevision(read) + ", but the operation at line " + earlier.line()
                                + ", which completed before it began, has revision " + storeRevision(earlier) + ".",
                        read.line(),
                        earlier.line()));
            }
        });
    }

    private static long storeRevision(Operation operation) {
        return isRead(operation) ? operation.result().get("store_revision").asLong(-1) : revision(operation);
    }

    private static long revision(Operation operation) {
        return operation.result().get("revision").asLong(-1);
    }

    private static boolean isRead(Operation operation) {
        return operation.f().equals("read");
    }

    /** The value that a write, a cas or a delete leaves. */
    private static Json written(Operation operation) {
        return switch (operation.f()) {
            case "write" -> operation.input();
            case "delete" -> Json.NULL;
            case "cas" -> operation.exchange().get(1);
            default -> throw operation.unknownTo("versioned-register");
        };
    }

    private static void checkValues(String key, List<Operation> all, List<Operation> known, List<Finding> findings) {
        Map<Long, Operation> writers = new HashMap<>();
        for (Operation write : known) {
            if (!isRead(write)) {
                Operation other = writers.putIfAbsent(revision(write), write);
                if (other != null) {
                    findings.add(new Finding(
                            "revision-twice",
                            key,
                            "Two writes of key " + key + " have revision " + revision(write) + ".",
                            write.line(),
                            other.line()));
                }
            }
        }
        known.stream()
                .filter(RevisionOrderChecker::isRead)
                .forEach(
                        read -> checkValue(key, all, read, Optional.ofNullable(writers.get(revision(read))), findings));
    }

    private static void checkValue(
            String key, List<Operation> all, Operation read, Optional<Operation> writer, List<Finding> findings) {
        String found = "Process " + read.process() + " read " + read.output().text() + " from key " + key
                + " at revision " + revision(read);
        if (revision(read) == 0) {
            if (!read.output().isNull()) {
                findings.add(
                        new Finding("wrong-value", key, found + ", which means that it has no value.", read.line()));
            }
        } else if (writer.isPresent()) {
            if (!written(writer.get()).equals(read.output())) {
                findings.add(new Finding(
                        "wrong-value",
                        key,
                        found + ", where " + written(writer.get()).text() + " was written.",
                        read.line(),
                        writer.get().line()));
            }
        } else if (!read.output().isNull() && all.stream().noneMatch(write -> mayHaveWritten(write, read))) {
            findings.add(
                    new Finding("phantom-value", key, found + ", which no operation can have written.", read.line()));
        }
    }

    private static boolean mayHaveWritten(Operation operation, Operation read) {
        return !isRead(operation)
                && (operation.unknown() || operation.ok() && revision(operation) < 0)
                && written(operation).equals(read.output());
    }

    /**
     * What precedes an operation in real time must have no later revision, and what precedes a write an earlier one.
     */
    private static void checkOrder(String key, List<Operation> all, List<Operation> known, List<Finding> findings) {
        // A key without a value has revision 0 after a delete as well, so such a read has no place in the order.
        boolean deleted = all.stream().anyMatch(operation -> operation.f().equals("delete") && !operation.failed());
        List<Operation> ordered = known.stream()
                .filter(operation -> !deleted || !isRead(operation) || revision(operation) > 0)
                .toList();
        RealTimeOrder.forEachAfterHighest(ordered, RevisionOrderChecker::revision, (operation, earlier) -> {
            if (revision(operation) < revision(earlier) + (isRead(operation) ? 0 : 1)) {
                findings.add(new Finding(
                        "out-of-order",
                        key,
                        "The " + operation.f() + " of key " + key + " at line " + operation.line() + " has revision "
                                + revision(operation) + ", but the operation at line " + earlier.line()
                                + ", which completed before it began, has revision " + revision(earlier) + ".",
                        operation.line(),
                        earlier.line()));
            }
        });
    }
}
