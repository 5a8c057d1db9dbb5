package dev.parley.http.cli;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.client.NodeAnswer;
import dev.parley.http.cli.shared.client.NodeRequest;
import dev.parley.http.cli.shared.client.NodeUrl;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.StandardOutput;
import dev.parley.http.cli.shared.terminal.StreamKind;
import dev.parley.http.cli.shared.terminal.Terminal;
import dev.parley.http.message.Percent;
import dev.parley.http.server.LocalNode;
import dev.parley.store.command.LeaseCommand;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** Commands as somebody types them, against a node in this process. */
final class TypedCommandTest {
    private final LocalNode node = new LocalNode();
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    @TempDir
    Path directory;

    @AfterEach
    void stop() {
        node.close();
    }

    private int run(String... arguments) {
        return run(StreamKind.OTHER, out, arguments);
    }

    /** @param kind of both standard input, which has a line, and standard output */
    private int run(StreamKind kind, OutputStream to, String... arguments) {
        out.reset();
        err.reset();
        var in = new ByteArrayInputStream("typed\n".getBytes(StandardCharsets.UTF_8));
        var environment = Map.of("PARLEY_ENDPOINT", node.url().replace("http://", ""));
        var terminal = Terminal.of(in, kind, new StandardOutput(to, kind), err, environment);
        return Main.run(List.of(arguments), terminal);
    }

    private String said() {
        return err.toString(StandardCharsets.UTF_8);
    }

    @Test
    void anArgumentWithAnAtSignIsNotTheWordsOfAFile() throws IOException {
        String name = "@" + Files.writeString(directory.resolve("all"), "ann bob");

        assertEquals(ExitCode.OK, run("kv", "put", name, "1"), said());
        assertEquals("1", node.get("/v1/kv/" + Percent.encode(name)));
    }

    @Test
    void theWordsOfOtherStoresAreTakenToo() {
        assertEquals(ExitCode.OK, run("--endpoint", node.url(), "kv", "set", "k", "hello"), said());
        assertEquals("hello", node.get("/v1/kv/k"));
        assertEquals(ExitCode.OK, run("--json", "kv", "list"), said());
        assertTrue(out.toString(StandardCharsets.UTF_8).startsWith("{\"key\":\"k\""), out::toString);
        assertEquals(ExitCode.OK, run("kv", "rm", "k"), said());
        assertEquals("1\n", out.toString(StandardCharsets.UTF_8));
        assertEquals(ExitCode.OK, run("members", "ls"), said());
    }

    @Test
    void aCommandAboutOneNodeDoesNotMoveToAnother() {
        try (var other = new LocalNode()) {
            String both = "--endpoint=" + node.url() + "," + other.url();
            assertEquals(ExitCode.USAGE, run("members", "drain", "self", both));
            assertEquals(ExitCode.OK, run("doctor", both), out::toString);

            assertEquals(ExitCode.OK, run("members", "drain", "self"), said());
            assertEquals(ExitCode.FAILED, run("doctor", both), out::toString);
            assertTrue(out.toString(StandardCharsets.UTF_8).contains("is drained"), out::toString);
        }
    }

    @Test
    void aHeaderArrivesInEveryAlphabet() {
        var url = NodeUrl.parse(node.url()).orElseThrow();
        new NodeRequest(List.of(url), "PUT", "/v1/kv/k", new byte[0], Map.of("Parley-Author", "Jürgen Ł"))
                .send(NodeAnswer::read, refused -> new CommandFailure(ExitCode.FAILED, refused.toString()));

        assertTrue(node.get("/v1/history/k").contains("\"author\":\"Jürgen Ł\""), node.get("/v1/history/k"));
    }

