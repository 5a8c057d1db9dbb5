package dev.parley.http.cli.lock;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.cli.fixture.CommandRun;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.StreamKind;
import dev.parley.http.server.TestServer;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands that run with the variables which a real {@code parley lock} has given to its program. */
final class FencedCommandsTest {
    private final TestServer server = TestServer.start();
    private final Map<String, String> outside = Map.of("PARLEY_ENDPOINT", "127.0.0.1:" + server.port());
    private final List<CommandRun> jobs = new ArrayList<>();

    @TempDir
    Path directory;

    @BeforeEach
    void upgrade() {
        server.node().useNewestFormat();
    }

    @AfterEach
    void close() {
        jobs.reversed().forEach(CommandRun::close);
        server.close();
    }

    private static CommandRun run(Map<String, String> environment, String line) {
        return new CommandRun(environment, line, new byte[0]);
    }

    /** Starts a job that holds a lock until the test ends, and returns its program's variables. It does not notice a loss in that time. */
    private Map<String, String> under(Map<String, String> environment, String arguments) throws IOException {
        Path file = directory.resolve("job" + jobs.size());
        List<String> words = new ArrayList<>(List.of(("lock --ttl 24h " + arguments + " -- sh -c").split(" ")));
        words.add(
                "printf '%s\\n' \"$PARLEY_FENCE\" \"$PARLEY_HELD\" >\"$0.new\"; mv \"$0.new\" \"$0\"; exec sleep 600");
        words.add(file.toString());
        jobs.add(new CommandRun(environment, words));
        await().atMost(CommandRun.TIMEOUT).until(() -> Files.exists(file));
        List<String> values = Files.readAllLines(file);
        return with(with(environment, "PARLEY_FENCE", values.get(0)), "PARLEY_HELD", values.get(1));
    }

    private static Map<String, String> with(Map<String, String> environment, String variable, String value) {
        Map<String, String> changed = new HashMap<>(environment);
        changed.put(variable, value);
        return changed;
    }

    private void lose(Map<String, String> job) {
        String holder = job.get("PARLEY_FENCE").replace(":", "/holders/");
        assertEquals(204, server.delete("/v1/locks/" + holder).status());
    }

