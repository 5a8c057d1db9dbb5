package dev.parley.store.state;

import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.command.Outcome;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.CountedLimit;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.Limits;
import dev.parley.store.data.MapView;
import dev.parley.store.rollout.PathTrail;
import dev.parley.store.view.LimitCheck;
import dev.parley.store.view.Rollouts;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Paths as they will stand after some changes: no entry can be below another, or there would be no tree of them. */
final class ConfigPaths {
    /** From this number of changes on, one look at each folder usually saves a look at each of its paths. */
    private static final int MANY_CHANGES = 64;

    private final MapView view;
    private final long revision;
    private final NavigableMap<Key, Boolean> changed = new TreeMap<>();
    private final TreeSet<Key> putPaths = new TreeSet<>();
    private final Map<Key, Boolean> clearFolders = new HashMap<>();

    ConfigPaths(MapView view, long revision, List<ConfigChange> changes) {
        this.view = view;
        this.revision = revision;
        changes.forEach(change -> changed.put(change.path(), change.json().isPresent()));
        changes.stream().filter(change -> change.json().isPresent()).forEach(change -> putPaths.add(change.path()));
    }

    /** An entry above or below the path. */
    Optional<Key> inTheWayOf(Key path) {
        List<Key> above = above(path);
        if (changed.size() >= MANY_CHANGES
                && !above.isEmpty()
                && clearFolders.computeIfAbsent(above.getLast(), this::isClear)) {
            return putBelow(path);
        }
        return above.stream()
                .filter(this::exists)
                .findFirst()
                .or(() -> putBelow(path))
                .or(() -> unchangedBelow(path));
    }

    /** Whether only the changes below a folder can be in the way of a path in that folder. */
    private boolean isClear(Key folder) {
        return !exists(folder)
                && above(folder).stream().noneMatch(this::exists)
                && unchangedBelow(folder).isEmpty();
    }

    private static List<Key> above(Key path) {
        List<Key> above = new ArrayList<>();
        byte[] bytes = path.bytes().unsafeArray();
        for (int i = 1; i < bytes.length; i++) {
            if (bytes[i] == '/') {
                above.add(new Key(Bytes.copyOf(bytes, 0, i)));
            }
        }
        return above;
    }

    private static KeyRange rangeBelow(Key path) {
        return KeyRange.prefix(Bytes.utf8(path + "/"));
    }

    private boolean exists(Key path) {
        Boolean put = changed.get(path);
        return put != null ? put : view.liveAt(Keyspace.CONFIG, path, revision).isPresent();
    }

    private Optional<Key> putBelow(Key path) {
        KeyRange range = rangeBelow(path);
        if (range.start().size() > Key.SIZE_BYTES_MAX) {
            return Optional.empty();
        }
        return Optional.ofNullable(putPaths.ceiling(new Key(range.start()))).filter(range::contains);
    }

    private Optional<Key> unchangedBelow(Key path) {
        KeyRange range = rangeBelow(path);
        if (range.start().size() > Key.SIZE_BYTES_MAX) {
            return Optional.empty();
        }
        List<Key> found = new ArrayList<>(1);
        view.scan(Keyspace.CONFIG, range, revision, false, (key, live) -> {
            if (!changed.containsKey(key)) {
                found.add(key);
            }
            return found.isEmpty();
        });
        return found.stream().findFirst();
    }

    // -- paths that are being rolled out ------------------------------------------------------------------------------

    /** Why the changes must wait for a roll-out: it changes one of the paths, or one above or below it. */
    Optional<Outcome> rolloutInTheWay() {
        if (Rollouts.underWay(view).isEmpty()) {
            return Optional.empty();
        }
        return changed.keySet().stream()
                .flatMap(path -> Stream.concat(
                        Stream.concat(above(path).stream(), Stream.of(path)).map(KeyRange::single),
                        Stream.of(rangeBelow(path))))
                .distinct()
                .flatMap(range -> rolloutIn(view, revision, range).stream())
                .findFirst();
    }

    /** Why nothing in the range may change now. */
    static Optional<Outcome> rolloutIn(MapView view, long revision, KeyRange range) {
        List<Outcome> found = new ArrayList<>(1);
        if (!Rollouts.underWay(view).isEmpty()) {
            view.scan(Keyspace.CONFIG_TRAIL, range, revision, false, (path, live) -> {
                PathTrail.of(live)
                        .running()
                        .ifPresent(running -> found.add(
                                new Outcome.InRollout(path, running.passage().rollout())));
                return found.isEmpty();
            });
        }
        return found.stream().findFirst();
    }

    /** Why no further roll-out may begin. */
    Optional<Outcome> rolloutLimit(String author, int formatLevel) {
        Optional<Outcome> tooMany =
                new LimitCheck(view, revision).refusal(CountedLimit.ROLLOUTS, 1, author, formatLevel);
        if (tooMany.isPresent()) {
            return tooMany;
        }
        boolean full = changed.keySet().stream()
                .map(path -> Rollouts.trail(view, path, revision))
                .anyMatch(trail -> trail.takenBack().size() >= Limits.TAKEN_BACK_MAX);
        return full
                ? Optional.of(new Outcome.LimitReached("rollouts-taken-back", Limits.TAKEN_BACK_MAX))
                : Optional.empty();
    }
}
