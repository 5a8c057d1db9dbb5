package dev.parley.released;

import dev.parley.http.cli.fixture.BusyMachine;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/** A program of Parley in a process of its own. Nothing here knows a class of the product. */
final class ReleasedDataNode implements AutoCloseable {
    /** Far more than anything takes, because the machines that run tests may be busy. */
    static final Duration PATIENCE = Duration.ofSeconds(180);

    static final String MAIN = "dev.parley.http.cli.Main";
    private static final int LINES_SHOWN = 40;
    private static final int LINE_LENGTH_SHOWN = 300;

    private final ReleasedDataClient client;
    private final Path output;
    private final Process process;

    private ReleasedDataNode(ReleasedDataClient client, Path output, Process process) {
        this.client = client;
        this.output = output;
        this.process = process;
    }

    /** The build under test. */
    static String today() {
        return System.getProperty("java.class.path");
    }

    /**
     * @param classPath of the build that is to run
     * @param port where it will serve HTTP, for a command that does
     * @param output a file that gets what it prints
     */
    static ReleasedDataNode start(String classPath, int port, Path output, String... arguments) {
        return start(classPath, MAIN, port, output, arguments);
    }

    static ReleasedDataNode start(String classPath, String main, int port, Path output, String... arguments) {
        List<String> command = ReleasedProgram.java(classPath, main);
        command.addAll(List.of(arguments));
        var builder = new ProcessBuilder(command)
                .directory(output.getParent().toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(output.toFile()));
        builder.environment().keySet().removeIf(name -> name.startsWith("PARLEY_"));
        if (classPath.equals(today())) {
            builder.environment().putAll(BusyMachine.ENVIRONMENT);
        }
        try {
            return new ReleasedDataNode(new ReleasedDataClient(port), output, builder.start());
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Waits until it serves reads and writes. */
    ReleasedDataClient ready() {
        boolean inTime = isInTime(() -> !process.isAlive() || client.isReady());
        if (!process.isAlive()) {
            throw new AssertionError("the node ended with exit code " + process.exitValue() + ": " + printed());
        }
        if (!inTime) {
            throw new AssertionError("the node was not ready within " + PATIENCE + ": " + printed());
        }
        return client;
    }

    /** Waits for something that this process must do, and shows its output if it does not. */
    void awaitWhileAlive(String what, BooleanSupplier condition) {
        if (!isInTime(() -> !process.isAlive() || condition.getAsBoolean()) || !process.isAlive()) {
            throw new AssertionError("no " + what + ": " + printed());
        }
    }

    /** Waits for its end, which must be a good one. */
    void succeed() {
        try {
            boolean ended = process.waitFor(PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
            if (!ended || process.exitValue() != 0) {
                throw new AssertionError(
                        (ended ? "exit code " + process.exitValue() : "still running") + ": " + printed());
            }
        } catch (InterruptedException interrupted) {
            throw new IllegalStateException(interrupted);
        }
    }

    /** Its output so far, without a line that it is still writing. */
    List<String> completeLines() {
        try {
            String text = new String(Files.readAllBytes(output), StandardCharsets.UTF_8);
            return text.substring(0, text.lastIndexOf('\n') + 1).lines().toList();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** The end of what it said. */
    private String printed() {
        try {
            List<String> lines = Files.readAllLines(output);
            return lines.stream()
                    .skip(Math.max(0, lines.size() - LINES_SHOWN))
                    .map(line -> line.substring(0, Math.min(line.length(), LINE_LENGTH_SHOWN)))
                    .collect(Collectors.joining("\n"));
        } catch (IOException unreadable) {
            return unreadable.toString();
        }
    }

    /** Ends it as an operator does, by SIGTERM. */
    void stop() {
        process.destroy();
        process.onExit().orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS).join();
    }

    /** SIGKILL. */
    @Override
    public void close() {
        process.destroyForcibly();
        process.onExit().join();
    }

    static void await(String what, BooleanSupplier condition) {
        if (!isInTime(condition)) {
            throw new AssertionError("no " + what + " within " + PATIENCE);
        }
    }

    static boolean isInTime(BooleanSupplier condition) {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() > deadline) {
                return false;
            }
            LockSupport.parkNanos(50_000_000);
        }
        return true;
    }
}
