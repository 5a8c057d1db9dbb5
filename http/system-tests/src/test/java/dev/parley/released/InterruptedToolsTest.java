package dev.parley.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.fixture.DirectoryContents;
import dev.parley.http.node.directory.NodeDirectory;
import dev.parley.http.node.directory.NodeIdentity;
import dev.parley.http.node.directory.OfflineMaintenance;
import dev.parley.http.node.directory.SurvivorRecovery;
import dev.parley.http.node.directory.UnfoundedLog;
import dev.parley.http.node.runtime.NodeEnvironment;
import dev.parley.http.node.runtime.StartFailure;
import dev.parley.store.backup.ArchiveFile;
import dev.parley.store.backup.ArchiveWriter;
import dev.parley.store.backup.OfflineTables;
import dev.parley.store.backup.RevisionFloor;
import dev.parley.store.backup.continuous.BackupDirectory;
import dev.parley.store.backup.continuous.LogReplay;
import dev.parley.store.backup.continuous.RecoveryPoint;
import dev.parley.store.chat.ChatCheckpoint;
import dev.parley.store.chat.OwnedHistory;
import dev.parley.store.data.Bytes;
import dev.parley.store.merkle.SetDigest;
import dev.parley.store.proof.RevisionTree;
import dev.parley.store.storage.StateView;
import dev.parley.store.table.Checkpoint;
import dev.parley.store.table.TableMigration;
import dev.parley.store.table.TableStore;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Interrupts the offline tools at each of their writes. A copy of the data directory that is taken just before a write is what a kill at
 * that moment would leave. A node must either find such a copy unchanged or refuse it, and a second run must reach the same data as an
 * undisturbed run. The data is that of a release, with a part of its state in ZooKeeper's log alone.
 */
@Tag("extended")
final class InterruptedToolsTest {

    private static final ReleasedDataFixture RELEASE = ReleasedDataFixture.of("cdb01ceb");
    private static final RevisionFloor FLOOR = new RevisionFloor(1_000_000, 1_800_000_000_000L);

    @TempDir
    Path directory;

    private final NodeEnvironment environment = NodeEnvironment.real();
    private final Map<Map<Path, Bytes>, Path> crashes = new LinkedHashMap<>();

    @Test
    void recover() throws IOException {
        RELEASE.unpackData(data());
        UUID oldLog = TableMigration.inspect(data().resolve("tables")).log().orElseThrow();

        long flushed =
                TableMigration.inspect(data().resolve("tables")).position().revision();
        interruptEverywhere("run parley recover --new-log again", data -> {
            SurvivorRecovery.Recovered recovered = SurvivorRecovery.run(data, FLOOR, environment);
            assertTrue(new NodeIdentity(data.resolve("identity")).formerLogs().contains(oldLog.toString()));
            // That release did not record which entries were committed.
            assertEquals(flushed, recovered.confirmedRevision());
            assertTrue(flushed < recovered.revision());
            return recovered.revision();
        });
    }

    @Test
    void restoreOfAFile() throws IOException {
        Path backup = directory.resolve("backup");
        RELEASE.unpackBackup(backup);

        interruptEverywhere("run parley restore again", data -> new OfflineMaintenance(environment)
                .restore(ArchiveFile.plain(backup), target(data))
                .summary()
                .jump()
                .from());
    }

    @Test
    void restoreOfAFileWithChat() throws IOException {
        Path backup = directory.resolve("backup");
        try (var chat = new OwnedHistory(directory.resolve("chat"));
                TableStore store = OfflineTables.open(directory.resolve("tables"));
                Checkpoint state = store.checkpoint();
                OutputStream out = Files.newOutputStream(backup)) {
            chat.post("lobby", "hello");
            try (ChatCheckpoint rooms = chat.checkpoint(true)) {
                ArchiveWriter.write(state, rooms, "parley", 1, out);
            }
        }

        interruptEverywhere("run parley restore again", data -> new OfflineMaintenance(environment)
                .restore(ArchiveFile.plain(backup), target(data))
                .summary()
                .jump()
                .from());
        for (Path crash : crashes.values()) {
            try (var chat = new OwnedHistory(crash.resolve("gossip/chat"))) {
                assertEquals(List.of("hello"), chat.texts("lobby"), crash::toString);
            }
        }
    }

    @Test
    void restoreOfAContinuousBackup() throws IOException {
        LogReplay replay = BackupDirectory.open(RELEASE.folder().resolve("continuous"), Optional.empty())
                .replayTo(new RecoveryPoint.Latest());

        interruptEverywhere("run parley restore again", data -> new OfflineMaintenance(environment)
                .restore(replay, target(data))
                .summary()
                .jump()
                .from());
    }

    private static OfflineMaintenance.Target target(Path data) {
        return new OfflineMaintenance.Target(data, Optional.of("restored"), FLOOR, false);
    }

    private Path data() {
        return directory.resolve("data");
    }

    /** @param tool returns the last revision that it has kept */
    private void interruptEverywhere(String remedy, ToLongFunction<Path> tool) throws IOException {
        Files.createDirectories(data());
        Map<Path, Bytes> before = withoutLocks(DirectoryContents.of(data()));
        long kept = tool.applyAsLong(new ObservedFiles(this::saveCrash).wrap(data()));
        SetDigest expected = finishedState(data());

        assertTrue(crashes.size() > 15, crashes.size() + " states");
        crashes.forEach((contents, crash) -> {
            if (!withoutLocks(contents).equals(before)) {
                String refusal = assertThrows(
                                StartFailure.class, () -> NodeDirectory.open(crash), contents.keySet()::toString)
                        .getMessage();
                assertTrue(refusal.contains(remedy), refusal);
            }
            assertEquals(kept, tool.applyAsLong(crash), crash::toString);
            assertEquals(expected, finishedState(crash), crash::toString);
        });
    }

    /** Makes the checks with which a node starts, and returns the digest of the data. */
    private static SetDigest finishedState(Path data) {
        try (NodeDirectory node = NodeDirectory.open(data);
                TableStore store = OfflineTables.open(node.tables());
                StateView state = store.view()) {
            UnfoundedLog.in(node.identity()).orElseThrow().checkTables(store, node);
            long revision = state.position().revision();
            assertTrue(revision >= FLOOR.nowMillis() * 1_000, "begins at " + revision);
            SetDigest digest = RevisionTree.recompute(state, revision);
            assertEquals(digest, new RevisionTree(state).digest(revision));
            return digest;
        }
    }

    private synchronized void saveCrash() {
        try {
            Map<Path, Bytes> contents = DirectoryContents.of(data());
            Path crash = directory.resolve("crash-" + crashes.size());
            if (crashes.putIfAbsent(contents, crash) == null) {
                for (Path file : walk(data())) {
                    Files.copy(file, crash.resolve(data().relativize(file)));
                }
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Leaves out what any process creates by merely opening the directory. */
    private static Map<Path, Bytes> withoutLocks(Map<Path, Bytes> contents) {
        Map<Path, Bytes> rest = new TreeMap<>(contents);
        Stream.of("lock", "identity", "tables/LOCK").map(Path::of).forEach(rest::remove);
        return rest;
    }

    private static List<Path> walk(Path data) throws IOException {
        try (Stream<Path> files = Files.walk(data)) {
            return files.toList();
        }
    }
}
