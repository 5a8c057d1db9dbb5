package dev.parley.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.fixture.ParleyProcess;
import dev.parley.http.server.LocalNode;
import dev.parley.store.command.LeaseCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** However {@code parley lock} ends, no process of its job is left for the next holder to meet. */
@Tag("extended")
@Execution(ExecutionMode.CONCURRENT)
final class LockedJobProcessTest {
    /** Prints the ids of a shell, its child, an orphan, and an orphan without its session and environment. All of them ignore SIGTERM. */
    private static final String STUBBORN_JOB = """
        trap '' TERM
        sleep 600 >&- 2>&- &
        echo $$ $! $(sleep 600 >&- 2>&- & echo $!) $(setsid env -i sh -c 'echo $$; exec sleep 600 >&- 2>&-' &)
        until [ -e finish ]; do sleep 0.2; done
        exit 3
        """;

    private final LocalNode node = new LocalNode();

    @TempDir
    Path directory;

    @AfterEach
    void stopNode() {
        node.close();
    }

    @Test
    void aJobThatIgnoresSigtermIsKilledBeforeTheLockIsReleased() throws Exception {
        try (ParleyProcess lock = lock(STUBBORN_JOB, "--stop-timeout=1s")) {
            List<String> pids = awaitProcesses(lock);

            signal("TERM", lock);

            ParleyProcess.await("the release", () -> !isHeld());
            assertEquals(List.of(), running(pids));
            assertEquals(143, lock.awaitExit(ParleyProcess.PATIENCE));
            assertTrue(
                    lock.err().toString().contains("did not stop within --stop-timeout"),
                    lock.err().toString());
        }
    }

    @Test
    void processesThatAJobLeavesBehindEndBeforeTheLockIsReleased() throws Exception {
        try (ParleyProcess lock = lock(STUBBORN_JOB, "--stop-timeout=1s")) {
            List<String> pids = awaitProcesses(lock);

            Files.createFile(directory.resolve("finish"));

            ParleyProcess.await("the release", () -> !isHeld());
            assertEquals(List.of(), running(pids));
            assertEquals(3, lock.awaitExit(ParleyProcess.PATIENCE));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"KILL", "STOP"})
    void theWatchdogKillsTheJobOfACommandThatCannot(String signal) throws Exception {
        try (ParleyProcess lock = lock(STUBBORN_JOB, "--ttl=15s")) {
            List<String> pids = awaitProcesses(lock);

            signal(signal, lock);

            ParleyProcess.await("the end of " + pids, () -> running(pids).isEmpty());
        }
    }

    @Test
    void theGracePeriodEndsWithTheLock() {
        try (ParleyProcess lock = lock(STUBBORN_JOB, "--stop-timeout=1h")) {
            List<String> pids = awaitProcesses(lock);

            node.submit(new LeaseCommand.RevokeLease(1));

            assertEquals(1, lock.awaitExit(ParleyProcess.PATIENCE));
            assertEquals(List.of(), running(pids));
        }
    }

    @Test
    void aStepCleansUpUnderTheLockAfterItsScriptHasEnded() throws Exception {
        Files.writeString(directory.resolve("step"), """
            trap 'sleep 3; echo cleaning; until [ -e finish ]; do sleep 0.2; done; echo clean; exit' TERM
            echo started
            while :; do sleep 0.2; done
            """);
        try (ParleyProcess lock = lock("sh step; echo next step", "--stop-timeout=1h")) {
            lock.awaitLine("started"::equals);

            signal("TERM", lock);
            lock.awaitLine("cleaning"::equals);
            assertTrue(isHeld());
            Files.createFile(directory.resolve("finish"));

            assertEquals(143, lock.awaitExit(ParleyProcess.PATIENCE));
            assertEquals(List.of("started", "cleaning", "clean"), lock.out());
        }
    }

    private ParleyProcess lock(String script, String option) {
        return ParleyProcess.start(
                directory, "lock", "job", option, "--endpoint", node.url(), "--", "sh", "-c", script);
    }

    private boolean isHeld() {
        return !node.get("/v1/locks/job").contains("\"holders\":[]");
    }

    private static List<String> awaitProcesses(ParleyProcess lock) {
        List<String> pids = List.of(lock.awaitLine(line -> true).split(" "));
        assertEquals(4, running(pids).size());
        return pids;
    }

    private static List<String> running(List<String> pids) {
        return pids.stream().filter(RunProcessTest::isRunning).toList();
    }

    /** Unlike {@link Process#destroy}, this leaves the command's output open. */
    private static void signal(String name, ParleyProcess lock) throws IOException, InterruptedException {
        assertEquals(
                0,
                new ProcessBuilder("sh", "-c", "kill -s " + name + " " + lock.pid())
                        .start()
                        .waitFor());
    }
}
