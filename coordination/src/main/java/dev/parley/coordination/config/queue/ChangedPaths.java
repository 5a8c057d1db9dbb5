package dev.parley.coordination.config.queue;

import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.command.ConfigScope;
import dev.parley.store.config.ChangeFootprint;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The paths that a change may write. They decide whose backlog the change belongs to. */
public final class ChangedPaths {
    private final Set<String> roots;

    /** Sorted by their starts. */
    private final List<KeyRange> ranges;

    private ChangedPaths(List<ConfigScope> scopes) {
        this.roots = scopes.stream()
                .map(scope -> ChangeFootprint.rootOf(scope.text().utf8()))
                .collect(Collectors.toUnmodifiableSet());
        this.ranges = scopes.stream()
                .map(ConfigScope::range)
                .sorted(Comparator.comparing(KeyRange::start))
                .toList();
    }

    public static ChangedPaths of(ConfigScope scope) {
        return new ChangedPaths(List.of(scope));
    }

    public static ChangedPaths of(List<ConfigChange> changes, List<Key> schemaPrefixes) {
        return new ChangedPaths(Stream.concat(
                        changes.stream().map(change -> ConfigScope.path(change.path())),
                        schemaPrefixes.stream().map(prefix -> ConfigScope.prefix(prefix.bytes())))
                .toList());
    }

    /** Changes of the same services form one backlog, and changes of the same path must keep their order. */
    boolean keepsOrderWith(ChangedPaths other) {
        return roots.equals(other.roots) || overlaps(other);
    }

    private boolean overlaps(ChangedPaths other) {
        int own = 0;
        int others = 0;
        while (own < ranges.size() && others < other.ranges.size()) {
            KeyRange range = ranges.get(own);
            KeyRange otherRange = other.ranges.get(others);
            if (range.overlaps(otherRange)) {
                return true;
            }
            if (range.start().compareTo(otherRange.start()) < 0) {
                own++;
            } else {
                others++;
            }
        }
        return false;
    }
}
