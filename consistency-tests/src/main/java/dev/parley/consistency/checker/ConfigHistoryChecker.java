package dev.parley.consistency.checker;

import dev.parley.consistency.history.History;
import dev.parley.consistency.history.Operation;
import dev.parley.consistency.history.Operations;
import dev.parley.consistency.history.RealTimeOrder;
import dev.parley.consistency.json.Json;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Decides whether all members committed the same changes of the configuration, each once, whole, by a majority and in
 * the order of real time. A change ({@code set}, {@code delete} or {@code release} of {@code {change, values}}) returns
 * its {@code revision}, and the {@code acks} of how many {@code voters} when they are known. It may have a precondition:
 * {@code if_revision} of its only path, where 0 means that the path is missing, or a prefix that is {@code unchanged}
 * {@code since} a revision. A {@code rollback} restores all paths {@code to} a revision. A {@code read} of a path
 * returns the revision whose state it shows, and so does {@code layers}, which returns the values of all paths. The
 * {@code history} that each node returned at the end decides what was committed. {@link ConfigWatchRules} judges watches.
 */
final class ConfigHistoryChecker implements Checker {
    private static final Set<String> CHANGES = Set.of("set", "delete", "release", "rollback");

    @Override
    public Verdict check(History history, SearchLimits limits) {
        List<Operation> operations = Operations.pair(history);
        List<Operation> histories = Operations.successful(operations, "history");
        if (histories.isEmpty()) {
            return Verdict.unknown(new Finding("no-evidence", "", "No node returned its history at the end."));
        }
        Check check = new Check(histories);
        operations.forEach(check::operation);
        check.unexpectedChanges();
        check.order(operations);
        return check.judgement
                .verdict(Map.of("committed", Json.of(check.committed.changes().size())))
                .and(ConfigWatchRules.check(operations, check.committed));
    }

    private static final class Check {
        private final Judgement judgement = new Judgement(
                Rule.REFUSED_AND_COMMITTED,
                Rule.MISSING,
                Rule.NO_MAJORITY,
                Rule.WRONG_VALUE,
                Rule.WRONG_LAYERS,
                Rule.IGNORED_PRECONDITION,
                Rule.MIXED_ROLLBACK);
        private final Operation reference;
        private final CommittedConfig committed;
        private final Set<Long> requested = new HashSet<>();

        Check(List<Operation> histories) {
            long compacted = histories.stream()
                    .mapToLong(history -> number(history.result(), "from"))
                    .max()
                    .orElseThrow();
            reference = histories.getFirst();
            List<Json> entries = entries(reference, compacted);
            committed = new CommittedConfig(entries, compacted);
            for (Operation other : histories) {
                if (!entries(other, compacted).equals(entries)) {
                    judgement.report(
                            "diverged", "Two nodes do not show the same changes in the same order.", other, reference);
                }
            }
        }

        private static List<Json> entries(Operation history, long compacted) {
            return history.output().items().stream()
                    .filter(entry -> number(entry, "revision") > compacted)
                    .toList();
        }

        void operation(Operation operation) {
            switch (operation.f()) {
                case "set", "delete", "release", "rollback" -> change(operation);
                case "read" -> read(operation);
                case "layers" -> layers(operation);
                case "history", "watch", "cut-off" -> {}
                default -> throw operation.unknownTo("config");
            }
        }

        private void read(Operation read) {
            if (read.ok() && committed.isKnown(read.key(), revision(read))) {
                judgement.apply(
                        Rule.WRONG_VALUE,
                        committed.mayHold(read.key(), revision(read), read.output()),
                        () -> "At revision " + revision(read) + ", " + read.key() + " did not have the value "
                                + read.output().text() + ".",
                        read);
            }
        }

        /** A release is committed at one revision, so a read that equals the state at its revision cannot show half of one. */
        private void layers(Operation read) {
            if (!read.ok() || revision(read) <= committed.compacted()) {
                return;
            }
            Set<String> paths = new TreeSet<>(committed.paths());
            paths.addAll(read.output().members().keySet());
            paths.removeIf(path ->
                    committed.mayHold(path, revision(read), read.output().get(path)));
            judgement.apply(
                    Rule.WRONG_LAYERS,
                    paths.isEmpty(),
                    () -> "The layers at revision " + revision(read) + " show "
                            + read.output().text() + ", which differs from that revision in " + paths + ".",
                    read);
        }

