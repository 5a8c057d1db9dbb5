package dev.parley.released;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * {@code parley run} of some build, with a program that notes the values that it is started with. Values are written as
 * {@code POOL-TIMEOUT}, such as {@code 2-1}.
 */
final class ReleasedDataInstance implements AutoCloseable {
    private static final String PROGRAM = "echo $$ > pid; echo $POOL-$TIMEOUT >> ran; exec sleep 3600";
    private static final String READY = "test ! -e unready-$POOL-$TIMEOUT";

    private final String name;
    private final Path directory;
    private final ReleasedDataNode run;

    /**
     * @param directory is created, and its name is the client's name
     * @param target the application and its environments, such as {@code orders/prod,eu}
     */
    ReleasedDataInstance(Path directory, String classPath, String endpoints, String target, String label)
            throws IOException {
        this.name = directory.getFileName().toString();
        this.directory = Files.createDirectories(directory);
        Files.createFile(directory.resolve("ran"));
        run = ReleasedDataNode.start(
                classPath,
                0,
                directory.resolve("out"),
                "run",
                target.substring(0, target.indexOf('/')),
                "--env=" + target.substring(target.indexOf('/') + 1),
                "--instance=" + name + "," + label,
                "--endpoint=" + endpoints,
                "--splay=0s",
                "--ready=" + READY,
                "--ready-timeout=10m",
                "--",
                "sh",
                "-c",
                PROGRAM);
    }

    String name() {
        return name;
    }

    /** The values of each start of the program, oldest first. */
    List<String> ran() {
        return lines("ran");
    }

    boolean runs(String values) {
        List<String> ran = ran();
        return !ran.isEmpty() && ran.getLast().equals(values);
    }

    void awaitRunning(String values) {
        run.awaitWhileAlive("start of " + name + " with " + values, () -> runs(values));
    }

    /** A program that has not started with these values yet stays on trial, and one that is healthy with them fails. */
    void makeUnready(String values) throws IOException {
        Files.createFile(directory.resolve("unready-" + values));
    }

    void makeReady(String values) throws IOException {
        Files.delete(directory.resolve("unready-" + values));
    }

    void killProgram() {
        ProcessHandle.of(Long.parseLong(lines("pid").getFirst())).orElseThrow().destroyForcibly();
    }

    private List<String> lines(String file) {
        try {
            return Files.readAllLines(directory.resolve(file));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** The watchdog of {@code run} then kills the program. */
    @Override
    public void close() {
        run.close();
    }
}
