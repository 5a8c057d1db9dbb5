package dev.parley.consistency.checker;

import dev.parley.consistency.history.History;
import dev.parley.consistency.history.Operation;
import dev.parley.consistency.history.Operations;
import dev.parley.consistency.history.RealTimeOrder;
import dev.parley.consistency.json.Json;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Decides whether all members committed the same changes of the configuration, each once, whole, by a majority and in
 * the order of real time. A change ({@code set}, {@code delete} or {@code release} of {@code {change, values}}) returns
 * its {@code revision}, and the {@code acks} of how many {@code voters} when they are known. A {@code read} of a path
 * returns the revision whose state it shows, and so does {@code layers}, which returns the values of all paths. The
 * {@code history} that each node returned at the end decides what was committed.
 */
final class ConfigHistoryChecker implements Checker {
    private static final Set<String> CHANGES = Set.of("set", "delete", "release");

    @Override
    public Verdict check(History history, SearchLimits limits) {
        List<Operation> operations = Operations.pair(history);
        List<Operation> histories = operations.stream()
                .filter(operation -> operation.f().equals("history") && operation.ok())
                .toList();
        if (histories.isEmpty()) {
            return Verdict.unknown(new Finding("no-evidence", "", "No node returned its history at the end."));
        }
        Committed committed = new Committed(histories);
        operations.forEach(committed::check);
        committed.checkUnexpected();
        committed.checkOrder(operations);
        return Verdict.of(committed.findings, Map.of("committed", Json.of(committed.revisions.size())));
    }

    /** What the nodes committed, and what contradicts it. */
    private static final class Committed {
        /** Up to this revision some node may have dropped a part of its history, so nothing is judged there. */
        private final long compacted;

        private final Operation reference;
        private final Map<String, NavigableMap<Long, Json>> valuesByPath = new HashMap<>();
        private final Map<Long, TreeSet<Long>> revisions = new LinkedHashMap<>();
        private final Set<Long> requested = new TreeSet<>();
        private final List<Finding> findings = new ArrayList<>();

        Committed(List<Operation> histories) {
            compacted = histories.stream()
                    .mapToLong(history -> number(history.result(), "from"))
                    .max()
                    .orElseThrow();
            reference = histories.getFirst();
            for (Json entry : entries(reference)) {
                long revision = number(entry, "revision");
                valuesByPath
                        .computeIfAbsent(entry.get("path").asText(), path -> new TreeMap<>())
                        .put(revision, entry.get("value"));
                revisions
                        .computeIfAbsent(number(entry, "change"), change -> new TreeSet<>())
                        .add(revision);
            }
            for (Operation other : histories) {
                if (!entries(other).equals(entries(reference))) {
                    report("diverged", "Two nodes do not show the same changes in the same order.", other, reference);
                }
            }
        }

        private List<Json> entries(Operation history) {
            return history.output().items().stream()
                    .filter(entry -> number(entry, "revision") > compacted)
                    .toList();
        }

        void check(Operation operation) {
            if (CHANGES.contains(operation.f())) {
                checkChange(operation);
            } else if (operation.f().equals("read")) {
                if (operation.ok() && !mayHold(operation.key(), revision(operation), operation.output())) {
                    report(
                            "wrong-value",
                            "At revision " + revision(operation) + ", " + operation.key() + " did not have the value "
                                    + operation.output().text() + ".",
                            operation);
                }
            } else if (operation.f().equals("layers")) {
                if (operation.ok()) {
                    checkLayers(operation);
                }
            } else if (!operation.f().equals("history")) {
                throw operation.unknownTo("config");
            }
        }

        /** A release is committed at one revision, so a read that equals the state at its revision cannot show half of one. */
        private void checkLayers(Operation read) {
            Set<String> paths = new TreeSet<>(valuesByPath.keySet());
            paths.addAll(read.output().members().keySet());
            paths.removeIf(path -> mayHold(path, revision(read), read.output().get(path)));
            if (!paths.isEmpty()) {
                report(
                        "wrong-layers",
                        "The layers at revision " + revision(read) + " show "
                                + read.output().text() + ", which differs from that revision in " + paths + ".",
                        read);
            }
        }

        private void checkChange(Operation change) {
            long number = number(change.input(), "change");
            requested.add(number);
            TreeSet<Long> committed = new TreeSet<>(revisions.getOrDefault(number, new TreeSet<>()));
            String name = "Change " + number;
            if (change.failed() && !committed.isEmpty()) {
                report(
                        "refused-and-committed",
                        name + " was refused, but committed at revision " + committed.first() + ".",
                        change);
                return;
            }
            if (change.ok() && revision(change) > compacted) {
                committed.add(revision(change));
            }
            if (committed.size() > 1) {
                report("elsewhere", name + " has several revisions: " + committed + ".", change);
            }
            if (change.input().get("values") instanceof Json.Obj(Map<String, Json> values)) {
                for (long revision : committed) {
                    values.forEach((path, value) -> {
                        if (!mayHold(path, revision, value)) {
                            report(
                                    "missing",
                                    name + " is missing from " + path + " at revision " + revision + ".",
                                    change);
                        }
                    });
                }
            }
            long voters = number(change.result(), "voters");
            if (change.ok() && voters > 0 && 2 * number(change.result(), "acks") <= voters) {
                report("no-majority", name + " was committed without a majority of " + voters + " voters.", change);
            }
        }

        private boolean mayHold(String path, long revision, Json value) {
            if (revision <= compacted) {
                return true;
            }
            Map.Entry<Long, Json> last =
                    valuesByPath.getOrDefault(path, new TreeMap<>()).floorEntry(revision);
            return last == null
                    ? compacted > 0 || value.isNull()
                    : last.getValue().equals(value);
        }

        void checkUnexpected() {
            revisions.keySet().stream()
                    .filter(number -> !requested.contains(number))
                    .forEach(number -> report(
                            "unexpected", "Change " + number + " was committed, but nobody requested it.", reference));
        }

        /** A read shows no earlier revision than was known when it began, and a change creates a later one. */
        void checkOrder(List<Operation> operations) {
            List<Operation> known = operations.stream()
                    .filter(operation -> operation.ok() && !operation.f().equals("history"))
                    .toList();
            RealTimeOrder.forEachAfterHighest(known, Committed::revision, (operation, earlier) -> {
                if (revision(operation) < revision(earlier) + (CHANGES.contains(operation.f()) ? 1 : 0)) {
                    report(
                            "out-of-order",
                            "The " + operation.f() + " has revision " + revision(operation) + ", but revision "
                                    + revision(earlier) + " was known before it began.",
                            operation,
                            earlier);
                }
            });
        }

        private static long revision(Operation operation) {
            return number(operation.result(), "revision");
        }

        private static long number(Json json, String name) {
            return json.get(name).asLong(0);
        }

        private void report(String kind, String sentence, Operation... involved) {
            findings.add(new Finding(
                    kind,
                    involved[0].key(),
                    sentence,
                    Arrays.stream(involved).map(Operation::line).toList()));
        }
    }
}
