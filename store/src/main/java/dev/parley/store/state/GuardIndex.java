package dev.parley.store.state;

import dev.parley.store.data.Bytes;
import dev.parley.store.data.KeyRange;
import dev.parley.store.state.Guards.Guard;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/** All guards by their prefixes, so that a write is compared only with the guards that it touches. Immutable. */
final class GuardIndex {
    private final List<Guard> guards;
    private final NavigableMap<Bytes, List<Integer>> positionsByPrefix = new TreeMap<>();
    private final int[] prefixSizes;

    GuardIndex(List<Guard> guards) {
        this.guards = List.copyOf(guards);
        for (int i = 0; i < guards.size(); i++) {
            positionsByPrefix
                    .computeIfAbsent(guards.get(i).prefix(), absent -> new ArrayList<>(1))
                    .add(i);
        }
        prefixSizes = positionsByPrefix.keySet().stream()
                .mapToInt(Bytes::size)
                .distinct()
                .toArray();
    }

    List<Guard> all() {
        return guards;
    }

    /** The guards that cover a key of any range. They keep the order of {@link #all}, because a refusal names the first one. */
    List<Guard> overlapping(List<KeyRange> ranges) {
        BitSet positions = new BitSet();
        for (KeyRange range : ranges) {
            if (!range.isEmpty()) {
                markOverlapping(range, positions);
            }
        }
        return positions.stream().mapToObj(guards::get).toList();
    }

    /** A prefix overlaps a range if the range starts under the prefix, or if the prefix itself lies in the range. */
    private void markOverlapping(KeyRange range, BitSet positions) {
        Bytes start = range.start();
        for (int size : prefixSizes) {
            if (size < start.size()) {
                Bytes prefix = Bytes.copyOf(start.unsafeArray(), 0, size);
                positionsByPrefix.getOrDefault(prefix, List.of()).forEach(positions::set);
            }
        }
        range.end()
                .map(end -> positionsByPrefix.subMap(start, end))
                .orElseGet(() -> positionsByPrefix.tailMap(start))
                .values()
                .forEach(inside -> inside.forEach(positions::set));
    }
}
