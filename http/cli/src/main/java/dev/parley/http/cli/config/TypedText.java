package dev.parley.http.cli.config;

import dev.parley.http.cli.console.CommandFailure;
import dev.parley.http.cli.console.ExitCode;
import dev.parley.store.data.TextEncoding;
import java.nio.charset.CharacterCodingException;

/** Reads a text value from standard input or from a redirected file, however an editor or a shell has saved it. */
final class TypedText {
    private TypedText() {}

    /** The text without its byte order mark and without one final line end. */
    static String decode(byte[] input) {
        TextEncoding encoding = TextEncoding.ofJson(input, 0, input.length);
        try {
            return encoding.decode(input, 0, input.length).replaceFirst("\\r?\\n\\z", "");
        } catch (CharacterCodingException malformed) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    "standard input is not well-formed " + encoding.charsetName()
                            + "; encode binary data with base64 first");
        }
    }
}
