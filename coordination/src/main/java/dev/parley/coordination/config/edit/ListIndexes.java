package dev.parley.coordination.config.edit;

import java.util.HashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The indexes that some names give to each of their lists, including the lists within lists. */
final class ListIndexes {
    static final Pattern INDEX = Pattern.compile("\\[(0|[1-9][0-9]{0,8})]");

    private final Map<String, NavigableSet<Integer>> byList = new HashMap<>();

    ListIndexes(Stream<String> names) {
        names.forEach(name -> INDEX.matcher(name).results().forEach(index -> byList.computeIfAbsent(
                        name.substring(0, index.start()), absent -> new TreeSet<>())
                .add(Integer.parseInt(index.group(1)))));
    }

    /** The names of the lists in which a name lies, outermost first. */
    static Stream<String> listsAround(String name) {
        return INDEX.matcher(name).results().map(index -> name.substring(0, index.start()));
    }

    boolean has(String list) {
        return byList.containsKey(list);
    }

    /** Whether the list has elements, and they run from 0 without a gap. */
    boolean isComplete(String list) {
        NavigableSet<Integer> indexes = byList.get(list);
        return indexes != null && indexes.last() == indexes.size() - 1;
    }

    boolean hasGap(String list) {
        return has(list) && !isComplete(list);
    }

    /** The new index for each index of a list, if its gaps are closed. */
    Map<Integer, Integer> positionsIn(String list) {
        Map<Integer, Integer> positions = new HashMap<>();
        byList.getOrDefault(list, new TreeSet<>()).forEach(index -> positions.put(index, positions.size()));
        return positions;
    }
}
