package dev.parley.disaster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.fixture.KvClient;
import dev.parley.fixture.ParleyProcess;
import dev.parley.fixture.TestCluster;
import dev.parley.http.TestPorts;
import dev.parley.http.cli.fixture.CommandRun;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.store.backup.RevisionFloor;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** What was acknowledged outlives the cluster, by way of a backup or of the tables of one node. */
@Tag("extended")
final class BackupProcessTest {
    private static final long GAP = 1L << 32;

    @TempDir
    Path directory;

    private final KvClient client = new KvClient();
    private final int port = TestPorts.free(1);

    private TestCluster cluster;

    @BeforeEach
    void prepare() {
        cluster = TestCluster.atPort(port, directory).withoutCommonSecret();
    }

    @AfterEach
    void close() {
        cluster.close();
        client.close();
    }

    private void start(String data) {
        cluster.start(1, Map.of("node.id", "dev", "data.directory", path(data)));
    }

    private void serve(String data) {
        start(data);
        cluster.awaitReady(1);
    }

    private List<String> run(int exitCode, String... arguments) {
        var command = new CommandRun(Map.of(), List.of(arguments));
        assertEquals(exitCode, command.exitCode(), () -> command.outputSoFar() + command.errors());
        return (command.outputSoFar() + command.errors()).lines().toList();
    }

    private String path(String name) {
        return directory.resolve(name).toString();
    }

    private JsonNode json(int onPort, String path) throws IOException {
        return Endpoint.JSON.readTree(client.get(onPort, path).body());
    }

    @Test
    void aBackupUnderLoadIsTheStateOfItsRevisionAndBeginsANewCluster() throws IOException {
        serve("source");
        client.put(port, "a", "first");
        client.put(port, "a", "second");
        var stopped = new AtomicBoolean();
        var writing = CompletableFuture.runAsync(() -> {
            for (int i = 0; !stopped.get(); i++) {
                client.put(port, "load/" + i % 50, "v" + i);
            }
        });
        ParleyProcess.await("load", () -> client.get(port, "/v1/kv/load/9").status() == 200);
        String endpoint = "http://127.0.0.1:" + port;
        JsonNode taken =
                Endpoint.JSON.readTree(run(0, "backup", "--endpoint", endpoint, "--out", path("a.backup"), "--json")
                        .getFirst());
        ParleyProcess.await(
                "load goes on", () -> newestAt(port) > taken.path("revision").asLong() + 20);
        stopped.set(true);
        writing.join();
        long revision = taken.path("revision").asLong();
        String expected = client.get(port, "/v1/export?revision=" + revision).body();
        assertTrue(run(1, "backup", "--endpoint", endpoint, "--out", path("a.backup"))
                .getFirst()
                .contains("already exists"));
        cluster.stop(1);

        assertTrue(run(0, "verify", path("a.backup"))
                .getFirst()
                .startsWith("sound: archive of cluster parley, revision " + revision));
        assertTrue(run(0, "verify", path("source")).getFirst().startsWith("sound: tables"));
        refusesWhatIsDamagedOrUsed();
        assertTrue(run(0, "restore", path("a.backup"), "--data", path("target"))
                .getFirst()
                .startsWith("restored revision " + revision));
        assertTrue(run(1, "restore", path("a.backup"), "--data", path("target"))
                .getFirst()
                .contains("is not empty"));

        serve("target");
        assertEquals(expected, client.get(port, "/v1/export").body());
        assertEquals("second", client.value(port, "a"));
        assertEquals("first", client.get(port, "/v1/kv/a?revision=1").body());
        assertEquals(2, json(port, "/v1/history/a").path("items").size());
        long first = newestAt(port);
        assertTrue(first > revision + GAP, "begins at " + first);
        client.put(port, "a", "third");
        assertEquals(first + 1, newestAt(port));
        assertTrue(json(port, "/v1/status").path("cluster").asString().startsWith("parley-"));
        // A restored node can be ready before the leader has recorded that it runs.
        ParleyProcess.await(
                "member", () -> client.get(port, "/v1/members").body().contains("\"dev\""));
        assertEquals(List.of("dev"), json(port, "/v1/members").path("members").findValuesAsString("id"));
    }

    private long newestAt(int onPort) {
        try {
            return json(onPort, "/v1/kv?count_only=true").path("revision").asLong();
        } catch (IOException malformed) {
            throw new AssertionError(malformed);
        }
    }

