package dev.parley.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.fixture.ParleyProcess;
import dev.parley.http.server.TestServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What only a JVM of its own can show of {@code parley run}: the signals that it receives. */
@Tag("extended")
public final class RunProcessTest {
    private static TestServer server;

    @TempDir
    Path directory;

    @BeforeAll
    static void startNode() {
        server = TestServer.start();
    }

    @AfterAll
    static void stopNode() {
        server.close();
    }

    @Test
    void signalsArePassedOnAndRunExitsAsTheProgramDoes() throws Exception {
        try (ParleyProcess run =
                run("trap 'echo usr1' USR1; trap 'exit 7' TERM; echo up; while :; do sleep 600 & wait; done")) {
            run.awaitLine("up"::equals);

            new ProcessBuilder("sh", "-c", "kill -s USR1 " + run.pid()).start().waitFor();
            run.awaitLine("usr1"::equals);
            run.terminate();

            assertEquals(7, run.awaitExit(ParleyProcess.PATIENCE));
        }
    }

    @Test
    void nothingOfTheProgramOutlivesAKilledRun() {
        // One child leaves the process group, and another drops its environment.
        try (ParleyProcess run = run("setsid sleep 600 & a=$!; env -i sleep 600 & echo $$ $a $!; wait")) {
            List<String> pids = List.of(run.awaitLine(line -> true).split(" "));
            ParleyProcess.await(
                    "three processes",
                    () -> pids.stream().filter(RunProcessTest::isRunning).count() == 3);

            run.kill();

            ParleyProcess.await("end of " + pids, () -> pids.stream().noneMatch(RunProcessTest::isRunning));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aProcessWithoutTheMarkEndsWithTheMarkedLeaderOfItsGroup(boolean killed) {
        try (ParleyProcess run = run("setsid sh -c 'env -i sh -c \"echo \\$\\$; exec sleep 600\" & wait' & wait")) {
            String pid = run.awaitLine(line -> true);
            assertTrue(isRunning(pid));

            if (killed) {
                run.kill();
            } else {
                run.terminate();
            }

            ParleyProcess.await("end of " + pid, () -> !isRunning(pid));
        }
    }

    private ParleyProcess run(String script) {
        String node = "127.0.0.1:" + server.port();
        return ParleyProcess.start(directory, "run", "app", "--endpoint", node, "--", "sh", "-c", script);
    }

    /** An orphan stays a zombie where the first process of the machine reaps none. */
    public static boolean isRunning(String pid) {
        try {
            return !Files.readString(Path.of("/proc", pid, "stat")).contains(") Z ");
        } catch (IOException gone) {
            return false;
        }
    }
}
