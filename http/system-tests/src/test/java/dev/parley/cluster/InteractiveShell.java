package dev.parley.cluster;

import dev.parley.fixture.ParleyProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;

/** A bash with job control on a pseudo-terminal, which does not echo what is typed. */
final class InteractiveShell implements AutoCloseable {
    static final String CTRL_C = "\003";
    static final String CTRL_Z = "\032";
    static final String CTRL_BACKSLASH = "\034";

    private final Path screen;
    private final Process terminal;
    private int position;

    /** @param builder supplies the directory and the environment */
    InteractiveShell(ProcessBuilder builder, Path screen) throws IOException {
        this.screen = screen;
        builder.environment().put("TERM", "dumb");
        // A build in the background ignores the keyboard's signals, and the shell would inherit that.
        String shell = "stty -echo; exec env --default-signal PS1='prompt> ' HISTFILE= bash --norc --noediting -i";
        terminal = builder.command("script", "-qec", shell, "/dev/null")
                .redirectErrorStream(true)
                .redirectOutput(screen.toFile())
                .start();
        expect("prompt> ");
    }

    void type(String keys) throws IOException {
        terminal.getOutputStream().write(keys.getBytes(StandardCharsets.UTF_8));
        terminal.getOutputStream().flush();
    }

    /** Waits for the next output that matches, and returns it. */
    String expect(String regex) {
        Matcher output = Pattern.compile(regex).matcher("");
        Awaitility.await().atMost(ParleyProcess.PATIENCE).until(this::screen, text -> output.reset(text)
                .find(position));
        position = output.end();
        return output.group();
    }

    String screen() {
        try {
            return Files.readString(screen, StandardCharsets.ISO_8859_1);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    @Override
    public void close() {
        terminal.descendants().forEach(ProcessHandle::destroyForcibly);
        terminal.destroyForcibly();
    }
}
