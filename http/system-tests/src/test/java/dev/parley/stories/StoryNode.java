package dev.parley.stories;

import dev.parley.fixture.TestProgram;
import dev.parley.http.TestPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/** A node in a process of its own, with an empty data directory. Killed with its children when closed. */
final class StoryNode implements AutoCloseable {
    private static final Duration START_MAX = Duration.ofSeconds(300);

    /** What the stories expect to be configured. */
    private static final List<String> SETTINGS = List.of(
            "--node.labels=zone=a",
            "--cors.origins=https://app.example",
            "--processes.commands=say=[\"/bin/echo\",\"{words}\"]");

    private final Process process;
    private final int port;

    private StoryNode(Process process, int port) {
        this.process = process;
        this.port = port;
    }

    /** Returns when the node serves. */
    static StoryNode start(Path directory, List<String> moreSettings) throws IOException {
        int port = TestPorts.free(1);
        Path out = directory.resolve("out");
        List<String> command = new ArrayList<>(TestProgram.CURRENT.java());
        command.addAll(List.of("dev", "--port", Integer.toString(port), "--data", "data"));
        command.addAll(SETTINGS);
        command.addAll(moreSettings);
        var builder = new ProcessBuilder(command).directory(directory.toFile());
        builder.environment().keySet().removeIf(name -> name.startsWith("PARLEY_"));
        builder.redirectErrorStream(true).redirectOutput(out.toFile());
        // The roots of the audit log would take a revision in the middle of a story whenever the replay is slow.
        builder.environment().put("JDK_JAVA_OPTIONS", "-Dparley.audit-roots.seconds=86400");
        var node = new StoryNode(builder.start(), port);
        long deadline = System.nanoTime() + START_MAX.toNanos();
        while (Files.readString(out).lines().noneMatch(line -> line.startsWith("try "))) {
            if (!node.process.isAlive() || System.nanoTime() > deadline) {
                node.close();
                throw new IOException("The node did not start: " + Files.readString(out));
            }
            LockSupport.parkNanos(20_000_000);
        }
        return node;
    }

    int port() {
        return port;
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
