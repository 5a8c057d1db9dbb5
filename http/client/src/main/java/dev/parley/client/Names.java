package dev.parley.client;

import java.util.List;
import java.util.regex.Pattern;

/** Checks names before they become part of a request. */
final class Names {
    /** The name of an instance, a service, a group or a process. */
    static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,127}");

    private Names() {}

    static String requirePlain(String what, String name) {
        if (!PLAIN.matcher(name).matches()) {
            throw new IllegalArgumentException(what + " must be 1 to 128 letters, digits, dots, dashes or underscores,"
                    + " starting with a letter or digit, was " + name);
        }
        return name;
    }

    /** For the name of a lock, a singleton or a job. This refuses only what cannot be part of a path, and the node judges the rest. */
    static String requireSegment(String name) {
        if (List.of("", ".", "..").contains(name)) {
            throw new IllegalArgumentException("a name must not be empty, . or .., was '" + name + "'");
        }
        return name;
    }
}
