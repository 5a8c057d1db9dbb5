package dev.parley.consistency.checker;

import dev.parley.consistency.history.History;
import dev.parley.consistency.history.Operation;
import dev.parley.consistency.history.Operations;
import dev.parley.consistency.json.Json;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Decides whether clients saw exactly the values that the stages of roll-outs gave them. The first stage is for zone a, the second for zone b.
 * The {@code history} that nodes returned at the end tells what was rolled out, taken back and set, and so what each zone must see at each
 * revision. A {@code read} of a zone returns a value, its {@code revision} and the {@code tag}, at which the value changed; a {@code watch} has
 * the changes {@code from} a revision up to the {@code next}; a {@code reject} of the value with a {@code tag} ends its roll-out,
 * unless the client was still {@code unlisted} among its readers.
 */
final class RolloutChecker implements Checker {
    private static final Set<String> CHANGES = Set.of("set", "rollout");
    private static final List<String> ZONES = List.of("a", "b");

    /** What a zone sees of a path. */
    private record Place(String zone, String path) {}

    @Override
    public Verdict check(History history, SearchLimits limits) {
        List<Operation> operations = Operations.pair(history);
        List<Operation> histories = operations.stream()
                .filter(operation -> operation.f().equals("history") && operation.ok())
                .toList();
        if (histories.isEmpty()) {
            return Verdict.unknown(new Finding("no-evidence", "", "No node returned its history at the end."));
        }
        Seen seen = new Seen(histories);
        operations.forEach(seen::check);
        return Verdict.of(
                        seen.findings,
                        Map.of("given", Json.of(seen.given.size()), "taken-back", Json.of(seen.takenBack)))
                .and(new CanaryChecker().check(history, limits))
                .and(new FleetChecker().check(history, limits));
    }

    private static long number(Json object, String name) {
        return object.get(name).asLong(0);
    }

    /** What each zone must see, and what contradicts it. */
    private static final class Seen {
        /** Up to this revision some node may have dropped a part of its history, so nothing is judged there. */
        private final long compacted;

        /** Up to this revision each node had shown all of its history. */
        private final long shared;

        private final Map<Place, NavigableMap<Long, Json>> values = new HashMap<>();
        /** When each value that a stage gave was settled: taken back, or given to everybody. By path and revision of the stage. */
        private final Map<String, Map<Long, Long>> given = new HashMap<>();

        /**
         * After a compaction, the revision of the first put or delete of each path. What the zones saw before it is unknown, because the
         * stable value and earlier stages may be missing from the history.
         */
        private final Map<String, Long> firstKnown = new HashMap<>();

        private final List<Finding> findings = new ArrayList<>();
        private int takenBack;

        Seen(List<Operation> histories) {
            compacted = histories.stream()
                    .mapToLong(history -> number(history.result(), "from"))
                    .max()
                    .orElseThrow();
            shared = histories.stream()
                    .mapToLong(history -> history.result().get("until").asLong(Long.MAX_VALUE))
                    .min()
                    .orElseThrow();
            Map<String, List<Json>> byPath = new TreeMap<>();
            for (Json entry : entries(histories.getFirst())) {
                byPath.computeIfAbsent(entry.get("path").asText(), path -> new ArrayList<>())
                        .add(entry);
            }
            byPath.forEach(this::follow);
            for (Operation other : histories) {
                if (!shared(other).equals(shared(histories.getFirst()))) {
                    report("diverged", "Two nodes do not show the same history.", other);
                }
            }
        }

        /** A stage may end between the reads of two nodes. */
        private List<Json> shared(Operation history) {
            return entries(history).stream()
                    .filter(entry -> number(entry, "revision") <= shared)
                    .toList();
        }

        private List<Json> entries(Operation history) {
            return history.output().items().stream()
                    .filter(entry -> number(entry, "revision") > compacted)
                    .toList();
        }

        private void follow(String path, List<Json> entries) {
            Json stable = Json.NULL;
            Json next = Json.NULL;
            List<Long> stages = new ArrayList<>();
            for (Json entry : entries) {
                long revision = number(entry, "revision");
                if (compacted > 0 && !firstKnown.containsKey(path)) {
                    if (entry.get("type").asText().equals("rollout")) {
                        continue;
                    }
                    firstKnown.put(path, revision);
                }
                boolean runs = entry.get("type").asText().equals("rollout")
                        && entry.get("state").asText().equals("running");
                if (runs) {
                    next = entry.get("value");
                    stages.add(revision);
                } else {
                    Map<Long, Long> settled = given.computeIfAbsent(path, absent -> new HashMap<>());
                    stages.forEach(stage -> settled.put(stage, revision));
                    stages.clear();
                    if (entry.get("type").asText().equals("rollout")) {
                        takenBack++;
                    } else {
                        stable = entry.get("value");
                    }
                }
                for (int zone = 0; zone < ZONES.size(); zone++) {
                    sees(new Place(ZONES.get(zone), path), revision, stages.size() > zone ? next : stable);
                }
            }
        }

