package dev.parley.consistency.checker;

import dev.parley.consistency.history.Operation;
import dev.parley.consistency.history.Operations;
import dev.parley.consistency.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Compares the watches of the configuration with what was committed.
 *
 * <p>A {@code watch} returns the first revision that it asked for ({@code from}), the last one that a message or a bookmark confirmed
 * ({@code through}), and the {@code changes} as {@code [revision, {path: value}]}, where null is a deletion. If the client kept the watch
 * open until the {@link Rule#DEADLINE} at a node that had applied a revision, that revision is {@code due}. A {@code cut-off} returns the
 * wait for a node without a quorum to end a watch.
 */
final class ConfigWatchRules {
    private ConfigWatchRules() {}

    static Verdict check(List<Operation> operations, CommittedConfig committed) {
        var judgement = new Judgement(Rule.WRONG_EVENTS, Rule.SILENT_WATCH, Rule.STRANDED_WATCH);
        for (Operation watch : Operations.successful(operations, "watch")) {
            checkEvents(watch, committed, judgement);
            long through = watch.outputNumber("through");
            if (watch.output().get("due") instanceof Json.Int(long due)) {
                judgement.apply(
                        Rule.SILENT_WATCH,
                        through >= due,
                        () -> "The watch stayed at revision " + through + ", although its node had applied revision "
                                + due + ".",
                        watch);
            }
        }
        for (Operation cutOff : Operations.successful(operations, "cut-off")) {
            judgement.applyDeadline(
                    Rule.STRANDED_WATCH,
                    cutOff.output(),
                    "The node " + cutOff.input().plainText() + " refused linearizable reads, but kept a watch open",
                    cutOff);
        }
        return judgement.verdict(Map.of());
    }

    private static void checkEvents(Operation watch, CommittedConfig committed, Judgement judgement) {
        Json seen = watch.output();
        List<Json> delivered = seen.get("changes").items().stream()
                .filter(change -> change.items().size() == 2)
                .filter(change -> change.items().getFirst().asLong(0) > committed.compacted())
                .toList();
        List<Json> expected = new ArrayList<>();
        committed
                .between(watch.outputNumber("from"), watch.outputNumber("through"))
                .forEach((revision, values) -> expected.add(Json.array(Json.of(revision), new Json.Obj(values))));
        if (!delivered.isEmpty() || !expected.isEmpty()) {
            judgement.apply(
                    Rule.WRONG_EVENTS, delivered.equals(expected), () -> firstDifference(delivered, expected), watch);
        }
    }

    private static String firstDifference(List<Json> delivered, List<Json> expected) {
        int index = 0;
        while (index < Math.min(delivered.size(), expected.size())
                && delivered.get(index).equals(expected.get(index))) {
            index++;
        }
        return "The watch delivered " + describe(delivered, index) + " where the history has "
                + describe(expected, index) + ".";
    }

    private static String describe(List<Json> changes, int index) {
        if (index == changes.size()) {
            return "no further change";
        }
        List<Json> change = changes.get(index).items();
        return change.getLast().text() + " at revision " + change.getFirst().text();
    }
}
