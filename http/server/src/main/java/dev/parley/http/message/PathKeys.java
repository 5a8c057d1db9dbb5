package dev.parley.http.message;

import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import java.util.Optional;

/** Reads keys from paths and JSON fields. */
public final class PathKeys {
    private PathKeys() {}

    /** @param raw percent-encoded, as it stands in the path */
    public static Key ofPath(String raw) {
        Bytes bytes = Percent.ofPath(raw)
                .map(Bytes::wrap)
                .orElseThrow(() -> Problem.of(
                        ProblemType.MALFORMED_KEY,
                        "A percent sign in a URL must be followed by two hexadecimal digits."));
        Optional<String> broken = Key.ruleBrokenBy(bytes);
        if (broken.isPresent()) {
            throw Problem.of(ProblemType.MALFORMED_KEY, "A key must be " + broken.get() + ".");
        }
        return new Key(bytes);
    }

    /** Refuses a path that a proxy has normalized, because it would name another key. Both paths are percent-encoded. */
    public static void requireUnchanged(String sent, String received) {
        if (!Percent.ofPath(sent)
                .map(Bytes::wrap)
                .equals(Percent.ofPath(received).map(Bytes::wrap))) {
            throw Problem.of(
                    ProblemType.MALFORMED_PATH,
                    "A proxy changed the path " + sent + " to " + received
                            + ". Configure the proxy to pass paths on unchanged.");
        }
    }

    /** Reads the beginning of keys, which has a star behind it, as in {@code orders/*}. @param raw percent-encoded, as it stands in the path */
    public static Bytes prefixOfPath(String raw) {
        Bytes written = ofPath(raw).bytes();
        int last = written.size() - 1;
        if (written.at(last) != '*') {
            throw Problem.of(ProblemType.MALFORMED_KEY, "The key prefix must end with *, as in orders/*.");
        }
        return Bytes.copyOf(written.unsafeArray(), 0, last);
    }

    /** Reads the beginning of keys, which may be empty. @param pointer to the field in the body */
    public static Bytes prefixOfField(String pointer, String text) {
        Bytes prefix = Bytes.utf8(text);
        if (prefix.size() > Key.SIZE_BYTES_MAX) {
            throw Problem.field(pointer, "A prefix must be at most " + Key.SIZE_BYTES_MAX + " bytes.");
        }
        return prefix;
    }

    /** Any bytes. @param pointer to the field in the body */
    public static Key ofBytes(String pointer, Bytes bytes) {
        try {
            return new Key(bytes);
        } catch (IllegalArgumentException broken) {
            throw Problem.of(ProblemType.MALFORMED_KEY, pointer, broken.getMessage() + ".");
        }
    }

    /** @param pointer to the field in the body */
    public static Key ofField(String pointer, String text) {
        Bytes bytes = Bytes.utf8(text);
        Optional<String> broken = Key.ruleBrokenBy(bytes);
        if (broken.isPresent()) {
            throw Problem.of(ProblemType.MALFORMED_KEY, pointer, "A key must be " + broken.get() + ".");
        }
        return new Key(bytes);
    }
}
