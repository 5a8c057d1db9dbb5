package dev.parley.disaster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.fixture.KvClient;
import dev.parley.fixture.ParleyProcess;
import dev.parley.fixture.TestCluster;
import dev.parley.http.TestPorts;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes that the log cannot help any more: new, away for too long, wiped, damaged. */
@Tag("extended")
final class SnapshotProcessTest {
    private static final int NODES = 3;
    private static final int KEYS = 200;
    private static final int VALUE_BYTES = 4_000;
    /** The values of all keys weigh more than the half of the log from which on it waits for nobody. */
    private static final int LARGE_VALUE_BYTES = 50_000;

    private static final int WRITERS = 8;

    @TempDir
    Path directory;

    private final int port = TestPorts.free(NODES + 1);
    private final KvClient client = new KvClient();
    private final Map<String, String> acknowledged = new ConcurrentHashMap<>();
    private final List<String> failures = new CopyOnWriteArrayList<>();

    private TestCluster cluster;

    @BeforeEach
    void prepare() {
        cluster = TestCluster.atPort(port, directory)
                .set("log.bytes-max", "16MiB")
                .set("storage.flush-interval", "1s");
    }

    @AfterEach
    void stop() {
        cluster.close();
        client.close();
    }

    private void restart(int number) {
        cluster.start(number, cluster.founding(number, NODES));
        cluster.awaitReady(number);
    }

    private void write(int key, int bytes) {
        String name = "k" + key % KEYS;
        String value = key + "." + "x".repeat(bytes);
        int status = client.put(port + key % 2, name, value).status();
        if (status == 200 || status == 201) {
            acknowledged.put(name, value);
        } else {
            failures.add("write " + key + " was answered " + status);
        }
    }

    private Thread writeOn(AtomicBoolean enough) {
        return Thread.ofPlatform().start(() -> {
            for (int key = 0; !enough.get(); key++) {
                write(key, LARGE_VALUE_BYTES);
                LockSupport.parkNanos(40_000_000); // or the log would fill up faster than disks are flushed
            }
        });
    }

    private void writeAtOnce(int from, int to) {
        try (ExecutorService writers = Executors.newFixedThreadPool(WRITERS)) {
            IntStream.range(from, to).forEach(key -> writers.execute(() -> write(key, VALUE_BYTES)));
        }
    }

    private void expectAllAt(int number) {
        acknowledged.forEach((key, value) -> assertEquals(value, client.value(port + number - 1, key), key));
    }

    private List<String> log(int number) {
        try {
            return Files.readAllLines(cluster.data(number).resolve("parley.log"));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private void awaitSnapshot(int number) {
        ParleyProcess.await("snapshot", () -> log(number).toString().contains("fetched a snapshot"), () -> log(number)
                .toString());
    }

    @Test
    @DisplayName("a node that joins gets a copy of its own, and no write fails for it")
    void aNewNodeAndOneThatWasAwayForTooLongCatchUpFromPeersWhileNoWriteFails() throws Exception {
        cluster.startFoundersWithProcesses(NODES, Set.of(3));
        AtomicBoolean enough = new AtomicBoolean();
        Thread writer = writeOn(enough);
        ParleyProcess.await("some data", () -> acknowledged.size() > 50);
        cluster.kill(3);
        int former = acknowledged.size();
        ParleyProcess.await("two nodes that go on", () -> acknowledged.size() > former);
        // On a busy machine an ensemble takes long to elect a new leader, and refuses writes meanwhile.
        failures.clear();
        ParleyProcess.await(
                "a log that is trimmed behind what n3 has",
                () -> !client.get(port, "/v1/status").body().contains("\"trim_held_by\":[\"n3\"]") && written() > KEYS);

        // The nodes in this JVM write to the log of the one that started last.
        cluster.start(4, cluster.joining(4, 1));
        cluster.awaitReady(4);
        awaitSnapshot(4);
        restart(3);
        enough.set(true);
        writer.join();

        assertEquals(List.of(), failures);
        expectAllAt(4);
        expectAllAt(3);
        awaitSnapshot(3);
    }

    private long written() {
        String status = client.get(port, "/v1/status").body();
        return Long.parseLong(status.replaceAll(".*\"revision\":(\\d+).*", "$1"));
    }

    @Test
    void wipedAndDamagedTablesAreRebuiltFromAPeerAndNeverAnsweredFrom() throws Exception {
        cluster.startFounders(NODES);
        writeAtOnce(0, KEYS);
        writeAtOnce(KEYS, KEYS + 100);
        assertEquals(List.of(), failures);
        ParleyProcess.await(
                "tables on disk", () -> tables(2).size() > 0 && tables(3).size() > 0);

        cluster.stop(2);
        deleteTables(2);
        restart(2);
        expectAllAt(2);

        cluster.stop(1);
        for (Path table : tables(1)) {
            flip(table, Files.size(table) - 1); // some may be of a merge that the stop interrupted
        }
        restart(1);
        expectAllAt(1);
        assertTrue(Files.isDirectory(cluster.data(1).resolve("tables.damaged-1")));
        assertTrue(
                client.get(port, "/v1/status").body().contains("\"set_aside\":[\"tables.damaged-1\"]"),
                client.get(port, "/v1/status").body());

        cluster.stop(3);
        SplittableRandom random = new SplittableRandom(1);
        for (Path table : tables(3)) {
            flip(table, random.nextLong(Math.min(Files.size(table), 60_000)));
        }
        // The port opens before the tables do, so the questions must begin before the start returns.
        var started = CompletableFuture.runAsync(
                () -> cluster.start(3, cluster.founding(3, NODES)), Thread.ofPlatform()::start);
        ParleyProcess.awaitClosely("n3 with right answers only", this::thirdAnswersAll);
        started.join();
        assertTrue(Files.isDirectory(cluster.data(3).resolve("tables.damaged-1")));
    }

    /** Also on the way there no answer may be wrong, in particular no 404. */
    private boolean thirdAnswersAll() {
        for (Map.Entry<String, String> each : acknowledged.entrySet()) {
            KvClient.Answer answer = client.get(port + 2, "/v1/kv/" + each.getKey());
            if (answer.status() != 200) {
                assertTrue(answer.status() == 503 || answer.status() == 0, answer::toString);
                return false;
            }
            assertEquals(each.getValue(), answer.body());
        }
        return Files.isDirectory(cluster.data(3).resolve("tables.damaged-1"));
    }

    private List<Path> tables(int number) {
        try (Stream<Path> files = Files.list(cluster.data(number).resolve("tables"))) {
            return files.filter(file -> file.toString().endsWith(".table")
                            || file.toString().endsWith(".values"))
                    .sorted()
                    .toList();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private void deleteTables(int number) throws IOException {
        try (Stream<Path> files = Files.walk(cluster.data(number).resolve("tables"))) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    private static void flip(Path file, long at) throws IOException {
        try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "rw")) {
            bytes.seek(at);
            int value = bytes.read();
            bytes.seek(at);
            bytes.write(value ^ 1);
        }
    }
}
