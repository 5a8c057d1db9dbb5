package dev.parley.disaster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.fixture.KvClient;
import dev.parley.fixture.ParleyProcess;
import dev.parley.fixture.TestCluster;
import dev.parley.http.cli.Main;
import dev.parley.http.cli.cert.SecureNodes;
import dev.parley.http.cli.shared.client.AccessFile;
import dev.parley.http.cli.shared.client.DefaultTls;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.client.SharedJson;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.StandardOutput;
import dev.parley.http.cli.shared.terminal.StreamKind;
import dev.parley.http.cli.shared.terminal.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.net.ssl.HttpsURLConnection;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** The commands of a continuous backup, against nodes that run in this process. */
@Tag("extended")
final class ContinuousBackupTest {
    private static final int RESTORED = 4;

    @TempDir
    Path directory;

    private TestCluster cluster;
    private final KvClient client = new KvClient();
    private final List<Thread> threads = new ArrayList<>();
    private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
    private final ByteArrayOutputStream followerOutput = new ByteArrayOutputStream();
    private final Map<String, String> environment = new HashMap<>();
    private volatile boolean writing = true;

    @BeforeEach
    void prepare() {
        cluster = TestCluster.withRoomFor(4, directory);
        environment.put(Endpoint.VARIABLE, cluster.url(1));
    }

    @AfterEach
    void close() throws InterruptedException {
        stopThreads();
        client.close();
        cluster.close();
    }

    @Test
    void aDeletedPrefixIsRestoredAlthoughTheNodeOfTheBackupDied() throws Exception {
        cluster.startFounders(3);
        Files.writeString(directory.resolve("key"), "ab".repeat(32));
        follow("--key-file", path("key"), "--endpoint", cluster.url(1) + "," + cluster.url(2) + "," + cluster.url(3));
        awaitBackedUp();
        IntStream.range(0, 4).forEach(writer -> threads.add(Thread.ofPlatform().start(() -> write(writer))));
        awaitMoreWrites();

        cluster.stop(1);
        awaitMoreWrites();
        change(2, "PUT", "/v1/config/pool", "50");
        change(2, "PUT", "/v1/access/roles/auditor", "{\"permissions\":[\"read key orders/*\"]}");
        Set<String> before = Set.copyOf(acknowledged);
        Instant moment = Instant.now();
        ParleyProcess.await("a later time", () -> Instant.now().isAfter(moment.plusMillis(1)));
        change(2, "DELETE", "/v1/kv?prefix=orders/", "");
        change(2, "PUT", "/v1/config/pool", "0");
        change(2, "PUT", "/v1/access/roles/latecomer", "{\"permissions\":[\"read key a\"]}");
        awaitBackedUp();
        stopThreads();
        cluster.stopAll();
        assertFalse(followerOutput().contains("gap"), this::followerOutput);
        for (Path piece : pieces("")) {
            assertFalse(Files.readString(piece, StandardCharsets.ISO_8859_1).contains("orders/"), piece::toString);
        }

        assertTrue(run(1, "verify", path("backup")).contains("give its key with --key-file"));
        assertTrue(run(0, "verify", path("backup"), "--key-file", path("key")).startsWith("sound: continuous"));
        restore(0, "--to-time", moment.toString(), "--key-file", path("key"));
        cluster.start(RESTORED, Map.of("data.directory", path("restored")));
        cluster.awaitReady(RESTORED);
        for (String key : before) {
            assertEquals(key, client.value(cluster.port(RESTORED), key));
        }
        assertEquals(
                "50",
                client.get(cluster.port(RESTORED), "/v1/config/pool").body().strip());
        assertEquals(
                200,
                client.get(cluster.port(RESTORED), "/v1/access/roles/auditor").status());
        assertEquals(
                404,
                client.get(cluster.port(RESTORED), "/v1/access/roles/latecomer").status());

        String foreign = run(
                1,
                "backup",
                "--follow",
                path("backup"),
                "--key-file",
                path("key"),
                "--endpoint",
                cluster.url(RESTORED));
        assertTrue(foreign.contains("use a new directory"), foreign);
    }

