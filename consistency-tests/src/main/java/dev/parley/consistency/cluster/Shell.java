package dev.parley.consistency.cluster;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Runs commands on this machine, for up to 60 s each. */
public final class Shell {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private Shell() {}

    /**
     * The result of a command.
     *
     * @param output standard output and errors
     */
    public record Ended(int exit, String output) {}

    /** Runs a command and returns its output. Throws a {@link ClusterException} when it fails. */
    static String run(List<String> command) {
        return check(command, end(command));
    }

    private static String check(List<String> command, Ended ended) {
        if (ended.exit() != 0) {
            throw new ClusterException(command + " failed with exit code " + ended.exit() + ": "
                    + ended.output().strip());
        }
        return ended.output();
    }

    /** As {@link #run}, but returns only the standard output, which warnings could otherwise interrupt in the middle of a line. */
    static String output(List<String> command) {
        try {
            Path output = Files.createTempFile("parley-output", ".txt");
            try {
                check(
                        command,
                        end(new ProcessBuilder(command).redirectOutput(output.toFile()), Process::getErrorStream));
                return Files.readString(output);
            } finally {
                Files.delete(output);
            }
        } catch (IOException failed) {
            throw new ClusterException("the output of " + command + " could not be read", failed);
        }
    }

    /** Runs a command and returns its result, also when it fails. */
    public static Ended end(List<String> command) {
        return end(new ProcessBuilder(command).redirectErrorStream(true), Process::getInputStream);
    }

    private static Ended end(ProcessBuilder builder, Function<Process, InputStream> captured) {
        List<String> command = builder.command();
        try {
            Process process = builder.start();
            process.getOutputStream().close();
            String output = new String(captured.apply(process).readAllBytes(), StandardCharsets.UTF_8);
            if (!process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
                process.destroyForcibly();
                throw new ClusterException(command + " did not finish within " + TIMEOUT.toSeconds() + " s");
            }
            return new Ended(process.exitValue(), output);
        } catch (IOException notStarted) {
            throw new ClusterException(command + " could not be run", notStarted);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new ClusterException(command + " was interrupted", interrupted);
        }
    }
}
