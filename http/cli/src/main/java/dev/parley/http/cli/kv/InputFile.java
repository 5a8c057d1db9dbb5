package dev.parley.http.cli.kv;

import dev.parley.coordination.text.UserText;
import dev.parley.http.cli.shared.terminal.StreamKind;
import dev.parley.http.cli.shared.terminal.Terminal;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.io.Writer;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Parameters;

/** The argument that names the input of a command: a file, or standard input. */
public final class InputFile {
    @Parameters(
            arity = "0..1",
            paramLabel = "<file>",
            description = "The file to read, or - for standard input. Default: standard input.")
    private Path file = Path.of("-");

    /** For messages. */
    public String name() {
        return file.toString().equals("-") ? "standard input" : file.toString();
    }

    /**
     * Opens text of any size. A regular file is first decoded to its end, so that a bad byte is found before the command changes anything.
     * Other input can be read only once.
     *
     * @param what the content, for the prompt on a terminal
     */
    Reader openText(Terminal terminal, String what) throws IOException {
        if (file.toString().equals("-") || !Files.isRegularFile(file)) {
            return UserText.open(name(), open(terminal, what));
        }
        SeekableByteChannel channel = Files.newByteChannel(file);
        try {
            long start = channel.position();
            UserText.open(name(), Channels.newInputStream(channel)).transferTo(Writer.nullWriter());
            return UserText.open(name(), Channels.newInputStream(channel.position(start)));
        } catch (IOException unreadable) {
            channel.close();
            throw unreadable;
        }
    }

    /** @param what the content, for the prompt on a terminal */
    public InputStream open(Terminal terminal, String what) throws IOException {
        if (!file.toString().equals("-")) {
            return Files.newInputStream(file);
        }
        if (terminal.inKind() == StreamKind.TERMINAL) {
            terminal.err().println("reading " + what + " from standard input; press Ctrl-D to finish");
        }
        return terminal.in();
    }
}
