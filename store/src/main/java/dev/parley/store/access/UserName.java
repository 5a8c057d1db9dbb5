package dev.parley.store.access;

import java.util.regex.Pattern;

/** The rule for the names of users. It is wider than that for other names, because companies name people by their e-mail addresses. */
public final class UserName {
    /** Worded to follow "must be". */
    public static final String RULE =
            "1 to 128 letters, digits or the characters . - _ @ +, starting with a letter or digit";

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._@+-]{0,127}");

    private UserName() {}

    public static boolean isValid(String name) {
        return NAME.matcher(name).matches();
    }

    /** @throws IllegalArgumentException if the name is not valid */
    public static void check(String name) {
        if (!isValid(name)) {
            throw new IllegalArgumentException("a user name must be " + RULE);
        }
    }
}
