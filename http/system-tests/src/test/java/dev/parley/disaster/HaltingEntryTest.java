package dev.parley.disaster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.zookeeper.server.EmbeddedConfig;
import dev.parley.coordination.zookeeper.server.EmbeddedZooKeeper;
import dev.parley.fixture.KvClient;
import dev.parley.fixture.ParleyProcess;
import dev.parley.fixture.TestCluster;
import dev.parley.http.cli.fixture.CommandRun;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.store.backup.OfflineTables;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.SystemKeys;
import dev.parley.store.storage.StateStore.Position;
import dev.parley.store.table.TableMigration;
import dev.parley.store.table.TableStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows "An entry that halts the nodes" in the manual's page on recovery. The tables get a ledger whose head cannot be decoded, as a
 * bug might leave it, so appending to that ledger throws in the real state machine. Only the nodes that are to halt run as processes.
 */
@Tag("extended")
final class HaltingEntryTest {
    private static final String LEDGER = "unreadable";
    private static final String SECRET_VALUE = "hunter2";
    private static final int WRITES = 5;
    private static final Pattern LAST_MESSAGE = Pattern.compile(
            "log entry (\\d+) \\(written by node n1 at 2\\S+Z, with [^)]*1 AppendEntry[^)]*\\) cannot be applied: "
                    + ".*parley recover --new-log --before-entry \\1 ");

    @TempDir
    Path directory;

    private final KvClient client = new KvClient();
    private final List<ParleyProcess> processes = new ArrayList<>();
    private TestCluster cluster;
    private long token;

    @BeforeEach
    void prepare() {
        cluster = TestCluster.withRoomFor(3, directory);
    }

    @AfterEach
    void close() {
        client.close();
        cluster.close();
    }

    @Test
    void threeNodesContinueWithEveryAcknowledgedWrite() throws IOException {
        cluster.startFounders(3);
        cluster.stopAll();
        for (int node = 1; node <= 3; node++) {
            plantLedger(node);
            startProcess(node, cluster.founding(node, 3));
        }
        long entry = writeAndHalt();

        // A node's own ZooKeeper server may lack the entry, but a majority has stored it.
        int survivor = recover(1, entry).exitCode() == ExitCode.OK ? 1 : 2;
        recover(survivor, entry).output();
        cluster.start(survivor, cluster.founding(survivor, 3));
        cluster.awaitReady(survivor);
        for (int node = 1; node <= 3; node++) {
            if (node != survivor) {
                Files.move(cluster.data(node), directory.resolve("halted-" + node));
                cluster.start(node, cluster.founding(node, 3));
            }
        }
        for (int node = 1; node <= 3; node++) {
            cluster.awaitReady(node);
            assertContinues(node);
        }
    }

    @Test
    void aSingleNodeContinuesAfterWrongAttemptsHaveChangedNothing() throws IOException {
        cluster.start(1, Map.of());
        cluster.awaitReady(1);
        recover(1, 1_000).assertFails(ExitCode.FAILED, "in use");
        cluster.stop(1);
        plantLedger(1);
        startProcess(1, Map.of());
        long entry = writeAndHalt();

        Map<Path, Bytes> before = storedFiles(1);
        recover(1, 0).assertFails(ExitCode.USAGE, "must be the index of a log entry");
        recover(1, entry - 1).assertFails(ExitCode.FAILED, "can be applied");
        recover(1, entry + 1).assertFails(ExitCode.FAILED, "pass --before-entry " + entry + " ");
        assertEquals(before, storedFiles(1));
        parley("recover --new-log --data " + cluster.data(1))
                .assertFails(ExitCode.FAILED, "pass --before-entry " + entry + " ");

        startProcess(1, Map.of());
        assertEquals(entry, awaitHalt());

        String printed = recover(1, entry).output();
        assertTrue(printed.contains("dropped the entries " + entry + " to "), printed);
        cluster.start(1, Map.of());
        cluster.awaitReady(1);
        assertContinues(1);

        cluster.stop(1);
        recover(1, entry - 1).assertFails(ExitCode.FAILED, "has applied entry " + (entry - 1));
    }

    @Test
    void anExternalZooKeeperSuppliesTheWritesThatTheTablesLack() throws IOException {
        Path external = directory.resolve("external");
        var opening = EmbeddedZooKeeper.open(EmbeddedConfig.single(external, 0), true, Optional.empty(), fault -> {});
        try (var server = ((EmbeddedZooKeeper.Opening.Started) opening).server()) {
            Map<String, String> settings = Map.of("zookeeper.connect", server.connectString() + "/teams/orders");
            cluster.start(1, settings);
            cluster.awaitReady(1);
            cluster.stop(1);
            plantLedger(1);
            startProcess(1, settings);
            long entry = writeAndHalt();

            Path copy = cluster.data(1).resolve("zookeeper/version-2");
            recover(1, entry).assertFails(ExitCode.FAILED, "external ZooKeeper server to " + copy);
            Files.createDirectories(copy);
            try (Stream<Path> files = Files.list(external.resolve("version-2"))) {
                for (Path file : files.toList()) {
                    Files.copy(file, copy.resolve(file.getFileName()));
                }
            }
            recover(1, entry).output();
            OfflineTables.delete(cluster.data(1).resolve("zookeeper"));

            cluster.start(1, settings);
            cluster.awaitReady(1);
            assertContinues(1);
            cluster.stop(1);
        }
    }

