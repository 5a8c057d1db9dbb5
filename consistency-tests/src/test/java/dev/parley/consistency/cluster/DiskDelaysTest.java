package dev.parley.consistency.cluster;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.consistency.cluster.DiskDelays.Calls;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.Timeout.ThreadMode;
import org.junit.jupiter.api.io.TempDir;

/** Loads the library into a small JVM that makes file calls on request. The test needs a C compiler. */
@Tag("extended")
@Timeout(value = 120, threadMode = ThreadMode.SEPARATE_THREAD)
class DiskDelaysTest {
    @TempDir
    private Path directory;

    private Path data;
    private DiskDelays delays;
    private Process process;
    private PrintStream requests;
    private BufferedReader responses;

    /** Performs each line of its input, such as "write tables/1" or "sync tables/1", and then echoes the line. */
    static final class FileCalls {
        public static void main(String[] arguments) throws IOException {
            var input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
            for (String line = input.readLine(); line != null; line = input.readLine()) {
                if (line.equals("write stderr")) {
                    System.err.println("x");
                } else {
                    Path file = Path.of(line.substring(line.indexOf(' ') + 1));
                    try (var channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                        if (line.startsWith("write")) {
                            channel.write(ByteBuffer.wrap(new byte[] {'x'}), 0);
                        } else {
                            channel.force(false);
                        }
                    }
                }
                System.out.println(line);
            }
        }
    }

    @BeforeEach
    void start() throws IOException {
        Path control = directory.resolve("control");
        data = directory.toRealPath().resolve("data");
        Files.createDirectories(data.resolve("tables"));
        delays = DiskDelays.install(control, data);
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        var builder = new ProcessBuilder(java, "-cp", System.getProperty("java.class.path"), FileCalls.class.getName());
        DiskDelays.preload(builder.environment(), control);
        process = builder.directory(data.toFile())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        requests = new PrintStream(process.getOutputStream(), true, StandardCharsets.UTF_8);
        responses = process.inputReader(StandardCharsets.UTF_8);
        completes("write started");
    }

    @AfterEach
    void stop() throws InterruptedException {
        process.destroyForcibly().waitFor();
    }

    private void completes(String call) throws IOException {
        requests.println(call);
        assertEquals(call, responses.readLine());
    }

    private void blocksUntilHealed(String call, String file) throws IOException {
        requests.println(call);
        await().atMost(Duration.ofMinutes(1)).during(Duration.ofMillis(200)).until(() -> delays.delayedCalls()
                .equals(List.of(file)));
        assertFalse(responses.ready());
        delays.heal();
        assertEquals(call, responses.readLine());
    }

    @Test
    void aStallBlocksOnlyItsKindOfFileAndLosesNothing() throws IOException {
        delays.stall(NodeFiles.TABLES, Calls.WRITES_AND_FSYNCS);
        completes("write parley.log");
        completes("write stderr");
        blocksUntilHealed("write tables/1", "tables/1");
        assertEquals("x", Files.readString(data.resolve("tables/1")));
    }

    @Test
    void aStallOfFsyncsLetsWritesPass() throws IOException {
        delays.stall(NodeFiles.ALL, Calls.FSYNCS);
        completes("write tables/1");
        completes("sync ../outside");
        blocksUntilHealed("sync tables/1", "tables/1");
    }

    @Test
    void theLogIncludesStandardError() throws IOException {
        delays.stall(NodeFiles.LOG, Calls.WRITES_AND_FSYNCS);
        completes("write tables/1");
        blocksUntilHealed("write stderr", "stderr");
    }

    @Test
    void aSlowFsyncCompletesAfterItsDelay() throws IOException {
        delays.slowFsyncs(Duration.ofMillis(300));
        completes("write tables/1");
        long begun = System.nanoTime();
        completes("sync tables/1");
        assertTrue(System.nanoTime() - begun >= Duration.ofMillis(300).toNanos());
        assertEquals(List.of("tables/1"), delays.delayedCalls());
    }
}
