package dev.parley.consistency.checker;

import dev.parley.consistency.json.Json;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The changes of the configuration that one node's final history shows, by path, by revision and by the number of the change. */
final class CommittedConfig {
    private final long compacted;
    private final Map<String, NavigableMap<Long, Json>> valuesByPath = new TreeMap<>();
    private final NavigableMap<Long, Map<String, Json>> valuesByRevision = new TreeMap<>();
    private final Map<Long, Set<Long>> revisionsByChange = new LinkedHashMap<>();

    /**
     * @param entries have a {@code revision} after {@code compacted}, a {@code path}, a {@code value} that is null for a deletion, and the
     *     number of their {@code change}
     * @param compacted the revision up to which some node may have dropped a part of its history
     */
    CommittedConfig(List<Json> entries, long compacted) {
        this.compacted = compacted;
        for (Json entry : entries) {
            long revision = entry.get("revision").asLong(0);
            String path = entry.get("path").asText();
            valuesByPath.computeIfAbsent(path, absent -> new TreeMap<>()).put(revision, entry.get("value"));
            valuesByRevision
                    .computeIfAbsent(revision, absent -> new TreeMap<>())
                    .put(path, entry.get("value"));
            revisionsByChange
                    .computeIfAbsent(entry.get("change").asLong(0), absent -> new TreeSet<>())
                    .add(revision);
        }
    }

    long compacted() {
        return compacted;
    }

    Set<String> paths() {
        return valuesByPath.keySet();
    }

    Set<Long> changes() {
        return revisionsByChange.keySet();
    }

    Set<Long> revisionsOf(long change) {
        return revisionsByChange.getOrDefault(change, Set.of());
    }

    /** Returns the new values that each revision in the closed range has written. */
    NavigableMap<Long, Map<String, Json>> between(long first, long last) {
        return first > last ? Collections.emptyNavigableMap() : valuesByRevision.subMap(first, true, last, true);
    }

    /** The state of a path: its value, which is null if it is missing, and the revision of its last put or deletion, or 0. */
    record Version(long revision, Json value) {}

    /** Returns the state of a path at a revision, unless compaction hides it. */
    Optional<Version> at(String path, long revision) {
        Map.Entry<Long, Json> last =
                valuesByPath.getOrDefault(path, Collections.emptyNavigableMap()).floorEntry(revision);
        if (last != null) {
            return Optional.of(new Version(last.getKey(), last.getValue()));
        }
        return compacted > 0 ? Optional.empty() : Optional.of(new Version(0, Json.NULL));
    }

    /** Whether compaction has left enough of the history to judge a value. */
    boolean isKnown(String path, long revision) {
        return revision > compacted && at(path, revision).isPresent();
    }

    boolean mayHold(String path, long revision, Json value) {
        return revision <= compacted
                || at(path, revision)
                        .map(version -> version.value().equals(value))
                        .orElse(true);
    }
}
