package dev.parley.consistency.workload;

import dev.parley.consistency.cluster.Polling;
import dev.parley.consistency.json.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** A running client program, whose output is kept in files. */
public record ClientProcess(Process process, Path outputFile, Path errorFile) implements AutoCloseable {

    static ClientProcess start(ProcessBuilder builder, Path directory) {
        try {
            Path output = Files.createTempFile(directory, "client", ".out");
            Path errors = Files.createTempFile(directory, "client", ".err");
            Process process = builder.redirectOutput(output.toFile())
                    .redirectError(errors.toFile())
                    .start();
            return new ClientProcess(process, output, errors);
        } catch (IOException notStarted) {
            throw new UncheckedIOException(notStarted);
        }
    }

    /** Parses the complete lines of a file to which a process may still be appending. */
    static List<Json> jsonLines(Path file) {
        String text = read(file);
        return text.substring(0, text.lastIndexOf('\n') + 1)
                .lines()
                .map(Store::value)
                .toList();
    }

    private static String read(Path file) {
        try {
            return Files.exists(file) ? new String(Files.readAllBytes(file), StandardCharsets.UTF_8) : "";
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    public List<Json> output() {
        return jsonLines(outputFile);
    }

    public String printed() {
        return read(outputFile);
    }

    public String errors() {
        return read(errorFile).strip();
    }

    public boolean hasEnded() {
        return !process.isAlive();
    }

    /** Waits for the program to end, and returns whether it did so in time and with exit code 0. */
    public boolean succeedsWithin(Duration timeout) {
        return Polling.await(this::hasEnded, timeout) && process.exitValue() == 0;
    }

    @Override
    public void close() {
        if (process.isAlive()) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly().onExit().join();
        }
    }
}
