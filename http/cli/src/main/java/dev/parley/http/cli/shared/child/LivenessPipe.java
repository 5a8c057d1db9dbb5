package dev.parley.http.cli.shared.child;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;

/**
 * Shows whether any process of a job is still running, without knowing the processes. Each of them inherits the writing end of a pipe,
 * whose reader reaches the end only when the last of them has exited or closed the descriptor. Thread-safe.
 *
 * <p>Java passes only the standard streams to a child, so the pipe has a name, and a shell opens it.
 */
final class LivenessPipe {
    private final Path path = Path.of(System.getProperty("java.io.tmpdir"), "parley-job-" + UUID.randomUUID());

    /** Keeps the reader from reaching the end before the job has opened the pipe. */
    private final RandomAccessFile ownEnd;

    private final Thread reader;

    LivenessPipe() throws IOException {
        Process mkfifo = new ProcessBuilder(Executables.requireTool("mkfifo"), "-m", "600", path.toString()).start();
        if (mkfifo.onExit().join().exitValue() != 0) {
            throw new IOException("a named pipe cannot be created in " + path.getParent());
        }
        path.toFile().deleteOnExit();
        // Opening a pipe in one direction only would block until the other end is open.
        ownEnd = new RandomAccessFile(path.toFile(), "rw");
        var input = new FileInputStream(path.toFile());
        reader = Thread.ofPlatform().daemon().name("liveness-pipe").start(() -> drain(input));
    }

    private static void drain(InputStream input) {
        try (input) {
            while (input.read() >= 0) {
                // Only the end matters.
            }
        } catch (IOException broken) {
            // The job's known processes are still waited for.
        }
    }

    /** The words that run a program with the pipe open. Scripts tend to use the descriptors next to 3 and 9 themselves. */
    List<String> wrapper() {
        return List.of("/bin/sh", "-c", "exec 7<>\"$0\" && exec \"$@\"", path.toString());
    }

    /** Leaves the pipe to the job's processes. Call this when the job's first process has exited, or will never start. */
    void release() {
        try (ownEnd) {
            Files.deleteIfExists(path);
        } catch (IOException notDeleted) {
            // An empty pipe in the temporary directory does no harm.
        }
    }

    boolean hasWriters() {
        return reader.isAlive();
    }
}