    @Test
    @Tag("extended") // macOS has no /dev/full.
    void whatCannotBeWrittenIsAnErrorOfEveryCommand() throws IOException {
        run("kv", "put", "k", "hello");
        for (String command : List.of("kv get k", "kv get k --json", "kv ls", "status", "kv put k 2", "--help")) {
            try (var full = new FileOutputStream("/dev/full")) {
                assertEquals(ExitCode.OUTPUT_LOST, run(StreamKind.OTHER, full, command.split(" ")), command);
            }
            assertEquals("parley: cannot write to standard output: No space left on device\n", said(), command);
        }
        assertEquals("2", node.get("/v1/kv/k"));
    }

    @Test
    void aReaderThatHasEnoughEndsTheCommandWithoutAWord() {
        List<byte[]> written = new ArrayList<>();
        var head = new OutputStream() {
            @Override
            public void write(int unit) throws IOException {
                if (!written.isEmpty()) {
                    throw new IOException("Broken pipe");
                }
                written.add(new byte[] {(byte) unit});
            }
        };
        run("kv", "put", "a", "1");

        assertEquals(ExitCode.PIPE_CLOSED, run(StreamKind.PIPE, head, "kv", "ls"));
        assertEquals("", said());
    }

    @Test
    void atATerminalAValueEndsItsLineAndIsAskedFor() {
        run(StreamKind.TERMINAL, out, "kv", "put", "typed");
        assertEquals("reading the value from standard input; press Ctrl-D to finish\n", said());
        assertEquals("typed\n", node.get("/v1/kv/typed"));

        run("kv", "put", "k", "hello");
        run(StreamKind.TERMINAL, out, "kv", "get", "k");
        assertEquals("hello\n", out.toString(StandardCharsets.UTF_8));
        run(StreamKind.TERMINAL, out, "kv", "get", "typed");
        assertEquals("typed\n", out.toString(StandardCharsets.UTF_8));
        run("kv", "get", "k");
        assertArrayEquals("hello".getBytes(StandardCharsets.UTF_8), out.toByteArray());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    kv get none --json                       | 1  | 404
                    kv ls --limit 0 --json                   | 64 | 0
                    """)
    void withJsonAnErrorIsOneObject(String line, int exitCode, int status) throws IOException {
        assertEquals(exitCode, run(line.split(" ")));

        JsonNode problem = Endpoint.JSON.readTree(err.toByteArray());
        assertTrue(problem.path("title").isString(), said());
        assertEquals(status, problem.path("status").asInt());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    backup --out /no/such/directory/b           | 1  | the directory /no/such/directory does not exist
                    kv ls --limit 0                             | 64 | --limit must be 1 or more, but was 0
                    config history --limit 0                    | 64 | --limit must be 1 or more, but was 0
                    restore missing --data new                  | 1  | missing does not exist
                    verify pom.xml                              | 1  | pom.xml is not a backup
                    semaphore --help                            | 64 | unknown command semaphore; a semaphore is a lock with --limit, see: parley lock --help
                    get a                                       | 64 | unknown command get; did you mean kv get?
                    watch a                                     | 64 | unknown command watch; did you mean kv watch?
                    singleton ls                                | 64 | unknown command singleton; for supervised singletons and cron jobs, see parley process --help; for those of the libraries, run: parley election list
                    set_cluster_wide a 1                        | 64 | unknown command set_cluster_wide; to change a setting on all nodes, run: parley config set
                    help soak                                   | 64 | unknown command soak; the suite is a separate program; in a checkout, run: ./parley soak --help
                    whoami                                      | 64 | unknown command whoami; to see your user name, run: parley access show
                    process start p k --arguments {"a":1}{"b":2} | 64 | --arguments must be a JSON object, but was {"a":1}{"b":2}
                    --endpoint x                                | 64 | unknown flag --endpoint
                    kv put k v --ttl=                           | 64 | --ttl must not be empty; specify a value or omit the flag
                    kv put k v --if-revision -1                 | 64 | --if-revision must be 0 or more, but was -1
                    config ack app a 1 --rejected=              | 64 | --rejected must not be empty; specify a value or omit the flag
                    config watch --from=-5                      | 64 | --from must be 0 or more, but was -5
                    config diff 1 -5                            | 64 | <to> must be 0 or more, but was -5
                    prove k --since=                            | 64 | --since must not be empty; specify a value or omit the flag
                    kv put k --frobnicate                       | 64 | unknown flag --frobnicate; if it is a value, put -- before it
                    """)
    void theMessageNamesTheCause(String line, int exitCode, String sentence) {
        assertEquals(exitCode, run(line.split(" ")), said());
        assertEquals("parley: " + sentence, said().lines().findFirst().orElse(""));
    }

