package dev.parley.http.cli.shared.client;

import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.ShellWords;
import dev.parley.http.cli.shared.terminal.Terminal;
import java.io.File;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * The value that a command stores: its argument, or standard input if the argument is missing or a dash. Two slips would overwrite a
 * good value, and are refused: empty input, which a failed command leaves in a pipe, and {@code @name}, which other tools take for a file.
 */
public record ValueArgument(Optional<String> given) {
    public boolean isStandardInput() {
        return given.isEmpty() || given.get().equals("-");
    }

    public byte[] read(Terminal terminal) {
        if (isStandardInput()) {
            byte[] input = terminal.readAll("the value");
            if (input.length == 0) {
                throw emptyInput();
            }
            return input;
        }
        String text = given.orElseThrow();
        if (text.startsWith("@") && isReadableByOtherTools(text.substring(1))) {
            String source = text.equals("@-") ? "-" : "- < " + ShellWords.quote(text.substring(1));
            throw new CommandFailure(
                            ExitCode.USAGE, "the value " + text + " looks like a file, but would be stored as text")
                    .withAdvice("To store the content, write " + source
                            + " instead. To store this text, pass it on standard input.");
        }
        return text.getBytes(StandardCharsets.UTF_8);
    }

    public static CommandFailure emptyInput() {
        return new CommandFailure(
                ExitCode.USAGE,
                "standard input is empty, so nothing was stored; to store an empty value, pass '' as the value");
    }

    private static boolean isReadableByOtherTools(String name) {
        var file = new File(name);
        return name.equals("-") || (file.exists() && !file.isDirectory());
    }
}