        private void change(Operation change) {
            long number = change.number(change.input(), "change", 0);
            requested.add(number);
            TreeSet<Long> revisions = new TreeSet<>(committed.revisionsOf(number));
            String name = "Change " + number;
            if (change.failed()) {
                judgement.apply(
                        Rule.REFUSED_AND_COMMITTED,
                        revisions.isEmpty(),
                        () -> name + " was refused, but committed at revision " + revisions.first() + ".",
                        change);
                return;
            }
            if (change.ok() && revision(change) > committed.compacted()) {
                revisions.add(revision(change));
            }
            if (revisions.size() > 1) {
                judgement.report("elsewhere", name + " has several revisions: " + revisions + ".", change);
            }
            for (long revision : revisions) {
                values(change, name, revision);
                preconditions(change, name, revision);
                if (change.f().equals("rollback")) {
                    rollback(change, revision);
                }
            }
            long voters = number(change.result(), "voters");
            if (change.ok() && voters > 0) {
                judgement.apply(
                        Rule.NO_MAJORITY,
                        2 * number(change.result(), "acks") > voters,
                        () -> name + " was committed without a majority of " + voters + " voters.",
                        change);
            }
        }

        private void values(Operation change, String name, long revision) {
            change.input()
                    .get("values")
                    .members()
                    .forEach((path, value) -> judgement.apply(
                            Rule.MISSING,
                            path,
                            committed.mayHold(path, revision, value),
                            () -> name + " is missing from " + path + " at revision " + revision + ".",
                            change));
        }

        private void preconditions(Operation change, String name, long revision) {
            Json asked = change.input();
            if (asked.get("if_revision") instanceof Json.Int(long expected)) {
                for (String path : asked.get("values").members().keySet()) {
                    committed.at(path, revision - 1).ifPresent(before -> {
                        long actual = before.value().isNull() ? 0 : before.revision();
                        judgement.apply(
                                Rule.IGNORED_PRECONDITION,
                                path,
                                actual == expected,
                                () -> name + " required " + path + " to be " + describe(expected)
                                        + ", but was committed while that entry was " + describe(actual) + ".",
                                change);
                    });
                }
            }
            if (asked.get("unchanged") instanceof Json.Text(String prefix)) {
                long since = number(asked, "since");
                List<String> changed = committed.paths().stream()
                        .filter(path -> path.startsWith(prefix))
                        .filter(path -> committed
                                .at(path, revision - 1)
                                .filter(before -> before.revision() > since)
                                .isPresent())
                        .toList();
                judgement.apply(
                        Rule.IGNORED_PRECONDITION,
                        prefix,
                        changed.isEmpty(),
                        () -> name + " was committed although " + changed + " had changed since revision " + since
                                + ".",
                        change);
            }
        }

        private static String describe(long modRevision) {
            return modRevision == 0 ? "missing" : "of revision " + modRevision;
        }

        private void rollback(Operation rollback, long revision) {
            long target = number(rollback.input(), "to");
            List<String> different = committed.paths().stream()
                    .filter(path -> committed
                            .at(path, target)
                            .filter(wanted -> !committed.mayHold(path, revision, wanted.value()))
                            .isPresent())
                    .toList();
            judgement.apply(
                    Rule.MIXED_ROLLBACK,
                    different.isEmpty(),
                    () -> "The rollback to revision " + target + " was committed at revision " + revision
                            + ", but did not restore " + different + ".",
                    rollback);
        }

        void unexpectedChanges() {
            committed.changes().stream()
                    .filter(number -> !requested.contains(number))
                    .forEach(number -> judgement.report(
                            "unexpected", "Change " + number + " was committed, but nobody requested it.", reference));
        }

        /** A read shows no earlier revision than was known when it began, and a change creates a later one. */
        void order(List<Operation> operations) {
            List<Operation> known =
                    operations.stream().filter(Check::namesRevision).toList();
            RealTimeOrder.forEachAfterHighest(known, Check::revision, (operation, earlier) -> {
                if (revision(operation) < revision(earlier) + (CHANGES.contains(operation.f()) ? 1 : 0)) {
                    judgement.report(
                            "out-of-order",
                            "The " + operation.f() + " has revision " + revision(operation) + ", but revision "
                                    + revision(earlier) + " was known before it began.",
                            operation,
                            earlier);
                }
            });
        }

        /** A watch may lag, and a rollback that finds nothing to restore has no revision. */
        private static boolean namesRevision(Operation operation) {
            return operation.ok()
                    && switch (operation.f()) {
                        case "history", "watch", "cut-off" -> false;
                        case "rollback" -> revision(operation) > 0;
                        default -> true;
                    };
        }

        private static long revision(Operation operation) {
            return operation.number(operation.result(), "revision", 0);
        }

        private static long number(Json json, String name) {
            return json.get(name).asLong(0);
        }
    }
}