    /** Such as {@code "$(cat arguments.json)"} of a file that Windows saved. */
    @Test
    void anArgumentMayBeginWithAByteOrderMark() {
        run("process", "start", "p", "heartbeat", "--arguments", "\ufeff{\"key\":\"a\"}");
        assertFalse(said().contains("must be a JSON object"), said());
    }

    /** Such as {@code --ttl "$(cat ttl.txt)"}. */
    @Test
    void aLineOfAFileThatWindowsSavedIsReadAsItsText() {
        assertEquals(
                ExitCode.OK,
                run(
                        "config",
                        "set",
                        "a",
                        "1",
                        "--author",
                        "\ufeffAnn\r",
                        "--comment",
                        "\ufeffone\r\ntwo\r",
                        "--quorum",
                        "majority\r",
                        "--if-revision",
                        "0\r"),
                said());
        String history = node.get("/v1/config-history?prefix=a");
        assertTrue(history.contains("\"author\":\"Ann\""), history);
        assertTrue(history.contains("\"comment\":\"one\\ntwo\""), history);
        assertEquals(
                ExitCode.OK, run("kv", "put", "k", "v", "--ttl", "90s\r", "--content-type", "text/plain\r"), said());

        assertEquals(ExitCode.OK, run("config", "ack", "c", "a", "1", "--rejected", "no room\r"), said());
        String acks = node.get("/v1/config-acks");
        assertTrue(acks.contains("\"reason\":\"no room\""), acks);
        assertEquals(ExitCode.OK, run("config", "set", "a", "2"), said());
        assertEquals(ExitCode.OK, run("config", "rollback", "a", "1", "--comment", "back\r"), said());
        history = node.get("/v1/config-history?prefix=a");
        assertTrue(history.contains("\"comment\":\"back\""), history);

        assertEquals(ExitCode.USAGE, run("config", "set", "a", "2", "--author", "Ann\nParley-Fence: x"));
        assertTrue(said().contains("'--author'") && said().contains("must be one line"), said());
        assertEquals(ExitCode.USAGE, run("kv", "put", "k", "v", "--ttl", "\r"));
    }

    @Test
    void aNodeDoesNotSpeakTls() {
        assertEquals(
                ExitCode.UNAVAILABLE,
                run("kv", "get", "k", "--endpoint", node.url().replace("http:", "https:")));
        assertTrue(
                said().endsWith(
                                "; set PARLEY_CA_FILE to the cluster's CA certificate, or use http:// if the node does not use TLS\n"),
                said());
    }

    @Test
    void aProgramRunsWhileItsLockIsHeld() {
        String program = "parley=$PARLEY_FENCE; test \"$parley\" = nightly:1 && exit 3";

        assertEquals(3, run("lock", "nightly", "--", "sh", "-c", program), said());

        String free = node.get("/v1/locks/nightly");
        assertTrue(free.contains("\"holders\":[]"), free);
        assertEquals(ExitCode.FAILED, run("lock", "nightly", "./missing"));
        assertTrue(said().startsWith("parley: ./missing cannot be run"), said());
    }