    @Test
    void aStoppedFollowerContinuesAndReportsWhatItMissed() throws Exception {
        cluster.start(1, Map.of());
        cluster.awaitReady(1);
        follow("--endpoint", cluster.url(1));
        awaitBackedUp();
        stopThreads();
        change(1, "PUT", "/v1/kv/while-stopped", "x");
        follow("--endpoint", cluster.url(1));
        long continued = awaitBackedUp();
        stopThreads();
        assertEquals(1, pieces("full-").size(), this::followerOutput);

        // After a flush and a restart, the node no longer has these entries in memory.
        change(1, "PUT", "/v1/kv/missed", "x");
        change(1, "PUT", "/v1/kv/missed", "y");
        run(0, "backup", "--out", path("flushes"), "--endpoint", cluster.url(1));
        cluster.stop(1);
        cluster.start(1, Map.of());
        cluster.awaitReady(1);
        follow("--endpoint", cluster.url(1));
        awaitBackedUp();
        change(1, "PUT", "/v1/kv/last", "x");
        awaitBackedUp();
        stopThreads();
        assertTrue(followerOutput().contains("has a gap"), this::followerOutput);
        assertTrue(restore(1, "--to-revision", Long.toString(continued + 1)).contains("after a gap"));

        Path lost = pieces("log-").getLast();
        Files.delete(lost);
        assertTrue(run(1, "verify", path("backup")).contains("damaged: " + lost.getFileName() + " is missing"));
        assertTrue(restore(1).contains(lost.getFileName() + " is missing; nothing was written"));
        assertFalse(Files.exists(directory.resolve("restored")));
        String restored = restore(0, "--to-revision", Long.toString(continued));
        assertEquals(continued, lastRevision("restored", restored), restored);
        assertTrue(restored.contains("the chat is that of 2"), restored);
    }

    @Test
    void aFollowerNeedsItsRightsOverTlsAndTakesFullBackupsOnSchedule() throws Exception {
        SecureNodes secure = SecureNodes.in(directory);
        secure.settings().forEach((setting, value) -> cluster.set(setting.key(), value));
        cluster.start(1, Map.of());
        cluster.awaitReady(1);
        String url = "https://127.0.0.1:" + cluster.port(1);
        secure.enforce(url, TestCluster.SECRET);
        environment.put(Endpoint.VARIABLE, url);
        environment.put("PARLEY_CA_FILE", secure.authority().toString());
        // Java keeps the socket factory of the first HTTPS connection, which another test may have made.
        HttpsURLConnection.setDefaultSSLSocketFactory(
                DefaultTls.load(environment).getSocketFactory());

        String anonymous = run(ExitCode.FAILED, "backup", "--follow", path("backup"));
        assertTrue(anonymous.contains("token"), anonymous);
        assertEquals(List.of(), pieces("log-"));

        environment.put(AccessFile.VARIABLE, secure.access().toString());
        follow("--full-every", "1s");
        awaitBackedUp();
        long revision = Long.parseLong(run(0, "kv", "put", "a", "x").strip());
        // Up to ten seconds after an audited request, the node adds a revision of its own for the root of its audit
        // log.
        ParleyProcess.await(
                "a later full backup",
                () -> lastRevision("full backup of", followerOutput()) >= revision,
                this::followerOutput);
        awaitBackedUp();
        stopThreads();

        assertFalse(followerOutput().contains("gap"), this::followerOutput);
        assertTrue(pieces("full-").size() >= 2, this::followerOutput);
        assertTrue(lastRevision("restored", restore(0, "--copy")) >= lastRevision("full backup of", followerOutput()));
        String exact =
                run(0, "restore", path("backup"), "--data", path("exact"), "--copy", "--to-revision=" + revision);
        assertEquals(revision, lastRevision("restored", exact));
    }

