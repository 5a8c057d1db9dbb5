package dev.parley.http.message;

import dev.parley.store.data.Bytes;
import java.util.regex.Pattern;

/** Reads the names of processes, guards and other resources that are one segment of a path. */
public final class ResourceNames {
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,127}");

    private static final String RULE =
            "A name must be 1 to 128 letters, digits, dots, dashes and underscores, starting with a"
                    + " letter or digit.";

    private static final Pattern BELOW_A_NAME = Pattern.compile(
            "/v1/(processes|hooks|ledgers|channels|groups|chat/rooms|access/users|access/roles)/[^/]+/.+");

    private ResourceNames() {}

    /** A sentence to append for a path without a route if the likely cause is a slash in a name, and otherwise nothing. */
    public static String slashHint(String path) {
        return BELOW_A_NAME.matcher(path).matches() ? " A name cannot contain a slash." : "";
    }

    /** @param raw a percent-encoded segment. @throws Problem when it is no name */
    public static String ofPath(String raw) {
        if (isName(raw)) {
            return raw; // no character of a name needs to be encoded
        }
        String name = Percent.ofPath(raw).map(bytes -> Bytes.wrap(bytes).utf8()).orElse("");
        if (!isName(name)) {
            throw Problem.of(ProblemType.MALFORMED_PATH, RULE);
        }
        return name;
    }

    public static boolean isName(String text) {
        return NAME.matcher(text).matches();
    }

    /** @throws Problem when the parameter holds no name */
    public static void requireName(String parameter, String text) {
        if (!NAME.matcher(text).matches()) {
            throw Problem.parameter(parameter, parameter + " is not a valid name. " + RULE);
        }
    }

    /** @throws Problem when the field holds no name */
    public static void requireNameField(String pointer, String text) {
        if (!NAME.matcher(text).matches()) {
            throw Problem.field(pointer, "The value at " + pointer + " is not a valid name. " + RULE);
        }
    }
}
