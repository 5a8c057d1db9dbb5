package dev.parley.http.plan;

import com.google.common.base.CharMatcher;
import com.google.common.collect.Maps;
import dev.parley.store.config.Spellings;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Finds the items whose names a program takes for a given name. {@code db.pool} and {@code DB_POOL} become one environment variable, and
 * {@code max-size} and {@code maxSize} are one property for Spring.
 */
final class SpellingIndex<T> {
    private final NavigableMap<String, List<T>> byVariable = new TreeMap<>();
    private final NavigableMap<String, List<T>> byRelaxedName = new TreeMap<>();

    SpellingIndex(Collection<T> items, Function<T, String> name) {
        for (T item : items) {
            String spelling = name.apply(item);
            byVariable
                    .computeIfAbsent(variable(spelling), absent -> new ArrayList<>(1))
                    .add(item);
            byRelaxedName
                    .computeIfAbsent(Spellings.relaxed(spelling), absent -> new ArrayList<>(1))
                    .add(item);
        }
    }

    /** A variable replaces every letter outside of ASCII with an underscore, but two such words are not spellings of each other. */
    private static String variable(String name) {
        return CharMatcher.ascii().matchesAllOf(name) ? Spellings.variable(name) : name;
    }

    Set<T> named(String name) {
        Set<T> found = new LinkedHashSet<>(byVariable.getOrDefault(variable(name), List.of()));
        found.addAll(byRelaxedName.getOrDefault(Spellings.relaxed(name), List.of()));
        return found;
    }

    /** The spellings of a name, and of its elements if it is a list. */
    Set<T> related(String name, boolean isList) {
        Set<T> found = named(name);
        if (isList) {
            found.addAll(elementsOf(name));
        }
        return found;
    }

    /** The items that are written as elements of the list, such as {@code hosts[0].port}. */
    Set<T> indexedElementsOf(String list) {
        Set<T> found = new LinkedHashSet<>();
        numbered(byRelaxedName, Spellings.relaxed(list) + "[").values().forEach(found::addAll);
        return found;
    }

    /** The {@link #indexedElementsOf indexed elements}, and variables such as {@code HOSTS_0} if their numbers start at 0. */
    Set<T> elementsOf(String list) {
        Set<T> found = indexedElementsOf(list);
        String prefix = variable(list) + "_";
        Map<String, List<T>> variables =
                Maps.filterKeys(numbered(byVariable, prefix), variable -> variable.substring(prefix.length())
                        .matches("[0-9]+(_.*)?"));
        if (variables.keySet().stream().anyMatch(variable -> (variable + "_").startsWith(prefix + "0_"))) {
            variables.values().forEach(found::addAll);
        }
        return found;
    }

    private SortedMap<String, List<T>> numbered(NavigableMap<String, List<T>> items, String prefix) {
        return items.subMap(prefix + '0', prefix + (char) ('9' + 1));
    }
}