    /** The highest revision that the output names after these words, or 0. */
    private static long lastRevision(String words, String output) {
        return Pattern.compile(words + " revision (\\d+)")
                .matcher(output)
                .results()
                .mapToLong(found -> Long.parseLong(found.group(1)))
                .max()
                .orElse(0);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            backup --follow DIR --out DIR                                     | either --out
            backup --follow DIR --stale                                       | --stale cannot
            backup --follow DIR --keep 7                                      | --keep must be a duration
            backup --out DIR --keep 1h                                        | require --follow
            restore DIR --data DIR --to-time 2026-03-01T14:29:59              | with a zone
            restore DIR --data DIR --to-time 2026-03-01T14:29Z --to-revision 1 | --to-time and --to-revision cannot be combined
            restore DIR --data DIR --to-revision 1                            | require the directory of a continuous backup
            """)
    void aWrongCommandIsRefused(String command, String reason) {
        String output = run(
                ExitCode.USAGE,
                Stream.of(command.split(" "))
                        .map(word -> word.equals("DIR") ? directory.toString() : word)
                        .toArray(String[]::new));
        assertTrue(output.contains(reason), output);
    }

    private void write(int writer) {
        for (int number = 0; writing; number++) {
            String key = "orders/" + writer + "-" + number;
            if (client.put(cluster.port(2 + writer % 2), key, key).status() / 100 == 2) {
                acknowledged.add(key);
            }
        }
    }

    private void awaitMoreWrites() {
        int wanted = acknowledged.size() + 100;
        ParleyProcess.await("writes", () -> acknowledged.size() >= wanted, () -> acknowledged.size() + " of " + wanted);
    }

    /** Repeats the request, because a node may be in an election. */
    private void change(int node, String method, String target, String body) {
        ParleyProcess.await(
                method + " " + target,
                () -> client.send(cluster.port(node), method, target, body, "Content-Type: application/json")
                                        .status()
                                / 100
                        == 2);
    }

    private void follow(String... flags) {
        String[] words = Stream.concat(Stream.of("backup", "--follow", path("backup")), Stream.of(flags))
                .toArray(String[]::new);
        threads.add(Thread.ofPlatform().start(() -> execute(followerOutput, words)));
    }

    private String followerOutput() {
        return followerOutput.toString(StandardCharsets.UTF_8);
    }

    private void stopThreads() throws InterruptedException {
        writing = false;
        if (!threads.isEmpty()) {
            threads.getFirst().interrupt(); // the follower
        }
        for (Thread thread : threads) {
            assertTrue(thread.join(ParleyProcess.PATIENCE));
        }
        threads.clear();
    }

    /** Waits until the status file says that the present moment can be restored, and returns its revision. */
    private long awaitBackedUp() {
        Instant now = Instant.now();
        ParleyProcess.await(
                "a backup of the present",
                () -> {
                    assertTrue(threads.getFirst().isAlive(), this::followerOutput);
                    return Instant.parse(status().path("complete_until").asString(Instant.EPOCH.toString()))
                            .isAfter(now);
                },
                () -> status() + " " + followerOutput());
        return status().path("revision").asLong();
    }

    private JsonNode status() {
        try {
            return SharedJson.read(Files.readAllBytes(directory.resolve("backup/status.json")));
        } catch (IOException notYet) {
            return Endpoint.JSON.missingNode();
        }
    }

    private List<Path> pieces(String prefix) throws IOException {
        try (Stream<Path> files = Files.list(directory.resolve("backup"))) {
            return files.filter(file -> file.getFileName().toString().startsWith(prefix))
                    .sorted()
                    .toList();
        }
    }

    private String restore(int exitCode, String... flags) {
        return run(
                exitCode,
                Stream.concat(Stream.of("restore", path("backup"), "--data", path("restored")), Stream.of(flags))
                        .toArray(String[]::new));
    }

    private String run(int exitCode, String... words) {
        var output = new ByteArrayOutputStream();
        assertEquals(exitCode, execute(output, words), () -> output.toString(StandardCharsets.UTF_8));
        return output.toString(StandardCharsets.UTF_8);
    }

    private int execute(ByteArrayOutputStream output, String... words) {
        var out = new StandardOutput(output, StreamKind.OTHER);

        return Main.run(
                List.of(words),
                Terminal.of(InputStream.nullInputStream(), StreamKind.OTHER, out, output, Map.copyOf(environment)));
    }

    private String path(String name) {
        return directory.resolve(name).toString();
    }
}
