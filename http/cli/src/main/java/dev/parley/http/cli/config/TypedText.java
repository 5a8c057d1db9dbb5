package dev.parley.http.cli.config;

import dev.parley.coordination.text.UserText;
import dev.parley.http.cli.shared.client.AskingCommand;
import dev.parley.http.cli.shared.client.ValueArgument;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import java.nio.charset.StandardCharsets;

/** Reads a value from standard input or from a redirected file, however an editor or a shell has saved it. */
final class TypedText {
    private TypedText() {}

    /** The value of a command with {@code --string}, which is the positional argument or else standard input. */
    static byte[] asJson(AskingCommand command, int position, String argument) {
        byte[] content = command.content(position, argument);
        if (!command.valueArgument(position, argument).isStandardInput()) {
            return EntryChange.quoted(argument);
        }
        String text = decode(content);
        if (text.isEmpty()) {
            throw ValueArgument.emptyInput(); // echo "$UNSET" leaves only a line end
        }
        return EntryChange.quoted(text);
    }

    /** The JSON value of a command in UTF-8, which is the positional argument or else standard input. */
    static byte[] json(AskingCommand command, int position, String argument) {
        return UserText.decode(
                        "standard input",
                        command.content(position, argument),
                        cause -> new CommandFailure(ExitCode.USAGE, cause))
                .getBytes(StandardCharsets.UTF_8);
    }

    /** Drops the line end of a single line. Several lines keep theirs, which a private key needs. */
    static String decode(byte[] input) {
        String text = UserText.decode(
                "standard input",
                input,
                cause -> new CommandFailure(ExitCode.USAGE, cause + ", or encode binary data with base64 first"));
        return text.stripTrailing().contains("\n") ? text : text.replaceFirst("\\r?\\n\\z", "");
    }
}
