package dev.parley.released;

import dev.parley.fixture.TestProgram;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** A program in a process of its own. Killed with its children when closed. */
final class ReleasedCommandLineProcess implements AutoCloseable {
    private static final int PATIENCE_SECONDS = 180;

    private final Process process;
    private final Path err;

    private ReleasedCommandLineProcess(Process process, Path err) {
        this.process = process;
        this.err = err;
    }

    /**
     * Starts a class in a directory, where the file {@code err-N} gets what it writes to standard error.
     *
     * @param environment in place of all variables that begin with PARLEY_
     */
    static ReleasedCommandLineProcess start(
            String classPath, String main, Path directory, Map<String, String> environment, List<String> arguments) {
        List<String> command = TestProgram.java(classPath, main);
        command.addAll(arguments);
        try {
            Path err = Files.createTempFile(directory, "err-", "");
            var builder =
                    new ProcessBuilder(command).directory(directory.toFile()).redirectError(err.toFile());
            builder.environment().keySet().removeIf(name -> name.startsWith("PARLEY_"));
            builder.environment().putAll(environment);
            return new ReleasedCommandLineProcess(builder.start(), err);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    Process process() {
        return process;
    }

    /** Reads lines of standard output up to one that begins so. */
    void awaitLine(String beginning) throws IOException {
        String line;
        do {
            line = process.inputReader().readLine();
            if (line == null) {
                throw new IOException("It ended before it said " + beginning + ": " + Files.readString(err));
            }
        } while (!line.startsWith(beginning));
    }

    /** @return the exit code */
    int awaitExit() throws InterruptedException {
        if (!process.waitFor(PATIENCE_SECONDS, TimeUnit.SECONDS)) {
            throw new IllegalStateException("It still runs after " + PATIENCE_SECONDS + " s.");
        }
        return process.exitValue();
    }

    @Override
    public void close() {
        List<ProcessHandle> children = process.descendants().toList();
        process.destroyForcibly();
        children.forEach(ProcessHandle::destroyForcibly);
        process.onExit().join();
        children.forEach(child -> child.onExit().join());
    }
}
