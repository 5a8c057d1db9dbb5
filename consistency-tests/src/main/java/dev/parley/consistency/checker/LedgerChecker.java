package dev.parley.consistency.checker;

import dev.parley.consistency.history.History;
import dev.parley.consistency.history.Operation;
import dev.parley.consistency.history.Operations;
import dev.parley.consistency.history.RealTimeOrder;
import dev.parley.consistency.json.Json;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Decides whether ledgers are append-only. An {@code append} of an element returns its {@code entry}
 * {@code {sequence, stamp, hash, element}}, a {@code read} returns all entries, and a {@code prove} returns whether the
 * proof of one entry holds, with the roots that it was checked against.
 */
final class LedgerChecker implements Checker {

    @Override
    public Verdict check(History history, SearchLimits limits) {
        List<Finding> findings = new ArrayList<>();
        long[] entries = {0};
        Map<String, List<Operation>> ledgers = Operations.byKey(Operations.pair(history));
        ledgers.forEach((name, operations) -> {
            Ledger ledger = new Ledger(name, findings);
            operations.forEach(ledger::add);
            ledger.checkReads();
            ledger.checkOrder();
            entries[0] += ledger.entries.size();
        });
        return Verdict.of(findings, Map.of("ledgers", Json.of(ledgers.size()), "entries", Json.of(entries[0])));
    }

    /** Something that a client was shown, and the line of the history that says so. */
    private record Shown(Json value, int line) {}

    private static final class Ledger {
        private final String name;
        private final List<Finding> findings;
        private final Map<Long, Shown> entries = new HashMap<>();
        private final Map<Long, Shown> roots = new HashMap<>();
        private final Map<Json, Operation> refused = new HashMap<>();
        private final List<Operation> appends = new ArrayList<>();
        private final List<Operation> reads = new ArrayList<>();

        Ledger(String name, List<Finding> findings) {
            this.name = name;
            this.findings = findings;
        }

        void add(Operation operation) {
            switch (operation.f()) {
                case "append" -> addAppend(operation);
                case "read" -> addRead(operation);
                case "prove" -> addProof(operation);
                default -> throw operation.unknownTo("ledger");
            }
        }

        private void addAppend(Operation append) {
            if (append.failed()) {
                refused.put(append.input(), append);
            }
            if (append.ok()) {
                appends.add(append);
                addEntry(append.result().get("entry"), append.line());
            }
        }

        private void addRead(Operation read) {
            if (!read.ok() || read.output().isNull()) {
                return;
            }
            reads.add(read);
            long expected = 1;
            long stamp = 0;
            for (Json entry : read.outputItems()) {
                long sequence = number(entry, "sequence");
                if (sequence != expected) {
                    report("gap", "The read shows entry " + sequence + " in place of " + expected + ".", read.line());
                    return;
                }
                if (number(entry, "stamp") <= stamp) {
                    report(
                            "stamp",
                            "The stamp of entry " + sequence + " is not greater than that of the previous entry.",
                            read.line());
                }
                stamp = number(entry, "stamp");
                addEntry(entry, read.line());
                expected++;
            }
        }

        private void addProof(Operation prove) {
            Json proof = prove.output();
            if (!prove.ok() || proof.isNull()) {
                return;
            }
            long sequence = number(proof, "sequence");
            if (!proof.get("holds").isTrue()) {
                report("unproven", "The proof of entry " + sequence + " does not hold.", prove.line());
            }
            addRoot(number(proof, "count"), proof.get("root"), prove.line());
            addRoot(number(proof, "shown_count"), proof.get("shown_root"), prove.line());
            Shown entry = entries.get(sequence);
            if (entry != null && !entry.value().get("hash").equals(proof.get("hash"))) {
                report(
                        "changed",
                        "The proof of entry " + sequence + " is for a different hash than the ledger returned earlier.",
                        prove.line(),
                        entry.line());
            }
        }

        private void addRoot(long count, Json root, int line) {
            Shown before = roots.putIfAbsent(count, new Shown(root, line));
            if (before != null && !before.value().equals(root)) {
                report("two-roots", "The ledger had two roots for " + count + " entries.", line, before.line());
            }
        }

        private void addEntry(Json entry, int line) {
            long sequence = number(entry, "sequence");
            Shown before = entries.putIfAbsent(sequence, new Shown(entry, line));
            if (before != null && !before.value().equals(entry)) {
                report("changed", "Entry " + sequence + " has changed since it was first shown.", line, before.line());
            }
        }

        /** A read shows every append that was acknowledged before it began, and none that was refused. */
        void checkReads() {
            for (Operation read : reads) {
                List<Json> shown = read.outputItems();
                appends.stream()
                        .filter(append -> append.completed() < read.invoked() && sequence(append) > shown.size())
                        .findFirst()
                        .ifPresent(append -> report(
                                "missing",
                                "Entry " + sequence(append) + " was acknowledged, and a later read lacks it.",
                                read.line(),
                                append.line()));
                shown.stream()
                        .map(entry -> entry.get("element"))
                        .filter(refused::containsKey)
                        .findFirst()
                        .ifPresent(element -> report(
                                "applied",
                                "The read shows " + element.text() + ", whose append was refused.",
                                read.line(),
                                refused.get(element).line()));
            }
        }

        /** An append that began after another had completed has the higher sequence. */
        void checkOrder() {
            List<Finding> outOfOrder = new ArrayList<>();
            RealTimeOrder.forEachAfterHighest(appends, Ledger::sequence, (append, earlier) -> {
                if (sequence(append) <= sequence(earlier)) {
                    outOfOrder.add(new Finding(
                            "out-of-order",
                            name,
                            "The append has sequence " + sequence(append) + ", but " + sequence(earlier)
                                    + " had been acknowledged before it began.",
                            append.line(),
                            earlier.line()));
                }
            });
            outOfOrder.stream().findFirst().ifPresent(findings::add);
        }

        private static long sequence(Operation append) {
            return number(append.result().get("entry"), "sequence");
        }

        private static long number(Json json, String name) {
            return json.get(name).asLong(-1);
        }

        private void report(String kind, String sentence, int... lines) {
            findings.add(new Finding(kind, name, sentence, lines));
        }
    }
}
