package dev.parley.consistency.checker;

import dev.parley.consistency.checker.watch.WatchReport.Change;
import dev.parley.consistency.history.Operation;
import dev.parley.consistency.json.Json;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Checks that each read equals the state at the revision that it names. A client that lists keys and then watches from the next revision
 * depends on this: it never learns of a change that the list should have included.
 *
 * <p>A {@code get} or {@code get-all} takes a list of keys, and a {@code list} reads all watched keys. Each returns the keys that exist,
 * as {@code {key: {value, mod_revision}}}, and its {@code revision}. The expected state is rebuilt from the events that watches received,
 * so a read is judged only if watches covered its revision.
 */
final class SnapshotReads {
    private static final Set<String> READS = Set.of("get", "get-all", "list");

    /** The revisions, both inclusive, of which one watch received every event. */
    record Span(long first, long last) {}

    private final Map<String, NavigableMap<Long, Change>> changesByKey = new HashMap<>();

    /** The spans by their first revision, merged where they overlap or touch. */
    private final NavigableMap<Long, Span> covered = new TreeMap<>();

    SnapshotReads(Collection<List<Change>> events, List<Span> spans) {
        events.stream().flatMap(List::stream).forEach(change -> changesByKey
                .computeIfAbsent(change.key(), key -> new TreeMap<>())
                .put(change.revision(), change));
        spans.stream().sorted(Comparator.comparingLong(Span::first)).forEach(span -> {
            Span merged = spanWith(span.first() - 1)
                    .or(() -> spanWith(span.first()))
                    .map(earlier -> new Span(earlier.first(), Math.max(earlier.last(), span.last())))
                    .orElse(span);
            covered.put(merged.first(), merged);
        });
    }

    private Optional<Span> spanWith(long revision) {
        return Optional.ofNullable(covered.floorEntry(revision))
                .map(Map.Entry::getValue)
                .filter(span -> revision <= span.last());
    }

    Verdict check(List<Operation> operations) {
        List<Finding> findings = new ArrayList<>();
        Map<String, Long> judged = new TreeMap<>();
        for (Operation read : operations) {
            if (read.ok() && READS.contains(read.f())) {
                long revision = read.result().get("revision").asLong(-1);
                Optional<Span> span = spanWith(revision);
                judged.merge(read.f(), span.isPresent() ? 1L : 0L, Long::sum);
                span.flatMap(known -> firstDifference(read, revision, known)).ifPresent(findings::add);
            }
        }
        long total = judged.values().stream().mapToLong(Long::longValue).sum();
        Verdict verdict = Verdict.of(findings, Map.of("judged_reads", Json.of(total)));
        for (String kind : judged.keySet()) {
            if (judged.get(kind) == 0) {
                String reason = "No " + kind + " names a revision that a watch covered.";
                verdict = verdict.and(Verdict.unknown(new Finding("no-evidence", "", reason)));
            }
        }
        return verdict;
    }

    private Optional<Finding> firstDifference(Operation read, long revision, Span span) {
        for (String key : keysOf(read)) {
            Json shown = read.output().get(key);
            Optional<Change> latest = Optional.ofNullable(changesByKey
                            .getOrDefault(key, Collections.emptyNavigableMap())
                            .floorEntry(revision))
                    .map(Map.Entry::getValue)
                    .filter(change -> change.revision() >= span.first());
            // Without a change in the span, the key is as it was before the span, which no watch has reported.
            boolean matches = latest.map(change -> shows(shown, change))
                    .orElse(shown.isNull() || shown.get("mod_revision").asLong(0) < span.first());
            if (!matches) {
                String sentence = "A " + read.f() + " at revision " + revision + " shows " + key + " as "
                        + (shown.isNull() ? "missing" : shown.text()) + ", but the key was "
                        + latest.map(SnapshotReads::describe)
                                .orElse("not written in revisions " + span.first() + " to " + revision)
                        + ".";
                return Optional.of(new Finding("wrong-snapshot", key, sentence, read.line()));
            }
        }
        return Optional.empty();
    }

    private Set<String> keysOf(Operation read) {
        Set<String> keys = new TreeSet<>(read.output().members().keySet());
        if (read.f().equals("list")) {
            keys.addAll(changesByKey.keySet());
        } else {
            read.input().items().forEach(key -> keys.add(key.asText()));
        }
        return keys;
    }

    private static boolean shows(Json item, Change change) {
        return change.delete()
                ? item.isNull()
                : item.get("value").equals(change.value())
                        && item.get("mod_revision").asLong(0) == change.revision();
    }

    private static String describe(Change change) {
        return (change.delete() ? "deleted" : "set to " + change.value().text()) + " at revision " + change.revision();
    }
}