        /** Whether the history tells what the zones saw of the path just before this revision. */
        private boolean isKnownBefore(String path, long revision) {
            return compacted == 0 || revision > firstKnown.getOrDefault(path, Long.MAX_VALUE);
        }

        private void sees(Place place, long revision, Json value) {
            NavigableMap<Long, Json> changes = values.computeIfAbsent(place, absent -> new TreeMap<>());
            if (changes.isEmpty()
                    ? !value.isNull()
                    : !changes.lastEntry().getValue().equals(value)) {
                changes.put(revision, value);
            }
        }

        void check(Operation operation) {
            switch (operation.f()) {
                case "read" -> read(operation);
                case "watch" -> watch(operation);
                case "reject" -> reject(operation);
                case "history", "trial", "fleets" -> {}
                default -> {
                    if (!CHANGES.contains(operation.f())) {
                        throw operation.unknownTo("rollout");
                    }
                }
            }
        }

        private void read(Operation read) {
            long revision = number(read.result(), "revision");
            if (!read.ok() || revision <= compacted) {
                return;
            }
            Place place = new Place(read.input().asText(), read.key());
            Map.Entry<Long, Json> expected =
                    values.getOrDefault(place, new TreeMap<>()).floorEntry(revision);
            if (expected == null && compacted > 0) {
                return; // it may be from before
            }
            Json value = expected == null ? Json.NULL : expected.getValue();
            if (!value.equals(read.output())) {
                report(
                        "not-its-stage",
                        "At revision " + revision + ", zone " + place.zone() + " had the value " + value.text() + " at "
                                + place.path() + ", not " + read.output().text() + ".",
                        read);
            } else if (!value.isNull()
                    && isKnownBefore(place.path(), expected.getKey())
                    && expected.getKey() != number(read.result(), "tag")) {
                report(
                        "wrong-tag",
                        "The value last changed at revision " + expected.getKey()
                                + ", but the read is tagged with another revision.",
                        read);
            }
        }

        private void watch(Operation watch) {
            long from = number(watch.result(), "from");
            if (!watch.ok() || from <= compacted && compacted > 0) {
                return;
            }
            long next = number(watch.output(), "next");
            Set<String> expected = new TreeSet<>();
            values.forEach((place, changes) -> {
                if (place.zone().equals(watch.input().asText())) {
                    changes.subMap(from, Math.max(from, next))
                            .forEach((revision, value) -> addIfKnown(expected, revision, place.path(), value));
                }
            });
            Set<String> events = new TreeSet<>();
            for (Json event : watch.output().get("events").items()) {
                addIfKnown(
                        events,
                        number(watch.output(), "revision"),
                        event.get("path").asText(),
                        event.get("value"));
            }
            if (!events.equals(expected)) {
                report(
                        "wrong-events",
                        "From revision " + from + " to " + next + " the changes were " + expected + ", not " + events
                                + ".",
                        watch);
            }
        }

        private void addIfKnown(Set<String> changes, long revision, String path, Json value) {
            if (isKnownBefore(path, revision)) {
                changes.add(revision + " " + path + " " + value.text());
            }
        }

        /** The entry that counts the report takes the value back in the revision behind the report's. */
        private void reject(Operation reject) {
            long stage = number(reject.result(), "tag");
            long settled = given.getOrDefault(reject.key(), Map.of()).getOrDefault(stage, 0L);
            long reported = number(reject.result(), "revision");
            if (reject.ok()
                    && !reject.result().get("unlisted").isTrue()
                    && stage > compacted
                    && settled > reported + 1) {
                report(
                        "not-taken-back",
                        "The roll-out was rejected at revision " + reported + ", but remained in effect until revision "
                                + settled + ".",
                        reject);
            }
        }

        private void report(String kind, String sentence, Operation operation) {
            findings.add(new Finding(kind, operation.key(), sentence, operation.line()));
        }
    }
}
