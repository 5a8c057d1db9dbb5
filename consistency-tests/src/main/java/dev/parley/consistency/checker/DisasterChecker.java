package dev.parley.consistency.checker;

import static dev.parley.consistency.checker.HistoryFork.revision;

import dev.parley.consistency.history.DisasterStep;
import dev.parley.consistency.history.History;
import dev.parley.consistency.history.HistoryEvent;
import dev.parley.consistency.history.Operation;
import dev.parley.consistency.history.Operations;
import dev.parley.consistency.history.RealTimeOrder;
import dev.parley.consistency.json.Json;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * Checks sets, watches and locks across disasters. The same rules apply before and after each disaster: sets are linearizable, readers and
 * watchers hold exactly the set at the revision that they have reached, revisions and fencing tokens increase, and lease ids are unique.
 * {@link HistoryFork} alone decides which operations a disaster exempts from these rules.
 */
@NullMarked
final class DisasterChecker implements Checker {

    @Override
    public Verdict check(History history, SearchLimits limits) {
        List<Operation> operations = Operations.pair(history);
        for (Operation operation : operations) {
            if (!Set.of("add", "read", "watch", "lock").contains(operation.f())) {
                throw operation.unknownTo("disaster");
            }
            if (operation.ok() && revision(operation) < 0) {
                throw operation.malformed("a successful " + operation.f() + " needs the field revision");
            }
        }
        Set<Finding> findings = new LinkedHashSet<>();
        List<Json> lostWrites = new ArrayList<>();
        for (HistoryFork fork : HistoryFork.allIn(history)) {
            findings.addAll(violations(fork.before(operations)));
            List<Operation> lost = named(fork.lost(operations), "add");
            lostWrites.add(Json.of(lost.size()));
            fork.step(DisasterStep.EXTRACTED)
                    .flatMap(keys -> destroyed(lost, keys))
                    .ifPresent(findings::add);
            operations = fork.after(operations);
        }
        findings.addAll(violations(operations));
        return Verdict.of(List.copyOf(findings), Map.of("lost_writes", new Json.Array(lostWrites)));
    }

    private static List<Finding> violations(List<Operation> operations) {
        List<Finding> findings = new ArrayList<>();
        findReusedRevisions(operations, findings);
        findDuplicates(named(operations, "add", "lock"), "revision", findings);
        findDuplicates(named(operations, "lock"), "lease", findings);
        Operations.byKey(operations).forEach((set, ofSet) -> {
            findings.addAll(SetChecker.check(set, named(ofSet, "add", "read")));
            List<Operation> adds = named(ofSet, "add");
            named(ofSet, "read", "watch").stream().filter(Operation::ok).forEach(view -> wrongView(view, adds)
                    .ifPresent(findings::add));
        });
        // A diverged node violates a rule hundreds of times, which would crowd the other rules out of the report.
        Set<String> kinds = new HashSet<>();
        return findings.stream().filter(finding -> kinds.add(finding.kind())).toList();
    }

    private static void findReusedRevisions(List<Operation> operations, List<Finding> findings) {
        List<Operation> answered = operations.stream()
                .filter(operation -> revision(operation) >= 0)
                .toList();
        RealTimeOrder.forEachAfterHighest(answered, HistoryFork::revision, (later, earlier) -> {
            boolean isGrant = later.f().equals("lock");
            if ((isGrant || later.f().equals("add")) && revision(later) <= revision(earlier)) {
                findings.add(new Finding(
                        isGrant ? "token-again" : "revision-again",
                        later.key(),
                        "%s %d was issued after a client had seen revision %d."
                                .formatted(isGrant ? "Fencing token" : "Revision", revision(later), revision(earlier)),
                        later.line(),
                        earlier.line()));
            }
        });
    }

    private static void findDuplicates(List<Operation> writes, String field, List<Finding> findings) {
        Map<Json, Operation> seen = new HashMap<>();
        for (Operation write : writes) {
            Json value = write.result().get(field);
            Operation first = seen.putIfAbsent(value, write);
            if (first != null && !value.isNull()) {
                String sentence = "The " + field + " " + value.plainText() + " was issued twice.";
                findings.add(new Finding(field + "-twice", write.key(), sentence, write.line(), first.line()));
            }
        }
    }

    private static Optional<Finding> wrongView(Operation view, List<Operation> adds) {
        Set<Json> unexplained = new LinkedHashSet<>(view.outputItems());
        if (unexplained.size() < view.outputItems().size()) {
            return Optional.of(finding("duplicate", view, "has an element twice"));
        }
        for (Operation add : adds) {
            if (add.unknown()) {
                unexplained.remove(add.argument());
            } else if (add.ok() && revision(add) <= revision(view) && !unexplained.remove(add.argument())) {
                return Optional.of(finding(
                        view.f().equals("watch") ? "missed-change" : "wrong-snapshot",
                        view,
                        "lacks " + add.argument().text() + ", which was added at revision " + revision(add)));
            }
        }
        return unexplained.stream()
                .findFirst()
                .map(element ->
                        finding("wrong-snapshot", view, "has " + element.text() + ", which was not in the set then"));
    }

    private static Finding finding(String kind, Operation view, String problem) {
        String sentence = "At revision %d, a %s of %s %s.".formatted(revision(view), view.f(), view.key(), problem);
        return new Finding(kind, view.key(), sentence, view.line());
    }

    private static Optional<Finding> destroyed(List<Operation> lostAdds, HistoryEvent extracted) {
        Set<Json> keys = Set.copyOf(extracted.value().items());
        List<Operation> missing = lostAdds.stream()
                .filter(add ->
                        !keys.contains(Json.of(add.key() + "/" + add.argument().text())))
                .toList();
        return missing.stream()
                .findFirst()
                .map(add -> new Finding(
                        "destroyed",
                        add.key(),
                        "Of the %d acknowledged writes that only the old history had, %d can no longer be extracted."
                                .formatted(lostAdds.size(), missing.size()),
                        add.line(),
                        extracted.line()));
    }

    private static List<Operation> named(List<Operation> operations, String... names) {
        Set<String> wanted = Set.of(names);
        return operations.stream()
                .filter(operation -> wanted.contains(operation.f()))
                .toList();
    }
}
