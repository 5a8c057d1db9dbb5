package dev.parley.coordination.config.fleet;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Divides a target whose programs use different names of a change. Names, the scopes of programs and parts are all written as texts that
 * begin with a slash, so that one contains another exactly if it is a prefix of it.
 */
public final class TargetParts {
    static final String EVERYTHING = "/";

    /** Bounds the size of a census. Longer scopes with the same beginning count as one. */
    private static final int CHARS_MAX = 128;

    private TargetParts() {}

    /** @param prefix of paths, or of dotted names in their relaxed spelling */
    public static String of(String prefix) {
        int chars = Math.min(CHARS_MAX, prefix.codePointCount(0, prefix.length()));
        return EVERYTHING + prefix.substring(0, prefix.offsetByCodePoints(0, chars));
    }

    /**
     * The narrowest scopes that use each changed name, with a wider part before the parts in it. Whoever uses one of these uses the name, so
     * a canary for each part covers the change. A name that nobody uses yields {@link #EVERYTHING}, for which there is then no instance.
     */
    static SortedSet<String> divide(Collection<String> changed, Set<String> scopes) {
        SortedSet<String> parts = new TreeSet<>();
        for (String name : changed) {
            List<String> users = scopes.stream()
                    .filter(scope -> name.startsWith(scope) || scope.startsWith(name))
                    .toList();
            // A name such as that of a list can be wider than a scope, and then each such scope uses another piece of
            // it.
            users.stream().filter(scope -> !name.startsWith(scope)).forEach(parts::add);
            parts.add(users.stream()
                    .filter(name::startsWith)
                    .max(String::compareTo)
                    .orElse(EVERYTHING));
        }
        return parts;
    }
}
