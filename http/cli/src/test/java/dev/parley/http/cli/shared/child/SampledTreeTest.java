package dev.parley.http.cli.shared.child;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Jobs as they run on a system without {@code /proc}. */
@Timeout(120)
final class SampledTreeTest {
    private static final Duration LONG = Duration.ofMinutes(5);

    /** The child ignores SIGTERM and closes the liveness pipe, so only a sample can find it. */
    private static final String STUBBORN_CHILD =
            "trap '' TERM; sleep 300 7>&- & trap - TERM; echo $! >new; mv new child; wait";

    @TempDir
    Path directory;

    @Test
    void aChildIsWaitedForAndKilledAfterItsParentHasEnded() throws Exception {
        try (ChildProcess job = start(STUBBORN_CHILD)) {
            ProcessHandle child = awaitChild();

            job.tree().signal("TERM");
            assertEquals(143, job.exitCode());
            assertFalse(job.stop("TERM", Duration.ofMillis(200)));

            job.tree().kill();
            await(() -> !job.tree().isRunning());
            assertFalse(ProcessTree.isRunning(child));
        }
    }

    @Test
    void anOrphanThatNoSampleHasSeenKeepsTheJobRunning() throws Exception {
        Path hold = Files.createFile(directory.resolve("hold"));
        try (ChildProcess job = start("trap '' TERM; sleep 0.1; while [ -e hold ]; do sleep 0.1; done & exit 3")) {
            assertEquals(3, job.exitCode());
            assertFalse(job.stop("TERM", Duration.ofMillis(200)));

            Files.delete(hold);
            await(() -> !job.tree().isRunning());
        }
    }

    @Test
    void theWatchdogKillsTheSampledProcesses() throws Exception {
        try (ChildProcess job = start(STUBBORN_CHILD)) {
            ProcessHandle child = awaitChild();
            job.tree().refresh();

            job.tree().killAfter(Duration.ZERO);

            await(() -> job.hasExited() && !ProcessTree.isRunning(child));
        }
    }

    @Test
    void theWatchdogGetsTimeoutsThatBash3Accepts() throws Exception {
        try (ChildProcess job = start("true")) {
            assertEquals("28", job.tree().seconds(Duration.ofMillis(28_900)));
            assertEquals("1", job.tree().seconds(Duration.ofMillis(300)));
        }
    }

    private ChildProcess start(String script) throws IOException {
        String quiet = "exec </dev/null >/dev/null 2>&1; cd \"$0\"; " + script;
        return ChildProcess.sampledJob(List.of("sh", "-c", quiet, directory.toString()), System.getenv(), () -> LONG);
    }

    private ProcessHandle awaitChild() throws IOException, InterruptedException {
        Path file = directory.resolve("child");
        await(() -> Files.exists(file));
        return ProcessHandle.of(Long.parseLong(Files.readString(file).strip())).orElseThrow();
    }

    private static void await(BooleanSupplier condition) throws InterruptedException {
        while (!condition.getAsBoolean()) {
            Thread.sleep(20);
        }
    }
}
