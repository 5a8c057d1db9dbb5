package dev.parley.store.data;

import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;

/** A lock, a semaphore or an election by its name; a name is held as one kind at a time. */
public record LockName(Kind kind, String name) {
    public static final String RULE = "A name must be 1 to 128 characters of UTF-8 without control characters, must not"
            + " begin or end with white space, and must not be . or .. alone.";

    /**
     * The kinds of a name with this prefix do not exclude each other. Every version of {@code parley run} takes its turns at a semaphore
     * there, and records a failure with the lock of the same name, which is the only name that its role grants.
     */
    public static final String RESTARTS = "restarts.";

    /** White space that is not a control character. The list is explicit, because the rule must not change with the JDK's Unicode. */
    private static final String SPACE = "[ \\u00A0\\u1680\\u2000-\\u200A\\u202F\\u205F\\u3000\\uFEFF]";

    /** U+FFFD is what remains of a character that a client could not decode, so such a name is not the one that its user meant. */
    private static final Pattern NAME = Pattern.compile(
            "(?!\\.\\.?$|" + SPACE + ")[^\\x00-\\x1F\\x7F-\\x9F\\u2028\\u2029\\uFFFD\\p{Cs}]{1,128}(?<!" + SPACE + ")");

    /** A code is written to disk and to the log: never reuse one. */
    public enum Kind {
        LOCK(1, "lock"),
        SEMAPHORE(2, "semaphore"),
        ELECTION(3, "election");

        private final int code;
        private final String text;

        Kind(int code, String text) {
            this.code = code;
            this.text = text;
        }

        /** As fences write it. */
        public String text() {
            return text;
        }

        public static Optional<Kind> ofText(String text) {
            return Arrays.stream(values())
                    .filter(kind -> kind.text.equals(text))
                    .findFirst();
        }

        static Kind ofCode(int code) {
            return Arrays.stream(values())
                    .filter(kind -> kind.code == code)
                    .findFirst()
                    .orElseThrow(() -> new Malformed("unknown lock type " + code));
        }
    }

    public LockName {
        requireValid(name);
    }

    public static boolean isValid(String name) {
        return NAME.matcher(name).matches();
    }

    public static void requireValid(String name) {
        if (!isValid(name)) {
            throw new IllegalArgumentException(RULE);
        }
    }

    /** The name as one part of a stored key whose parts are separated by slashes. Names from before format level 28 stay as they are. */
    public static String segment(String name) {
        return name.replace("%", "%25").replace("/", "%2F");
    }

    /** The inverse of {@link #segment}. */
    public static String ofSegment(String segment) {
        return segment.replace("%2F", "/").replace("%25", "%");
    }

    /** Where a guard stands in {@link Keyspace#GUARD}. */
    public static Key guardKey(String lock, String id) {
        return Key.of(segment(lock) + "/" + id);
    }

    public void writeTo(BinaryWriter out) {
        out.u8(kind.code).text(name);
    }

    public static LockName read(BinaryReader in) {
        return new LockName(Kind.ofCode(in.u8()), in.text());
    }

    /** Prefix of all grants of it in {@link Keyspace#LOCK}. */
    public Bytes prefix() {
        return Bytes.utf8(kind.text + "/" + segment(name) + "/");
    }

    /** Where a grant stands in {@link Keyspace#LOCK}: whoever asks with the same lease and owner asks for this one. */
    public Key grantKey(long lease, String owner) {
        return Key.of(kind.text + "/" + segment(name) + "/" + lease + "/" + owner);
    }

    /** The lease in a {@link #grantKey}. */
    public static long leaseOf(Key grantKey) {
        String[] parts = grantKey.toString().split("/", 4);
        return Long.parseLong(parts[2]);
    }

    @Override
    public String toString() {
        return kind.text + "/" + name;
    }
}
