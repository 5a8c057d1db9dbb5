package dev.parley.coordination.config.edit;

import dev.parley.coordination.config.layer.PropertyNames;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Dotted names, of which some may be the lists or sections around others. */
final class NameSet {
    private final NavigableSet<String> names;

    NameSet(Stream<String> names) {
        this.names = names.collect(Collectors.toCollection(TreeSet::new));
    }

    /** The name by which an entry can override others: that of its outermost list, in the spelling in which Spring compares it. */
    static String settingOf(String entry) {
        return PropertyNames.relaxed(PropertyNames.withoutIndex(PropertyNames.of(entry)));
    }

    boolean contains(String name) {
        return names.contains(name);
    }

    boolean hasElementsOf(String name) {
        return hasPrefix(name + "[");
    }

    boolean hasMembersOf(String name) {
        return hasPrefix(name + ".");
    }

    private boolean hasPrefix(String prefix) {
        String next = names.ceiling(prefix);
        return next != null && next.startsWith(prefix);
    }

    /** Whether this set has the name, or a list or section around it. Names shorter than {@code lengthMin} do not count. */
    boolean covers(String name, int lengthMin) {
        for (int end = lengthMin; end < name.length(); end++) {
            if ((name.charAt(end) == '.' || name.charAt(end) == '[') && names.contains(name.substring(0, end))) {
                return true;
            }
        }
        return name.length() >= lengthMin && names.contains(name);
    }

    boolean overlaps(String name) {
        return covers(name, 0) || hasElementsOf(name) || hasMembersOf(name);
    }
}