    /** Tables are flushed only if their position has changed, so the position is moved and then put back. */
    private void plantLedger(int node) {
        try (TableStore store = OfflineTables.open(cluster.data(node).resolve("tables"))) {
            Position position = store.position();
            for (long stamp : List.of(position.stamp() + 1, position.stamp())) {
                store.map().putCell(SystemKeys.ledger(LEDGER), Bytes.utf8("?"));
                store.publish(new Position(position.applied(), stamp, position.revision()));
                OfflineTables.flush(store, System::nanoTime);
            }
        }
    }

    private void startProcess(int node, Map<String, String> settings) {
        Map<String, String> unflushed = new HashMap<>(settings);
        unflushed.put("storage.flush-interval", "1h");
        processes.add(cluster.startProcess(node, unflushed));
    }

    /** Returns the index of the halting entry. The writes before it are acknowledged, and are not in the tables of the first node. */
    private long writeAndHalt() throws IOException {
        processes.forEach(process -> process.awaitLine(line -> line.startsWith("ready")));
        token = acquire(1, "before");
        for (int key = 0; key < WRITES; key++) {
            put(1, "k" + key);
        }
        String body = "{\"key\":\"%1$s\",\"value\":\"%1$s\"}".formatted(SECRET_VALUE);
        KvClient.Answer answer = client.send(cluster.port(1), "POST", "/v1/ledgers/" + LEDGER + "/entries", body);
        assertTrue(answer.status() == 0 || answer.status() >= 500, answer::toString);
        long entry = awaitHalt();
        assertTrue(TableMigration.inspect(cluster.data(1).resolve("tables"))
                        .position()
                        .revision()
                < token);
        return entry;
    }

    /** Waits for one node to halt, and stops the others, which may have lost their majority before they saw the entry. */
    private long awaitHalt() throws IOException {
        ParleyProcess.await("halt", () -> !processes.stream().allMatch(ParleyProcess::isAlive));
        ParleyProcess halted = processes.stream()
                .filter(process -> !process.isAlive())
                .findFirst()
                .orElseThrow();
        assertEquals(ExitCode.INTERNAL, halted.awaitExit(ParleyProcess.PATIENCE));
        Path logFile = cluster.data(processes.indexOf(halted) + 1).resolve("parley.log");
        cluster.stopAll();
        processes.clear();

        String log = Files.readString(logFile);
        assertFalse(log.contains(SECRET_VALUE), log);
        Matcher message = LAST_MESSAGE.matcher(log.substring(log.lastIndexOf("msg=halting")));
        assertTrue(message.find(), log);
        return Long.parseLong(message.group(1));
    }

    private void assertContinues(int node) {
        for (int key = 0; key < WRITES; key++) {
            String name = "k" + key;
            assertEquals(
                    name,
                    served(() -> client.get(cluster.port(node), "/v1/kv/" + name))
                            .body());
        }
        put(node, "later");
        long later = acquire(node, "after-" + node);
        assertTrue(later > token + 1_000_000, "token " + later + " is too close to " + token);
    }

    private void put(int node, String key) {
        served(() -> client.put(cluster.port(node), key, key));
    }

    private long acquire(int node, String lock) {
        String body = "{\"owner\":\"me\",\"ttl\":\"10m\"}";
        return Long.parseLong(served(() ->
                        client.send(cluster.port(node), "POST", "/v1/locks/" + lock, body, "Idempotency-Key: " + lock))
                .field("token"));
    }

    /** Repeats a request that an election has interrupted. */
    private static KvClient.Answer served(Supplier<KvClient.Answer> request) {
        List<KvClient.Answer> answers = new ArrayList<>();
        ParleyProcess.await("answer", () -> {
            answers.add(request.get());
            return answers.getLast().status() / 100 != 5;
        });
        assertEquals(2, answers.getLast().status() / 100, answers::toString);
        return answers.getLast();
    }

    private CommandRun recover(int node, long entry) {
        return parley("recover --new-log --before-entry " + entry + " --data " + cluster.data(node));
    }

    private static CommandRun parley(String line) {
        return new CommandRun(Map.of(), line, new byte[0]);
    }

    /** Reading ZooKeeper's directory repairs the end of its log, as a start of the server does, so that directory is left out. */
    private Map<Path, Bytes> storedFiles(int node) throws IOException {
        Set<String> ignored = Set.of("zookeeper", "lock", "parley.log");
        Map<Path, Bytes> contents = new TreeMap<>();
        try (Stream<Path> files = Files.walk(cluster.data(node))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (!ignored.contains(
                        cluster.data(node).relativize(file).getName(0).toString())) {
                    contents.put(file, Bytes.wrap(Files.readAllBytes(file)));
                }
            }
        }
        return contents;
    }
}
