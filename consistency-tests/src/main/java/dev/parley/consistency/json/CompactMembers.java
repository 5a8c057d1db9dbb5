package dev.parley.consistency.json;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The immutable members of a small object, as a list of names and an array of values. A history keeps several objects for each event, and hash maps would take most of
 * its memory.
 */
@NullMarked
final class CompactMembers extends AbstractMap<String, Json> {
    /** A lookup compares each name, which is too slow for larger objects. */
    private static final int SIZE_MAX = 16;

    private static final RecentValues<List<String>> NAMES = new RecentValues<>();

    private final List<String> names;
    private final Json[] values;

    private CompactMembers(Map<String, Json> members) {
        names = NAMES.share(List.copyOf(members.keySet()));
        values = members.values().toArray(Json[]::new);
    }

    /** Returns the same members in the same order. The caller must not change the argument afterwards. */
    static Map<String, Json> of(Map<String, Json> members) {
        return members.size() <= SIZE_MAX ? new CompactMembers(members) : Collections.unmodifiableMap(members);
    }

    @Override
    public @Nullable Json get(@Nullable Object name) {
        int index = name == null ? -1 : names.indexOf(name);
        return index < 0 ? null : values[index];
    }

    @Override
    public boolean containsKey(@Nullable Object name) {
        return get(name) != null;
    }

    @Override
    public Set<Entry<String, Json>> entrySet() {
        return new AbstractSet<>() {
            @Override
            public int size() {
                return values.length;
            }

            @Override
            public Iterator<Entry<String, Json>> iterator() {
                return IntStream.range(0, values.length)
                        .mapToObj(i -> Map.entry(names.get(i), values[i]))
                        .iterator();
            }
        };
    }
}
