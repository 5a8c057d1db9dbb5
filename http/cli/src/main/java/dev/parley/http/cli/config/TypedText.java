package dev.parley.http.cli.config;

import dev.parley.http.cli.shared.client.AskingCommand;
import dev.parley.http.cli.shared.client.DoubtfulValue;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.store.data.TextEncoding;
import java.nio.charset.CharacterCodingException;
import java.util.Optional;

/** Reads a text value from standard input or from a redirected file, however an editor or a shell has saved it. */
final class TypedText {
    private TypedText() {}

    /** The value of a command with {@code --string}, which is the positional argument or else standard input. */
    static byte[] asJson(AskingCommand command, int position, String argument) {
        Optional<String> given = command.argument(position, argument);
        String text = given.orElseGet(() -> decode(command.content(position, argument)));
        DoubtfulValue.warning(given, text.isEmpty()).ifPresent(command::warn);
        return EntryChange.quoted(text);
    }

    /** Drops the byte order mark, and the line end of a single line. Several lines keep theirs, which a private key needs. */
    static String decode(byte[] input) {
        TextEncoding encoding = TextEncoding.ofJson(input, 0, input.length);
        try {
            String text = encoding.decode(input, 0, input.length);
            return text.stripTrailing().contains("\n") ? text : text.replaceFirst("\\r?\\n\\z", "");
        } catch (CharacterCodingException malformed) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    "standard input is not well-formed " + encoding.charsetName()
                            + "; encode binary data with base64 first");
        }
    }
}
