package dev.parley.store.view;

import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.command.ConfigScope;
import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bytes;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * A small summary of a roll-out's changes, which spares most commands from reading its paths.
 *
 * @param count the number of paths
 * @param weight roughly the work of writing the changes once: one for each path, and one for each KiB
 * @param prefixes every path begins with one of these, and each of these begins a path
 */
public record RolloutOutline(int count, int weight, List<Bytes> prefixes) {
    private static final int SEGMENTS_MAX = 3;
    private static final int PREFIXES_BYTES_MAX = 2 << 10;
    private static final int BYTES_PER_WEIGHT = 1 << 10;

    public RolloutOutline {
        prefixes = List.copyOf(prefixes);
    }

    /** @param comment is stored with every path */
    public static RolloutOutline of(List<ConfigChange> changes, String comment) {
        long bytes = (long) changes.size() * Bytes.utf8(comment).size();
        for (ConfigChange change : changes) {
            bytes += change.path().bytes().size()
                    + change.json().map(Bytes::size).orElse(0);
        }
        return new RolloutOutline(changes.size(), weightOf(changes.size(), bytes), prefixesOf(changes));
    }

    public static int weightOf(int paths, long bytes) {
        return paths + Math.toIntExact(bytes / BYTES_PER_WEIGHT);
    }

    /** Takes as many segments of each path as fit. */
    private static List<Bytes> prefixesOf(List<ConfigChange> changes) {
        for (int segments = SEGMENTS_MAX; segments > 0; segments--) {
            SortedSet<Bytes> prefixes = new TreeSet<>();
            for (ConfigChange change : changes) {
                prefixes.add(firstSegments(change.path().bytes(), segments));
            }
            if (prefixes.stream()
                            .mapToInt(prefix -> Short.BYTES + prefix.size())
                            .sum()
                    <= PREFIXES_BYTES_MAX) {
                return List.copyOf(prefixes);
            }
        }
        return List.of(Bytes.EMPTY);
    }

    private static Bytes firstSegments(Bytes path, int segments) {
        int end = 0;
        for (int slashes = 0; end < path.size() && slashes < segments; end++) {
            slashes += path.at(end) == '/' ? 1 : 0;
        }
        return Bytes.copyOf(path.unsafeArray(), 0, end);
    }

    /** Whether one of the paths belongs to the scope; empty if only the paths themselves can tell. */
    public Optional<Boolean> touches(ConfigScope scope) {
        if (scope.isPrefix() && prefixes.stream().anyMatch(prefix -> prefix.startsWith(scope.text()))) {
            return Optional.of(true);
        }
        return prefixes.stream().anyMatch(scope.text()::startsWith) ? Optional.empty() : Optional.of(false);
    }

    public void writeTo(BinaryWriter out) {
        out.i32(count).i32(weight).i32(prefixes.size());
        prefixes.forEach(prefix -> out.shortBytes(prefix.unsafeArray()));
    }

    public static RolloutOutline read(BinaryReader in) {
        return new RolloutOutline(in.i32(), in.i32(), in.list(PREFIXES_BYTES_MAX, in::shortBytes));
    }
}
