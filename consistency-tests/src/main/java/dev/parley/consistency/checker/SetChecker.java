package dev.parley.consistency.checker;

import dev.parley.consistency.checker.linearizability.SetModel;
import dev.parley.consistency.history.History;
import dev.parley.consistency.history.Operation;
import dev.parley.consistency.history.Operations;
import dev.parley.consistency.json.Json;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Decides whether a set is linearizable. A set to which elements are only added needs no search: sorted by size, each
 * read must contain the one before, and real time must allow that order. A set from which elements are removed is
 * searched.
 */
final class SetChecker implements Checker {

    @Override
    public Verdict check(History history, SearchLimits limits) {
        List<Operation> searched = new ArrayList<>();
        List<Finding> findings = new ArrayList<>();
        Operations.byKey(Operations.pair(history)).forEach((key, operations) -> {
            if (operations.stream().allMatch(operation -> Set.of("add", "read").contains(operation.f()))) {
                findings.addAll(check(key, operations));
            } else {
                searched.addAll(operations);
            }
        });
        Verdict verdict = Verdict.of(findings, Map.of());
        return searched.isEmpty()
                ? verdict
                : verdict.and(new LinearizabilityChecker(new SetModel()).check(searched, limits));
    }

    /**
     * A change of the set, or a read. When an element was added several times only the first add changes the set, which
     * must happen after one of them has begun and before one of them has completed.
     *
     * @param begins the operation that begins first
     * @param completes the operation that completes first, usually the same
     */
    private record Step(Operation begins, Operation completes) {
        Step(Operation operation) {
            this(operation, operation);
        }

        Step merge(Step again) {
            return new Step(
                    again.begins.invoked() < begins.invoked() ? again.begins : begins,
                    again.completes.completed() < completes.completed() ? again.completes : completes);
        }

        boolean isAdd() {
            return begins.f().equals("add");
        }
    }

    /** Checks the adds and reads of one set. */
    static List<Finding> check(String key, List<Operation> operations) {
        Map<Json, Step> adds = new LinkedHashMap<>();
        List<SetView> views = new ArrayList<>();
        List<Finding> findings = new ArrayList<>();
        for (Operation operation : operations) {
            if (operation.f().equals("add")) {
                if (!operation.failed()) {
                    adds.merge(operation.argument(), new Step(operation), Step::merge);
                }
            } else if (operation.ok() && !operation.output().isNull()) {
                Set<Json> elements = new HashSet<>(operation.outputItems());
                if (elements.size() < operation.outputItems().size()) {
                    findings.add(new Finding(
                            "duplicate", key, read(key, operation) + " shows an element twice.", operation.line()));
                }
                views.add(new SetView(operation, elements));
            }
        }
        views.forEach(view -> findPhantoms(key, view, adds, findings));
        if (findings.isEmpty()) {
            SetView.conflict(views).ifPresent(conflict -> findings.add(finding(key, conflict)));
        }
        if (findings.isEmpty()) {
            views.sort(SetView.bySize());
            findStale(key, inOrder(views, adds), findings);
        }
        findings.sort(Comparator.comparingInt(finding -> finding.lines().getFirst()));
        return findings;
    }

    private static void findPhantoms(String key, SetView view, Map<Json, Step> adds, List<Finding> findings) {
        for (Json element : view.elements()) {
            Optional<Operation> add = Optional.ofNullable(adds.get(element)).map(Step::begins);
            if (add.isEmpty() || add.get().invoked() > view.read().completed()) {
                findings.add(new Finding(
                        "phantom",
                        key,
                        read(key, view.read()) + " shows " + element.text()
                                + add.map(later -> ", whose add began only at line " + later.invokedLine() + ".")
                                        .orElse(", which was never added successfully."),
                        view.read().line()));
            }
        }
    }

    private static Finding finding(String key, SetView.Conflict conflict) {
        Operation smaller = conflict.smaller().read();
        Operation larger = conflict.larger().read();
        return new Finding(
                "not-a-chain",
                key,
                read(key, larger) + " lacks " + conflict.missing().text() + ", which the read at line " + smaller.line()
                        + " shows, and shows elements that the latter lacks.",
                larger.line(),
                smaller.line());
    }

    /**
     * Groups of steps in the only order that the reads allow. Within a group, adds come before the read that shows
     * them; the last group was never read.
     */
    private static List<List<Step>> inOrder(List<SetView> views, Map<Json, Step> adds) {
        List<List<Step>> groups = new ArrayList<>();
        Map<Json, Step> unread = new LinkedHashMap<>(adds);
        int size = -1;
        for (SetView view : views) {
            if (view.elements().size() > size) {
                groups.add(new ArrayList<>());
                size = view.elements().size();
            }
            for (Json element : view.elements()) {
                Optional.ofNullable(unread.remove(element)).ifPresent(groups.getLast()::add);
            }
            groups.getLast().add(new Step(view.read()));
        }
        groups.add(unread.values().stream().filter(add -> add.completes().ok()).toList());
        return groups;
    }

    /** No step may have completed before a step of an earlier group began. */
    private static void findStale(String key, List<List<Step>> groups, List<Finding> findings) {
        Optional<Step> lastBegun = Optional.empty();
        for (List<Step> group : groups) {
            for (Step later : group) {
                lastBegun
                        .filter(earlier ->
                                later.completes().completed() < earlier.begins().invoked())
                        .ifPresent(earlier -> findings.add(stale(key, earlier, later)));
            }
            lastBegun = Stream.concat(lastBegun.stream(), group.stream())
                    .max(Comparator.comparingInt(step -> step.begins().invoked()));
        }
    }

    private static Finding stale(String key, Step earlier, Step later) {
        String completed = later.isAdd()
                ? "the add of " + later.completes().argument().text()
                : "a read with more elements (line " + later.completes().line() + ")";
        String sentence = earlier.isAdd()
                ? "The add of " + earlier.begins().argument().text() + " began at line "
                        + earlier.begins().invokedLine() + ", after " + completed
                        + " had completed, but reads show it as the earlier one."
                : read(key, earlier.begins()) + " is stale: it began after " + completed + " had completed.";
        return new Finding(
                later.isAdd() && !earlier.isAdd() ? "missing" : "stale",
                key,
                sentence,
                earlier.begins().line(),
                later.completes().line());
    }

    private static String read(String key, Operation read) {
        return "The read " + (key.isEmpty() ? "" : "of set " + key + " ") + "at line " + read.line();
    }

    /** The elements that one read found in a set to which elements are only added. */
    record SetView(Operation read, Set<Json> elements) {

        /** Two reads, of which each found an element that the other lacks; {@code missing} is what the larger one lacks. */
        record Conflict(SetView smaller, SetView larger, Json missing) {}

        /** Sorted by size, each view must contain the one before; the first that does not. */
        static Optional<Conflict> conflict(List<SetView> views) {
            List<SetView> bySize = new ArrayList<>(views);
            bySize.sort(bySize());
            for (int i = 1; i < bySize.size(); i++) {
                SetView smaller = bySize.get(i - 1);
                SetView larger = bySize.get(i);
                for (Json element : smaller.elements()) {
                    if (!larger.elements().contains(element)) {
                        return Optional.of(new Conflict(smaller, larger, element));
                    }
                }
            }
            return Optional.empty();
        }

        /** The order in which the reads must have happened. */
        static Comparator<SetView> bySize() {
            return Comparator.comparingInt((SetView view) -> view.elements().size())
                    .thenComparingInt(view -> view.read().completed());
        }
    }
}
