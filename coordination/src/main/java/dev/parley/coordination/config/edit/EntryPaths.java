package dev.parley.coordination.config.edit;

import dev.parley.coordination.config.layer.PropertyNames;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;

/** Relations between paths that are relative to one layer. */
public final class EntryPaths {
    private EntryPaths() {}

    /** The shortest of the paths that lies above the given one. */
    public static Optional<String> above(String path, Set<String> paths) {
        for (int slash = path.indexOf('/'); slash >= 0; slash = path.indexOf('/', slash + 1)) {
            if (paths.contains(path.substring(0, slash))) {
                return Optional.of(path.substring(0, slash));
            }
        }
        return Optional.empty();
    }

    static <V> NavigableMap<String, V> below(String path, NavigableMap<String, V> values) {
        return values.subMap(path + '/', true, path + (char) ('/' + 1), false);
    }

    /** A path above or below the given one. A node never stores both. */
    public static Optional<String> conflict(String path, NavigableMap<String, ?> values) {
        return above(path, values.keySet())
                .or(() -> Optional.ofNullable(below(path, values).ceilingKey(path + '/')));
    }

    /**
     * The name of the setting that a path belongs to. {@code db/pool} and {@code db.pool} are one setting, and so are {@code hosts} and all
     * of {@code hosts[n]}. A setting is always replaced as a whole.
     */
    public static String setting(String path) {
        return PropertyNames.withoutIndex(PropertyNames.of(path));
    }

    public static boolean isListElement(String path) {
        return !setting(path).equals(PropertyNames.of(path));
    }
}
