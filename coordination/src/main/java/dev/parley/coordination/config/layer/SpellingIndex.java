package dev.parley.coordination.config.layer;

import dev.parley.store.config.Spellings;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the items whose names are {@linkplain SettingNames spellings} of a given name. */
public final class SpellingIndex<T> {
    /** No setting has more spellings. A larger group consists of the keys of a map, and comparing all its pairs would take too long. */
    private static final int SPELLINGS_MAX = 16;

    private final Map<String, List<T>> byName = new HashMap<>();
    private final NavigableMap<String, List<String>> byVariable = new TreeMap<>();
    private final NavigableMap<String, List<String>> byRelaxedName = new TreeMap<>();

    public SpellingIndex(Collection<T> items, Function<T, String> naming) {
        for (T item : items) {
            String name = naming.apply(item);
            if (!byName.containsKey(name)) {
                add(byVariable, Spellings.variable(name), name);
                add(byRelaxedName, Spellings.relaxed(name), name);
            }
            add(byName, name, item);
        }
    }

    private static <V> void add(Map<String, List<V>> groups, String key, V value) {
        groups.computeIfAbsent(key, absent -> new ArrayList<>(1)).add(value);
    }

    /** The items with this name or another spelling of it. */
    public Set<T> named(String name) {
        Set<String> similar = lookAlikes(name);
        if (similar.isEmpty()) {
            return new LinkedHashSet<>(byName.getOrDefault(name, List.of()));
        }
        boolean isAmbiguous = hasAmbiguousVariable(name);
        Stream<String> spellings =
                similar.stream().filter(other -> !isAmbiguous && SettingNames.areSpellings(name, other));
        return items(Stream.concat(Stream.of(name), spellings));
    }

    /** The other names that some program could confuse with this one, whether or not they are spellings of it. */
    public Set<String> lookAlikes(String name) {
        Set<String> similar = new LinkedHashSet<>();
        for (List<String> group :
                List.of(withVariableOf(name), byRelaxedName.getOrDefault(Spellings.relaxed(name), List.of()))) {
            if (group.size() <= SPELLINGS_MAX) {
                similar.addAll(group);
            }
        }
        similar.remove(name);
        return similar;
    }

    /** Whether the name's variable stands for several settings, as {@code KEYS_AB3X} does for {@code keys.aB3x} and {@code keys.Ab3X}. */
    public boolean hasAmbiguousVariable(String name) {
        List<String> group = withVariableOf(name);
        if (group.size() > SPELLINGS_MAX) {
            return true;
        }
        List<String> settings = Stream.concat(Stream.of(name), group.stream())
                .filter(other -> !SettingNames.isVariable(other))
                .toList();
        return !settings.stream().allMatch(other -> SettingNames.areSpellings(settings.getFirst(), other));
    }

    private List<String> withVariableOf(String name) {
        return byVariable.getOrDefault(Spellings.variable(name), List.of());
    }

    /** The spellings of a name, and of its elements if it is a list. */
    public Set<T> related(String name, boolean isList) {
        Set<T> found = named(name);
        if (isList) {
            found.addAll(elementsOf(name));
        }
        return found;
    }

    /** The items that are written as elements of the list, such as {@code hosts[0].port}. */
    public Set<T> indexedElementsOf(String list) {
        return items(numbered(byRelaxedName, Spellings.relaxed(list) + "[")
                .filter(element -> SettingNames.areSpellings(list, listIn(element, list))));
    }

    /** How an element spells the name of its list, which may itself contain brackets. */
    private static String listIn(String element, String list) {
        int end = element.indexOf('[');
        for (int open = list.indexOf('['); open >= 0; open = list.indexOf('[', open + 1)) {
            end = element.indexOf('[', end + 1);
        }
        return element.substring(0, end);
    }

    /** The {@link #indexedElementsOf indexed elements}, and variables such as {@code HOSTS_0} if their numbers start at 0. */
    public Set<T> elementsOf(String list) {
        Set<T> found = indexedElementsOf(list);
        String variable = Spellings.variable(list);
        int end = variable.length();
        List<String> variables = numbered(byVariable, variable + "_")
                .filter(name -> SettingNames.isVariable(name)
                        && name.substring(end).matches("_[0-9]+(_.*)?")
                        && SettingNames.areSpellings(list, name.substring(0, end)))
                .toList();
        if (numbered(byVariable, variable + "_")
                .anyMatch(name -> (Spellings.variable(name) + "_").startsWith("_0_", end))) {
            found.addAll(items(variables.stream()));
        }
        return found;
    }

    private static Stream<String> numbered(NavigableMap<String, List<String>> names, String prefix) {
        return names.subMap(prefix + '0', prefix + (char) ('9' + 1)).values().stream()
                .flatMap(List::stream);
    }

    private Set<T> items(Stream<String> names) {
        return names.flatMap(name -> byName.getOrDefault(name, List.of()).stream())
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }
}
