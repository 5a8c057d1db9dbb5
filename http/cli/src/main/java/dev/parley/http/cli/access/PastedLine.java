package dev.parley.http.cli.access;

import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.FileFailure;
import dev.parley.http.cli.shared.terminal.StreamKind;
import dev.parley.http.cli.shared.terminal.Terminal;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ProcessBuilder.Redirect;
import java.util.List;

/**
 * Reads one long line from standard input. A terminal's own line editing is turned off for this, because it accepts only 1,024 characters
 * on macOS, and an authorization code can be longer.
 */
final class PastedLine {
    private static final int CHARS_MAX = 8_000;
    private static final int CTRL_D = 4;
    private static final int BACKSPACE = 127;

    private PastedLine() {}

    static String read(Terminal terminal, List<String> prompt) {
        if (terminal.inKind() == StreamKind.TERMINAL) {
            Runtime.getRuntime().addShutdownHook(new Thread(() -> stty("icanon")));
            stty("-icanon");
        }
        prompt.forEach(terminal.err()::println);
        try {
            return firstNonBlankLine(terminal.in());
        } catch (IOException failure) {
            throw new CommandFailure(
                    ExitCode.FAILED, "standard input cannot be read: " + FileFailure.sentence(failure));
        }
    }

    private static String firstNonBlankLine(InputStream in) throws IOException {
        var line = new StringBuilder();
        while (line.length() < CHARS_MAX) {
            int next = in.read();
            if (next < 0 || next == CTRL_D || (next == '\n' && !line.isEmpty())) {
                break;
            }
            if (next == BACKSPACE) {
                line.setLength(Math.max(0, line.length() - 1));
            } else if (next > ' ' && next < BACKSPACE) {
                line.append((char) next);
            }
        }
        if (line.isEmpty()) {
            throw new CommandFailure(ExitCode.FAILED, "standard input ended before a code was pasted");
        }
        return line.toString();
    }

    private static void stty(String setting) {
        try {
            new ProcessBuilder("stty", setting)
                    .redirectInput(Redirect.INHERIT)
                    .start()
                    .waitFor();
        } catch (IOException notInstalled) {
            // Most codes are short enough for the terminal's line editing.
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