    @Test
    void everyWordAfterTheSeparatorReachesTheProgram() {
        assertEquals(3, run("lock", "b", "--ttl", "1m", "--", "sh", "-c", "exit $#", "sh", "--limit", "9", "--"));
        assertEquals("", said());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        lock backup ./dump -h dbhost        | 64
        lock backup ./dump -uroot -h dbhost | 64
        lock backup ./dump -hdbhost         | 64
        lock backup ./dump db --help        | 64
        run orders df -h                    | 64
        lock backup -h                      | 0
        lock --help backup ./dump           | 0
        run orders -h df                    | 0
        """)
    void aHelpFlagAfterTheProgramsNameIsNoSuccess(String line, int exitCode) {
        assertEquals(exitCode, run(line.split(" ")), said());
        assertEquals(
                exitCode == ExitCode.USAGE, said().contains("not run, because -h/--help follows its name"), said());
        assertEquals(exitCode == ExitCode.OK, out.size() > 0);
    }

    @Test
    void onlyATerminalIsToldOfSemaphoresInTheListOfLocks() {
        assertEquals(ExitCode.OK, run(StreamKind.TERMINAL, out, "locks", "list"));
        assertEquals("", said());
        run("locks", "acquire", "pool", "--limit", "2");

        assertEquals(ExitCode.OK, run(StreamKind.TERMINAL, out, "locks", "list"));
        assertTrue(said().startsWith("semaphores in use: pool;"), said());
        assertEquals(ExitCode.OK, run("locks", "list"));
        assertEquals("", said() + out.toString(StandardCharsets.UTF_8));
    }

    @Test
    void aProgramWhoseLockIsLostIsEnded() throws Exception {
        Path began = directory.resolve("began");
        // Java reports the exit of a process through the common pool, which may have only one thread.
        var running = CompletableFuture.supplyAsync(
                () -> run("lock", "nightly", "--ttl", "10s", "--", "sh", "-c", "touch '" + began + "'; exec sleep 60"),
                Thread.ofPlatform().daemon()::start);
        await().until(() -> Files.exists(began));

        node.submit(new LeaseCommand.RevokeLease(1));

        assertEquals(ExitCode.FAILED, running.get(20, TimeUnit.SECONDS));
        assertTrue(said().contains("the lock nightly was lost, and the program was stopped"), said());
    }

    @Test
    void aRangeIsDeletedAndAnOldValueRead() {
        run("kv", "put", "a/1", "old");
        run("kv", "put", "a/1", "new");
        run("kv", "put", "a/2", "2");

        assertEquals(ExitCode.OK, run("kv", "get", "a/1", "--revision", "1"), said());
        assertEquals("old", out.toString(StandardCharsets.UTF_8));
        assertEquals(ExitCode.OK, run("kv", "watch", "a/", "--prefix", "--from", "1", "--count", "3"), said());
        assertEquals(3, out.toString(StandardCharsets.UTF_8).lines().count());
        assertEquals(ExitCode.USAGE, run("kv", "del", "--prefix", ""));
        assertEquals(ExitCode.OK, run("kv", "del", "--prefix", "a/"), said());
        assertEquals("2\n", out.toString(StandardCharsets.UTF_8));
    }

    @Test
    void theDoctorLooksAtTheClusterAndAtAFile() throws IOException {
        assertEquals(ExitCode.OK, run("doctor"), said());
        assertTrue(out.toString(StandardCharsets.UTF_8).contains("serves reads and writes"), out::toString);

        Path file = Files.writeString(
                directory.resolve("node.yaml"),
                "data:\n  directory: " + directory + "\nhttp:\n  port: "
                        + node.url().replaceFirst(".*:", ""));
        assertEquals(ExitCode.FAILED, run("doctor", "--config", file.toString()));
        assertTrue(out.toString(StandardCharsets.UTF_8).contains("choose another http.port"), out::toString);
        Files.writeString(file, "http:\n  prot: 1");
        assertEquals(ExitCode.USAGE, run("doctor", "--config", file.toString()));
    }
}