    private void refusesWhatIsDamagedOrUsed() throws IOException {
        byte[] content = Files.readAllBytes(directory.resolve("a.backup"));
        // This byte is in the state's first table. The archive ends with the chat's files.
        Matcher header = Pattern.compile("\\d+\\.table .*\\p{XDigit}{64}\n")
                .matcher(new String(content, StandardCharsets.ISO_8859_1));
        assertTrue(header.find());
        content[header.end() + 100] ^= 1;
        Files.write(directory.resolve("bad.backup"), content);
        assertTrue(run(1, "verify", path("bad.backup")).getFirst().matches("damaged: \\d+\\.table .*"));
        assertTrue(run(1, "restore", path("bad.backup"), "--data", path("bad"))
                .getFirst()
                .contains("nothing was written"));
        assertFalse(Files.exists(directory.resolve("bad")));
    }

    @Test
    void aNodeWhoseZooKeeperIsGoneServesNothingUntilAnOperatorDecidesForANewLog() throws IOException {
        serve("data");
        client.put(port, "a", "kept");
        takesAnEncryptedBackup();
        assertTrue(run(1, "recover", "--new-log", "--data", path("data"))
                .getFirst()
                .contains("is in use"));
        cluster.stop(1);
        Files.move(directory.resolve("data/zookeeper"), directory.resolve("lost"));

        start("data");
        ParleyProcess.await("refusal", () -> client.get(port, "/readyz").body().contains("log-behind-replica"));
        cluster.stop(1);
        assertTrue(run(0, "recover", "--new-log", "--data", path("data"), "--above=" + RevisionFloor.MAX)
                .getFirst()
                .contains("is replaced by"));

        serve("data");
        assertEquals("kept", client.value(port, "a"));
        assertEquals(RevisionFloor.MAX + GAP, newestAt(port));
        assertEquals(
                410,
                client.get(port, "/v1/watch?prefix=a&from=" + (RevisionFloor.MAX + 1))
                        .status());
        assertEquals(201, client.put(port, "b", "new").status());
        cluster.stop(1);
        serve("data");
        assertEquals("new", client.value(port, "b"));
        assertEquals(RevisionFloor.MAX + GAP + 1, newestAt(port));
    }

    private void takesAnEncryptedBackup() throws IOException {
        Files.writeString(directory.resolve("key"), "0123456789abcdef".repeat(4) + "\n");
        Files.writeString(directory.resolve("other"), "fedcba9876543210".repeat(4) + "\n");
        String endpoint = "http://127.0.0.1:" + port;
        run(0, "backup", "--endpoint", endpoint, "--out", path("sealed.backup"), "--key-file", path("key"));
        Path backup = directory.resolve("sealed.backup");
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(backup)));
        assertFalse(Files.readString(backup, StandardCharsets.ISO_8859_1).contains("MANIFEST"));
        assertTrue(run(1, "verify", path("sealed.backup")).getFirst().contains("specify its key with --key-file"));
        assertTrue(run(1, "verify", path("sealed.backup"), "--key-file", path("other"))
                .getFirst()
                .startsWith("damaged: the key"));
        assertTrue(run(0, "restore", path("sealed.backup"), "--key-file", path("key"), "--data", path("restored"))
                .getFirst()
                .startsWith("restored revision 1"));
    }

    @Test
    void aDamagedLoneZooKeeperNamesTheNewestBackup() throws IOException {
        serve("data");
        client.put(port, "a", "1");
        client.put(port, "b", "2");
        Files.createDirectories(directory.resolve("backups"));
        run(0, "backup", "--endpoint", "http://127.0.0.1:" + port, "--out", path("backups/one.backup"));
        cluster.stop(1);
        try (Stream<Path> logs = Files.list(directory.resolve("data/zookeeper/version-2"))) {
            Path log = logs.filter(file -> file.getFileName().toString().startsWith("log."))
                    .findFirst()
                    .orElseThrow();
            byte[] content = Files.readAllBytes(log);
            content[200] ^= 1;
            Files.write(log, content);
        }
        assertTrue(run(1, "verify", path("data")).stream().anyMatch(line -> line.contains("version-2/log.")));
        try (var refused = ParleyProcess.start(
                directory,
                "dev",
                "--port",
                Integer.toString(port),
                "--data",
                "data",
                "--backup.directory",
                "backups")) {
            assertEquals(1, refused.awaitExit(ParleyProcess.PATIENCE));
            List<String> told = refused.err();
            assertTrue(told.getLast().contains("the newest backup is backups/one.backup"), told.toString());
        }
    }
}
