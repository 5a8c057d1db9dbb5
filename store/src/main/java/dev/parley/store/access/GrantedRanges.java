package dev.parley.store.access;

import dev.parley.store.data.Bytes;
import dev.parley.store.data.KeyRange;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** The ranges of those permissions of a user that differ in nothing else. A lookup takes O(log n) comparisons. Immutable. */
final class GrantedRanges {
    /** Maps the start of each range to the range that reaches furthest among all that start there or earlier. */
    private final NavigableMap<Bytes, KeyRange> furthestByStart;

    /** @param order the order of keys */
    GrantedRanges(List<KeyRange> ranges, Comparator<Bytes> order) {
        furthestByStart = new TreeMap<>(order);
        ranges.forEach(range -> furthestByStart.merge(range.start(), range, GrantedRanges::further));
        KeyRange furthest = null;
        for (Map.Entry<Bytes, KeyRange> entry : furthestByStart.entrySet()) {
            furthest = furthest == null ? entry.getValue() : further(furthest, entry.getValue());
            entry.setValue(furthest);
        }
    }

    /** The range that reaches furthest among those that start at or before the position. It may end before the position. */
    Optional<KeyRange> furthestFrom(Bytes position) {
        return Optional.ofNullable(furthestByStart.floorEntry(position)).map(Map.Entry::getValue);
    }

    Optional<Bytes> firstStartAfter(Bytes position) {
        return Optional.ofNullable(furthestByStart.higherKey(position));
    }

    boolean anyContains(KeyRange wanted) {
        return furthestFrom(wanted.start())
                .filter(range -> range.contains(wanted))
                .isPresent();
    }

    /** @param first must not start after {@code second} */
    private static KeyRange further(KeyRange first, KeyRange second) {
        return first.contains(second) ? first : second;
    }
}
