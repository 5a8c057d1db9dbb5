package dev.parley.http.cli;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.cli.console.ExitCode;
import dev.parley.http.cli.console.StandardOutput;
import dev.parley.http.cli.console.StreamKind;
import dev.parley.http.cli.console.Terminal;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

/** One run of a command line in this process, on a thread of its own. Closing it stops a command that keeps running. */
final class CommandRun implements AutoCloseable {
    static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private final FutureTask<Integer> exitCode;
    private final Thread thread;

    /** @param line the arguments, separated by single spaces */
    CommandRun(Map<String, String> environment, String line, byte[] input) {
        this(environment, line, new ByteArrayInputStream(input));
    }

    CommandRun(Map<String, String> environment, String line, InputStream input) {
        var terminal =
                Terminal.of(input, StreamKind.OTHER, new StandardOutput(out, StreamKind.OTHER), err, environment);
        List<String> words = List.of(line.split(" ", -1));
        exitCode = new FutureTask<>(() -> CommandTree.of(terminal, words).run(words.toArray(String[]::new)));
        thread = Thread.ofPlatform().daemon().start(exitCode);
    }

    CommandRun(int port, String line, byte[] input) {
        this(Map.of("PARLEY_ENDPOINT", "127.0.0.1:" + port), line, input);
    }

    /** Waits for the command to end. */
    int exitCode() {
        return assertDoesNotThrow(() -> exitCode.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS));
    }

    /** Waits for the command to succeed, and returns its output. */
    String output() {
        assertEquals(ExitCode.OK, exitCode(), this::errors);
        return outputSoFar();
    }

    String outputSoFar() {
        return out.toString(StandardCharsets.UTF_8);
    }

    /** Waits until the command has printed this many whole lines, and returns the last of them. */
    String awaitLine(int number) {
        await().atMost(TIMEOUT)
                .until(() -> outputSoFar().chars().filter(unit -> unit == '\n').count() >= number);
        return outputSoFar().lines().toList().get(number - 1);
    }

    String errors() {
        return err.toString(StandardCharsets.UTF_8);
    }

    void assertFails(int expectedExitCode, String message) {
        assertEquals(expectedExitCode, exitCode(), this::errors);
        assertTrue(errors().contains(message), this::errors);
    }

    @Override
    public void close() {
        thread.interrupt();
        exitCode();
    }
}
