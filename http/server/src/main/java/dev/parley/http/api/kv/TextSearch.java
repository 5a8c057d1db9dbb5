package dev.parley.http.api.kv;

import dev.parley.http.message.Params;
import dev.parley.http.message.Problem;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.Version;
import java.util.Optional;

/** Finds a text in names and values of keys, in upper or lower case of A to Z. */
final class TextSearch {
    private static final int WANTED_BYTES_MAX = 256;

    /** What is shown of a value around the text. */
    private static final int EXCERPT_BEFORE_BYTES = 40;

    private static final int EXCERPT_BYTES = 160;

    private final byte[] wanted;

    private TextSearch(byte[] wanted) {
        this.wanted = wanted;
    }

    /** The parameter {@code contains}. */
    static Optional<TextSearch> of(Params params) {
        return params.text("contains").map(Bytes::utf8).map(text -> {
            if (text.size() == 0 || text.size() > WANTED_BYTES_MAX) {
                throw Problem.parameter("contains", "contains must be 1 to " + WANTED_BYTES_MAX + " bytes.");
            }
            byte[] folded = text.toArray();
            for (int i = 0; i < folded.length; i++) {
                folded[i] = fold(folded[i]);
            }
            return new TextSearch(folded);
        });
    }

    boolean finds(Key key, Version.Live version) {
        return indexIn(key.bytes()) >= 0 || indexIn(version.value()) >= 0;
    }

    /** A part of the value with the text in it; empty when the value does not have it. */
    Optional<String> excerpt(Bytes value) {
        int at = indexIn(value);
        if (at < 0) {
            return Optional.empty();
        }
        int start = Math.max(0, at - EXCERPT_BEFORE_BYTES);
        int end = Math.min(value.size(), Math.max(at + wanted.length, start + EXCERPT_BYTES));
        while (start > 0 && isWithinCharacter(value.at(start))) {
            start--;
        }
        while (end < value.size() && isWithinCharacter(value.at(end))) {
            end++;
        }
        return Optional.of(Bytes.copyOf(value.unsafeArray(), start, end - start).utf8());
    }

    /** In UTF-8. */
    private static boolean isWithinCharacter(byte unit) {
        return (unit & 0xC0) == 0x80;
    }

    private int indexIn(Bytes text) {
        byte[] bytes = text.unsafeArray();
        byte first = wanted[0];
        for (int at = 0; at <= bytes.length - wanted.length; at++) {
            if (fold(bytes[at]) == first && isAt(bytes, at)) {
                return at;
            }
        }
        return -1;
    }

    private boolean isAt(byte[] bytes, int at) {
        for (int i = 1; i < wanted.length; i++) {
            if (fold(bytes[at + i]) != wanted[i]) {
                return false;
            }
        }
        return true;
    }

    private static byte fold(byte unit) {
        return unit >= 'A' && unit <= 'Z' ? (byte) (unit + ('a' - 'A')) : unit;
    }
}