    private String log() {
        return server.node().replica().log().orElseThrow().toString();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "kv put k v",
                "kv del --prefix k/",
                "config set orders/prod/pool 1",
                "lease grant 1m",
                "user put bob"
            })
    void aWriteIsRefusedOnceTheLockIsLost(String line) throws IOException {
        Map<String, String> job = under(outside, "nightly");
        lose(job);
        long revision = server.revision();

        CommandRun write = run(job, line);

        write.assertFails(ExitCode.FAILED, "The lock nightly was lost");
        assertTrue(write.errors().contains("This request changed nothing."), write::errors);
        assertEquals(revision, server.revision());
    }

    @Test
    void aLoadStopsAtTheFirstFencedLine() throws IOException {
        Map<String, String> job = under(outside, "nightly");
        lose(job);
        String lines = "{\"put\":{\"key\":\"k\",\"value\":\"v\"}}\n".repeat(3);

        var load = new CommandRun(job, "kv load", lines.getBytes(StandardCharsets.UTF_8));

        load.assertFails(ExitCode.FAILED, "a lock was lost, so the load has stopped: 0 applied");
        assertEquals(2, load.errors().lines().count(), load::errors);
    }

    @Test
    void onlyTheHolderWritesAGuardedKey() throws IOException {
        server.put("/v1/locks/printer/guards/spool", "{\"prefix\":\"spool/\"}");
        run(outside, "kv put spool/a 1").assertFails(ExitCode.FAILED, "under parley lock, or add --fence");
        Map<String, String> job = under(outside, "printer");

        String lease = run(job, "lease grant 1h").output().strip();
        run(job, "kv put spool/a 1 --lease " + lease).output();
        run(job, "kv put spool/b 1 --no-fence").assertFails(ExitCode.FAILED, "guarded by the lock printer");
        run(outside, "kv put spool/b 1 --fence " + job.get("PARLEY_FENCE")).output();
        run(job, "lease revoke " + lease).output();

        assertEquals(404, server.get("/v1/kv/spool/a").status());
    }

    @Test
    void theOuterLockFencesTooAndCleaningUpStillWorks() throws IOException {
        Map<String, String> outer = under(outside, "outer");
        Map<String, String> inner = under(outer, "inner");
        assertTrue(inner.get("PARLEY_FENCE").matches("inner:\\d+"), inner::toString);
        String lease = run(inner, "lease grant 1h").output().strip();
        String token = run(inner, "locks acquire third").output().strip();
        Map<String, String> detached = under(outer, "detached --no-fence");

        lose(outer);

        run(inner, "kv put k v").assertFails(ExitCode.FAILED, "The lock outer was lost");
        run(inner, "kv put k v --no-fence --fence third:" + token).output();
        run(detached, "kv put k v").output();
        assertEquals("v", run(inner, "kv get k").output().strip());
        run(inner, "lease keep-alive --once " + lease).output();
        run(inner, "lease revoke " + lease).output();
        run(inner, "locks release third " + token).output();
    }

    @Test
    void aClusterIsRecognizedAtAnotherAddress() throws IOException {
        Map<String, String> job = under(outside, "nightly");
        String put = "kv put guarded/k v --endpoint http://localhost:" + server.port();
        server.put("/v1/locks/nightly/guards/g", "{\"prefix\":\"guarded/\"}");

        run(job, put).output();
        lose(job);
        run(job, put).assertFails(ExitCode.FAILED, "was lost");
    }

    @Test
    void aTokenMeansNothingInAnotherCluster() throws IOException {
        try (TestServer other = TestServer.start()) {
            other.node().useNewestFormat();
            Map<String, String> job = with(under(outside, "nightly"), "PARLEY_ENDPOINT", "127.0.0.1:" + other.port());
            String token = run(job, "locks acquire nightly --ttl 1h").output().strip();
            assertEquals(job.get("PARLEY_FENCE"), "nightly:" + token);
            other.put("/v1/locks/nightly/guards/g", "{\"prefix\":\"guarded/\"}");

            run(job, "kv put guarded/k v").assertFails(ExitCode.FAILED, "guarded by");
            run(job, "lock nightly --wait 1ms -- true").assertFails(ExitCode.FAILED, "another client holds");
            run(job, "locks release nightly " + token).output();
            run(job, "kv put k v").output();
        }
    }

    @Test
    void aProcessFencesItsProgramButAStrayTokenDoesNot() {
        run(with(with(outside, "PARLEY_TOKEN", "7"), "PARLEY_PROCESS", "web"), "kv put k v")
                .output();
        run(with(outside, "PARLEY_HELD", "process/web:7@" + UUID.randomUUID()), "kv put k v")
                .output();

        Map<String, String> program = with(outside, "PARLEY_HELD", "process/web:7@" + log());
        run(program, "kv put k v").assertFails(ExitCode.FAILED, "The process web was lost");
        run(program, "locks acquire web").assertFails(ExitCode.FAILED, "The process web was lost");
        run(program, "locks acquire other").output();
    }

    @Test
    void aFenceFromAnUnknownClusterIsSent() {
        run(with(outside, "PARLEY_FENCE", "nightly:7"), "kv put k v").assertFails(ExitCode.FAILED, "--no-fence");
        run(with(outside, "PARLEY_FENCE", ""), "kv put k v").output();
        run(with(outside, "PARLEY_FENCE", "nightly:"), "kv put k v").assertFails(ExitCode.USAGE, "PARLEY_FENCE");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "nightly", "nightly:", ":7", "nightly:0", "a:1,", "a%:1"})
    void aMalformedFenceWritesNothing(String fence) {
        run(outside, "kv put k v --fence=" + fence).assertFails(ExitCode.USAGE, "--fence");
        assertEquals(404, server.get("/v1/kv/k").status());
    }

    @Test
    void onlyAnInheritedFenceIsLeftOutOfARequestThatCannotBeFenced() throws IOException {
        Map<String, String> job = under(outside, "rolling");
        CommandRun plain = run(outside, "members promote n9");
        CommandRun inherited = run(job, "members promote n9");

        assertEquals(plain.exitCode(), inherited.exitCode());
        assertEquals(plain.errors(), inherited.errors());
        assertFalse(plain.errors().contains("fence"), plain::errors);
        run(job, "members promote n9 --fence " + job.get("PARLEY_FENCE"))
                .assertFails(ExitCode.FAILED, "cannot be fenced");
    }

    @Test
    void noFenceIsDroppedToFitTheLimit() {
        String many =
                IntStream.rangeClosed(1, 17).mapToObj(n -> "l" + n + ":" + n).collect(Collectors.joining(","));

        run(with(outside, "PARLEY_FENCE", many), "kv put k v").assertFails(ExitCode.USAGE, "at most 16");
        run(with(outside, "PARLEY_FENCE", many.replace(",l17:17", "")), "kv put k v")
                .assertFails(ExitCode.FAILED, "was lost");
    }

    @Test
    void aNestedLockFailsAtOnceUntilTheOuterOneIsLost() throws IOException {
        Map<String, String> outer = under(outside, "nightly");
        Map<String, String> job = under(outer, "between");
        run(job, "lock nightly -- true").assertFails(ExitCode.FAILED, "already holds the lock nightly");
        run(job, "locks acquire nightly --wait 1h").assertFails(ExitCode.FAILED, "already holds");
        run(job, "locks acquire nightly --wait 0s").assertFails(ExitCode.FAILED, "another client holds");

        lose(outer);
        String successor =
                run(outside, "locks acquire nightly --ttl 1h").output().strip();
        CommandRun waiting = run(job, "lock nightly -- true");
        await().atMost(CommandRun.TIMEOUT)
                .until(() ->
                        !server.get("/v1/locks/nightly").json().path("waiting").isEmpty());
        run(outside, "locks release nightly " + successor).output();
        waiting.output();
    }

    @Test
    void aNestedSemaphoreFailsOnlyIfItsCallersHoldAllPermits() throws IOException {
        Map<String, String> both = under(under(outside, "pool --limit 2"), "pool --limit 2");

        run(both, "lock pool --limit 2 -- true").assertFails(ExitCode.FAILED, "already holds the semaphore pool");
    }

    @ParameterizedTest
    @ValueSource(strings = {"lock nightly --limit 2", "locks acquire nightly --limit 2", "election campaign nightly"})
    void anotherKindIsToldHowTheNameIsHeld(String line) throws IOException {
        Map<String, String> job = under(outside, "nightly");
        String program = line.startsWith("lock ") ? " -- true" : "";

        run(job, line + program).assertFails(ExitCode.FAILED, "already holds the lock nightly");
        run(outside, line + " --wait 0s" + program).assertFails(ExitCode.FAILED, "its name is held as a lock");
        try (var waiting =
                new CommandRun(outside, line + program, InputStream.nullInputStream(), StreamKind.TERMINAL)) {
            await().atMost(CommandRun.TIMEOUT).until(() -> waiting.errors().contains("whose name is held as a lock"));
        }
    }
}
