package dev.parley.consistency.checker;

import dev.parley.consistency.checker.SetChecker.SetView;
import dev.parley.consistency.history.History;
import dev.parley.consistency.history.Operation;
import dev.parley.consistency.history.Operations;
import dev.parley.consistency.json.Json;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Decides whether two reads saw two independent writes in opposite orders. Each key is written once, and {@code read}
 * returns several keys at one moment, as a list of {@code ["r", key, value]}.
 */
final class LongForkChecker implements Checker {

    @Override
    public Verdict check(History history, SearchLimits limits) {
        Map<Set<Json>, List<SetView>> groups = new LinkedHashMap<>();
        Map<Json, Json> written = new HashMap<>();
        List<Finding> rewritten = new ArrayList<>();
        for (Operation read : Operations.pair(history)) {
            if (!read.f().equals("read") || !read.ok()) {
                continue;
            }
            Set<Json> keys = new LinkedHashSet<>();
            Set<Json> found = new LinkedHashSet<>();
            for (Json step : read.output().items()) {
                if (step.items().size() != 3) {
                    throw read.malformed("the value of a read must be a list of [\"r\", key, value], not "
                            + read.output().text());
                }
                Json key = step.items().get(1);
                Json value = step.items().get(2);
                keys.add(key);
                if (!value.isNull()) {
                    found.add(key);
                    if (!written.computeIfAbsent(key, first -> value).equals(value)) {
                        rewritten.add(new Finding(
                                "not-unique",
                                key.text(),
                                "Key " + key.text()
                                        + " was written twice, and this check needs keys that are written once.",
                                read.line()));
                    }
                }
            }
            groups.computeIfAbsent(keys, k -> new ArrayList<>()).add(new SetView(read, found));
        }
        List<Finding> forks = groups.values().stream()
                .flatMap(views -> SetView.conflict(views).stream())
                .map(LongForkChecker::finding)
                .toList();
        return forks.isEmpty() && !rewritten.isEmpty()
                ? Verdict.unknown(rewritten.getFirst())
                : Verdict.of(forks, Map.of());
    }

    private static Finding finding(SetView.Conflict conflict) {
        int smaller = conflict.smaller().read().line();
        int larger = conflict.larger().read().line();
        String key = conflict.missing().text();
        return new Finding(
                "long-fork",
                key,
                "The read at line " + larger + " does not show the write of " + key + ", which the read at line "
                        + smaller + " shows, and shows others that the latter does not.",
                larger,
                smaller);
    }
}
