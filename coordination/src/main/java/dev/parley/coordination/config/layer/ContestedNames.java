package dev.parley.coordination.config.layer;

import com.google.common.base.CharMatcher;
import dev.parley.store.data.Bytes;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds the names of a configuration that could clash with another name, or be impossible to deliver. Most names are plain scalars that
 * resemble no other name, and a plan for a shared layer would otherwise render all of them in every form for every profile.
 *
 * <p>Two names can clash only if they have the same letters and digits, or if those of one name are all that precedes a separator in the
 * other. That covers two spellings of a name, a value and a section, and a list and its elements.
 */
final class ContestedNames {
    /** Below this size, the plain names cannot exceed a limit of an environment. */
    private static final int BYTES_MAX = 64 << 10;

    /** Looking up all beginnings of a name takes quadratic time. */
    private static final int NAME_CHARS_MAX = 256;

    private final Set<String> contested = new HashSet<>();
    private final Set<String> names = new HashSet<>();
    private final Map<String, String> namesByLetters = new HashMap<>();
    private long bytes;

    private ContestedNames() {}

    /** Empty if every name has to be checked. */
    static Optional<Set<String>> in(List<Property> definitions) {
        var search = new ContestedNames();
        return definitions.stream().allMatch(property -> search.add(property.name(), property.json()))
                ? Optional.of(search.finish())
                : Optional.empty();
    }

    /** As {@link #in}, for layers that have not been merged. Only a merge finds the names within an object. */
    static Optional<Set<String>> inLayers(List<ConfigLayer> layers) {
        var search = new ContestedNames();
        for (ConfigLayer layer : layers) {
            for (Map.Entry<String, Bytes> entry : layer.entries().entrySet()) {
                if (MergedConfig.isObject(entry.getValue())
                        || !search.add(PropertyNames.of(entry.getKey()), entry.getValue())) {
                    return Optional.empty();
                }
            }
        }
        return Optional.of(search.finish());
    }

    /** Returns false if every name has to be checked. */
    private boolean add(String name, Bytes json) {
        bytes += name.length() + json.size();
        if (bytes > BYTES_MAX) {
            return false;
        }
        if (!isPlain(name, json)) {
            contested.add(name);
        }
        if (!names.add(name)) {
            return true;
        }
        String letters = letters(PropertyNames.withoutIndex(name));
        contest(name, namesByLetters.putIfAbsent(letters, name));
        // The variables of a list without letters begin like those of names that start with a digit.
        return !letters.isEmpty()
                && name.length() <= NAME_CHARS_MAX
                && CharMatcher.ascii().matchesAllOf(name);
    }

    private Set<String> finish() {
        for (String name : names) {
            String list = PropertyNames.withoutIndex(name);
            for (int i = 0; i < list.length(); i++) {
                if (!Character.isLetterOrDigit(list.charAt(i))) {
                    contest(name, namesByLetters.get(letters(list.substring(0, i))));
                }
            }
        }
        return contested;
    }

    private void contest(String name, @Nullable String other) {
        if (other != null) {
            contested.add(name);
            contested.add(other);
        }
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
    private static boolean isPlain(String name, Bytes json) {
        for (int i = 0; i < json.size(); i++) {
            if (json.at(i) == '[' || json.at(i) == '\\') {
                return false;
            }
        }
        return !name.startsWith("nginx");
    }
}
