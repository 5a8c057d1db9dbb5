package dev.parley.http.api.kv;

import dev.parley.http.message.Params;
import dev.parley.http.message.Problem;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.KeyRange;
import java.util.Arrays;
import java.util.Optional;

/**
 * Shows keys as a tree: those that have the delimiter behind the listed prefix are one item, their common beginning up to and with the
 * delimiter.
 */
record KeyFolders(Bytes prefix, Bytes delimiter) {
    private static final int DELIMITER_BYTES_MAX = 16;

    /** The parameter {@code delimiter}. */
    static Optional<KeyFolders> of(Params params) {
        return params.text("delimiter").map(Bytes::utf8).map(delimiter -> {
            if (delimiter.size() == 0 || delimiter.size() > DELIMITER_BYTES_MAX) {
                throw Problem.parameter("delimiter", "delimiter must be 1 to " + DELIMITER_BYTES_MAX + " bytes.");
            }
            return new KeyFolders(params.bound("prefix").orElse(Bytes.EMPTY), delimiter);
        });
    }

    /** The folder of a key of the list; empty when the key stands for itself. */
    Optional<Bytes> of(Bytes key) {
        for (int at = prefix.size(); at <= key.size() - delimiter.size(); at++) {
            int end = at + delimiter.size();
            if (Arrays.equals(key.unsafeArray(), at, end, delimiter.unsafeArray(), 0, delimiter.size())) {
                return Optional.of(Bytes.copyOf(key.unsafeArray(), 0, end));
            }
        }
        return Optional.empty();
    }

    /** The part of a range that comes after a folder. */
    static KeyRange behind(Bytes folder, KeyRange range, boolean reverse) {
        if (reverse) {
            return new KeyRange(range.start(), Optional.of(folder));
        }
        // Without an end the folder goes on to the last key, and nothing is behind it.
        return KeyRange.prefix(folder)
                .end()
                .map(end -> new KeyRange(end, range.end()))
                .orElseGet(() -> new KeyRange(folder, Optional.of(folder)));
    }
}
