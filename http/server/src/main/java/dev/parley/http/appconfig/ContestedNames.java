package dev.parley.http.appconfig;

import com.google.common.base.CharMatcher;
import dev.parley.store.data.Bytes;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Finds the names of a configuration that could clash with another name, or be impossible to deliver. Most names are plain scalars that
 * resemble no other name, and a plan for a shared layer would otherwise render all of them in every form for every profile.
 *
 * <p>Two names can clash only if the letters and digits of one begin with those of the other. That covers two spellings of a name, a value
 * and a section, and a list and its elements.
 */
final class ContestedNames {
    /** Below this size, the plain names cannot exceed a limit of an environment. */
    private static final int BYTES_MAX = 64 << 10;

    private ContestedNames() {}

    /** Empty if every name has to be checked. */
    static Optional<Set<String>> in(List<Property> definitions) {
        Set<String> contested = new HashSet<>();
        SortedMap<String, String> namesByLetters = new TreeMap<>();
        long bytes = 0;
        for (Property property : definitions) {
            String name = property.name();
            bytes += name.length() + property.json().size();
            if (bytes > BYTES_MAX || !CharMatcher.ascii().matchesAllOf(name)) {
                return Optional.empty();
            }
            String other = namesByLetters.putIfAbsent(letters(PropertyNames.withoutIndex(name)), name);
            if (other != null && !other.equals(name)) {
                contested.addAll(List.of(name, other));
            } else if (!isPlain(property)) {
                contested.add(name);
            }
        }
        Map.Entry<String, String> root = null;
        for (Map.Entry<String, String> entry : namesByLetters.entrySet()) {
            if (root != null && entry.getKey().startsWith(root.getKey())) {
                contested.addAll(List.of(root.getValue(), entry.getValue()));
            } else {
                root = entry;
            }
        }
        return Optional.of(contested);
    }

    private static String letters(String name) {
        var letters = new StringBuilder(name.length());
        for (int i = 0; i < name.length(); i++) {
            if (Character.isLetterOrDigit(name.charAt(i))) {
                letters.append(Character.toLowerCase(name.charAt(i)));
            }
        }
        return letters.toString();
    }

    /** A list can clash with itself, an escape can hide a NUL, and the order of directives for nginx matters. */
    private static boolean isPlain(Property property) {
        Bytes json = property.json();
        for (int i = 0; i < json.size(); i++) {
            if (json.at(i) == '[' || json.at(i) == '\\') {
                return false;
            }
        }
        return !property.name().startsWith("nginx");
    }
}
