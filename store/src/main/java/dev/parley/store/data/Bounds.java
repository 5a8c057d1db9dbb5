package dev.parley.store.data;

import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;

/** The checks that commands make of their parts. Each throws {@link IllegalArgumentException} and says what is wrong. */
public final class Bounds {
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,127}");
    private static final int NODE_CHARS_MAX = 128;
    private static final int FORMAT_LEVEL_MAX = 255;

    private Bounds() {}

    public static void text(String what, String text) {
        // At most three bytes of UTF-8 for a char: no need to encode short ones to know.
        if (text.length() > Limits.TEXT_BYTES_MAX / 3 && utf8Size(text) > Limits.TEXT_BYTES_MAX) {
            throw tooLong(what, Limits.TEXT_BYTES_MAX);
        }
    }

    public static void node(String node) {
        if (!isNode(node)) {
            throw new IllegalArgumentException("a node name must be 1 to " + NODE_CHARS_MAX + " characters long");
        }
    }

    public static boolean isNode(String node) {
        return !node.isEmpty() && node.length() <= NODE_CHARS_MAX;
    }

    public static boolean isName(String name) {
        return NAME.matcher(name).matches();
    }

    public static void name(String name) {
        if (!isName(name)) {
            throw new IllegalArgumentException("a name must match " + NAME);
        }
    }

    public static void owner(String owner) {
        if (owner.isEmpty() || owner.length() > Limits.OWNER_CHARS_MAX || owner.indexOf('\0') >= 0) {
            throw new IllegalArgumentException(
                    "an owner must be 1 to " + Limits.OWNER_CHARS_MAX + " characters long and must not contain U+0000");
        }
    }

    public static void permits(int permits, int limit) {
        if (limit < 1 || limit > Limits.PERMITS_MAX || permits < 1 || permits > limit) {
            throw new IllegalArgumentException(permits + " of " + limit
                    + " permits cannot be acquired: the permits must not exceed the limit, and both must be 1 to "
                    + Limits.PERMITS_MAX);
        }
    }

    public static void size(String what, Bytes bytes, int sizeMax) {
        if (bytes.size() > sizeMax) {
            throw tooLong(what, sizeMax);
        }
    }

    public static void value(Bytes value) {
        size("value", value, Limits.VALUE_BYTES_MAX);
    }

    public static <T> List<T> list(String what, List<T> list, int countMax) {
        if (list.size() > countMax) {
            throw new IllegalArgumentException("at most " + countMax + " " + what + " are allowed, got " + list.size());
        }
        return List.copyOf(list);
    }

    public static void ttl(Duration ttl) {
        ttl(ttl, Limits.LEASE_TTL_MAX);
    }

    public static void ttl(Duration ttl, Duration max) {
        if (ttl.compareTo(Limits.LEASE_TTL_MIN) < 0 || ttl.compareTo(max) > 0) {
            throw new IllegalArgumentException("ttl must be " + Limits.LEASE_TTL_MIN + " to " + max + ", was " + ttl);
        }
    }

    public static void formatLevel(int level) {
        if (level < 1 || level > FORMAT_LEVEL_MAX) {
            throw new IllegalArgumentException("a format level must be 1 to " + FORMAT_LEVEL_MAX + ", was " + level);
        }
    }

    public static void within(String what, long number, long min, long max) {
        if (number < min || number > max) {
            throw new IllegalArgumentException(what + " must be " + min + " to " + max + ", was " + number);
        }
    }

    public static void notNegative(String what, long number) {
        if (number < 0) {
            throw new IllegalArgumentException(what + " must not be negative, was " + number);
        }
    }

    private static int utf8Size(String text) {
        return text.getBytes(java.nio.charset.StandardCharsets.UTF_8).length;
    }

    private static IllegalArgumentException tooLong(String what, int sizeMax) {
        return new IllegalArgumentException(what + " must be at most " + sizeMax + " bytes long");
    }
}
