package dev.parley.coordination.config.layer;

import dev.parley.store.config.Spellings;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Converts between the keys of a file, the path of an entry and the name that a program sees. The keys {@code db} and {@code pool} make the
 * path {@code db/pool} and the name {@code db.pool}. In a path, {@code ~1} stands for a slash inside a key and {@code ~0} for a tilde, as
 * in a JSON pointer.
 */
public final class PropertyNames {
    private PropertyNames() {}

    /** A key as one segment of a path. */
    public static String escape(String key) {
        return key.replace("~", "~0").replace("/", "~1");
    }

    /** The keys of a path that is relative to its layer. */
    public static List<String> keys(String path) {
        List<String> keys = new ArrayList<>(4);
        for (int start = 0, end; start <= path.length(); start = end + 1) {
            end = path.indexOf('/', start);
            end = end < 0 ? path.length() : end;
            String segment = path.substring(start, end);
            keys.add(
                    segment.indexOf('~') < 0
                            ? segment
                            : segment.replace("~1", "/").replace("~0", "~"));
        }
        return keys;
    }

    /** The name of a path that is relative to its layer. */
    public static String of(String path) {
        if (path.indexOf('~') < 0 && path.indexOf('[') < 0) {
            return path.replace('/', '.');
        }
        return keys(path).stream().reduce(PropertyNames::join).orElseThrow();
    }

    /** The name of a member. A key in brackets joins its parent without a dot, which is how Spring writes map keys and indexes. */
    public static String join(String parent, String key) {
        return key.startsWith("[") ? parent + key : parent + "." + key;
    }

    /** The name of the outermost list that a name indexes, such as {@code hosts} for {@code hosts[0].port}; otherwise the name itself. */
    public static String withoutIndex(String name) {
        for (int open = name.indexOf('['); open >= 0; open = name.indexOf('[', open + 1)) {
            int end = open + 1;
            while (end < name.length() && name.charAt(end) >= '0' && name.charAt(end) <= '9') {
                end++;
            }
            if (end > open + 1 && name.startsWith("]", end)) {
                return name.substring(0, open);
            }
        }
        return name;
    }

    /**
     * Whether the numbers in names such as {@code pages[404]} are the keys of a map. Spring writes map keys and list indexes alike, but only
     * numbers that run from 0 without a gap can be a list.
     *
     * @param names that all have an index, and are equal {@linkplain #withoutIndex without it}
     */
    public static boolean areMapKeys(Collection<String> names) {
        Set<String> numbers = new HashSet<>();
        for (String name : names) {
            int open = withoutIndex(name).length();
            numbers.add(name.substring(open + 1, name.indexOf(']', open)));
        }
        return !IntStream.range(0, numbers.size()).mapToObj(Integer::toString).allMatch(numbers::contains);
    }

    /** A large number, such as a status code or a port, is taken for the key of a map if the other numbers are unknown. */
    public static boolean hasLargeIndex(String name) {
        int open = withoutIndex(name).length();
        return open < name.length()
                && name.substring(open + 1, name.indexOf(']', open)).length() > 2;
    }

    /** The name by which Spring compares properties. */
    public static String relaxed(String name) {
        return Spellings.relaxed(name);
    }
}
