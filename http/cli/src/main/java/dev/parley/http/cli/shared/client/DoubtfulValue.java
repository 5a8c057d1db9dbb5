package dev.parley.http.cli.shared.client;

import java.io.File;
import java.util.Optional;

/**
 * Recognizes text that a command stores as it is, although the user probably meant something else. Other tools take {@code -} for standard
 * input and {@code @name} for a file, and an unset shell variable leaves a command with empty input. A script may mean each of these, so
 * they are only worth a warning.
 */
public final class DoubtfulValue {
    private DoubtfulValue() {}

    /** @param argument empty if the value comes from standard input */
    public static Optional<String> warning(Optional<String> argument, boolean isEmpty) {
        if (argument.isEmpty()) {
            return Optional.of(
                            "standard input is empty, so the value is empty; if that is intended, pass '' as the value")
                    .filter(warning -> isEmpty);
        }
        String text = argument.get();
        if (text.equals("-")) {
            return Optional.of("the value is the character -; to store standard input, omit the value");
        }
        if (text.startsWith("@") && new File(text.substring(1)).isFile()) {
            return Optional.of("the value is the text " + text + "; to store the file's content, write < "
                    + text.substring(1) + " instead");
        }
        return Optional.empty();
    }
}
