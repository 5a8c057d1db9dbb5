package dev.parley.store.backup.continuous;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.backup.Archive;
import dev.parley.store.backup.ArchiveKey;
import dev.parley.store.backup.ArchiveWriter;
import dev.parley.store.backup.Restore;
import dev.parley.store.backup.RevisionFloor;
import dev.parley.store.backup.continuous.RecoveryPoint.ByRevision;
import dev.parley.store.backup.continuous.RecoveryPoint.ByTime;
import dev.parley.store.backup.continuous.RecoveryPoint.Latest;
import dev.parley.store.chat.ChatCheckpoint;
import dev.parley.store.command.Command;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.LogEntry;
import dev.parley.store.command.Submission;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.log.LogEvent.StoredEntry;
import dev.parley.store.log.LogPage;
import dev.parley.store.log.LogPage.AppliedEntry;
import dev.parley.store.proof.RevisionGap;
import dev.parley.store.replica.Applier;
import dev.parley.store.table.Checkpoint;
import dev.parley.store.table.TableConfig;
import dev.parley.store.table.TableStore;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Batch n of the cluster is written at second n, and puts three new keys, so the revision of a state equals its number of keys. */
final class BackupDirectoryTest {
    private static final long HOUR = 3_600_000;
    private static final UUID LOG = new UUID(7, 7);
    private static final Optional<ArchiveKey> KEY = ArchiveKey.ofBytes(new byte[32]);

    @TempDir
    Path directory;

    private final Random random = new Random(1);
    private Optional<ArchiveKey> key = Optional.empty();
    private Path backup;
    private TableStore cluster;
    private Applier applier;
    private BackupWriter writer;
    private long batches;
    private int restores;
    private long nodeClockError;
    private long followerClockError;
    private long agreedMillis;

    @BeforeEach
    void start() throws IOException {
        cluster = open(directory.resolve("cluster"));
        cluster.bind(LOG);
        applier = new Applier(cluster, Applier.Machine.real());
        apply(new LogEntry.Open(LOG, "n1"));
        backup = directory.resolve("backup");
        writer = BackupWriter.open(backup, key, random);
    }

    @AfterEach
    void stop() throws IOException {
        writer.close();
        cluster.close();
    }

    @Test
    void everyRevisionIsRestoredEvenInTheMiddleOfABatch() throws IOException {
        follow(1);
        takeFull();
        follow(2);
        for (long revision = 3; revision <= 9; revision++) {
            assertEquals(revision, restore(new ByRevision(revision)));
        }
        assertRefused(new ByRevision(2), "does not contain revision 2; it holds revisions 3 to 9");
        assertRefused(new ByRevision(10), "does not contain revision 10");
    }

    @Test
    void aTimeIncludesTheWritesOfThatMillisecondAndNoLaterOnes() throws IOException {
        takeFull();
        follow(3);
        assertEquals(3, restore(new ByTime(1_999)));
        assertEquals(6, restore(new ByTime(2_000)));
        assertRefused(new ByTime(3_001), "does not contain 1970-01-01T00:00:03.001Z");
    }

    @Test
    void aClockThatWasAheadBeforeTheFullBackupDoesNotMatter() throws IOException {
        followWithClocksAhead(1, HOUR, HOUR);
        takeFull();
        follow(3);

        assertEquals(9, restore(new ByTime(3_500)));
        assertRefused(new ByTime(5_000), "does not contain");
    }

    @Test
    void aNodeWhoseClockStaysAheadIsContradictedByTheFollower() throws IOException {
        takeFull();
        follow(2);
        followWithClocksAhead(5, 5_000, 0);

        assertEquals(3, restore(new ByTime(1_500)));
        assertRefused(new ByTime(4_200), "any revision from 6 to 15");
        assertRefused(new ByTime(8_000), "does not contain");
    }

    @Test
    void clocksThatWereAllAheadAreRevealedWhenTheyAreSetBack() throws IOException {
        takeFull();
        follow(1);
        followWithClocksAhead(2, HOUR, HOUR);
        follow(3);

        assertRefused(new ByTime(2_500), "any revision from 3 to 9");
        assertRefused(new ByTime(5_500), "any revision from 3 to 15");
    }

    @Test
    void aBackupDoesNotCoverTimesLongAfterItsLastEntry() throws IOException {
        takeFull();
        writer.append(new FetchedPage(write().completeUntil(HOUR), HOUR, HOUR));

        assertRefused(new ByTime(HOUR / 2), "a clock was wrong; --to-revision 3");
    }

    private void followWithClocksAhead(int count, long nodeMillis, long followerMillis) throws IOException {
        nodeClockError = nodeMillis;
        followerClockError = followerMillis;
        follow(count);
        nodeClockError = 0;
        followerClockError = 0;
    }

    @Test
    void aBackupWithoutAFullBackupIsNotSound() throws IOException {
        follow(1);

        assertEquals(
                List.of("there is no full backup, so nothing can be restored"),
                BackupDirectory.open(backup, key).verify());
    }

    @Test
    void noRestoreCrossesAGap() throws IOException {
        takeFull();
        follow(1);
        write();
        follow(1);
        assertTrue(writer.catalog().lacksFullBackup());
        assertEquals(3, restore(new Latest()));
        takeFull();
        follow(1);
        assertFalse(writer.catalog().lacksFullBackup());
        assertRefused(new ByRevision(5), "after a gap, revisions 9 to 12");
        assertRefused(new ByTime(2_500), "after a gap");
        assertEquals(List.of(), BackupDirectory.open(backup, key).verify());
        assertEquals(12, restore(new Latest()));

        String newest = writer.catalog().fulls().getLast().name();
        Files.delete(backup.resolve(newest));
        assertRefused(new Latest(), newest + " is missing");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("slow")
    void aDamagedTruncatedOrMissingFileIsRefusedByName(boolean encrypted) throws IOException {
        writer.close();
        key = encrypted ? KEY : Optional.empty();
        backup = directory.resolve("other");
        writer = BackupWriter.open(backup, key, random);
        takeFull();
        follow(2);
        restartWriter();
        follow(2);
        List<BackupCatalog.Piece> pieces = writer.catalog().pieces();
        assertEquals(3, pieces.size());
        for (String name : List.of(
                pieces.get(0).name(), pieces.get(1).name(), pieces.get(2).name(), "CATALOG")) {
            Path file = backup.resolve(name);
            byte[] sound = Files.readAllBytes(file);
            for (int round = 0; round < 50; round++) {
                byte[] damaged = sound.clone();
                damaged[random.nextInt(sound.length)] ^= (byte) (1 << random.nextInt(8));
                Files.write(file, round % 5 == 0 ? Arrays.copyOf(sound, random.nextInt(sound.length)) : damaged);
                assertRefused(new Latest(), name);
            }
            Files.delete(file);
            assertRefused(new Latest(), name + " is missing");
            Files.write(file, sound);
        }
        assertEquals(12, restore(new Latest()));
    }

    @Test
    void damageThatARestoreCanAvoidDoesNotStopIt() throws IOException {
        takeFull();
        follow(1);
        takeFull();
        follow(1);
        String full = writer.catalog().fulls().getLast().name();
        Files.delete(backup.resolve(full));
        assertEquals(List.of(full + " is missing"), writer.lostPieces());
        assertEquals(6, restore(new Latest()));
        Files.delete(backup.resolve(writer.catalog().segments().getLast().name()));
        assertEquals(0, restore(new ByTime(500)));
        assertEquals(2, restore(new ByRevision(2)));
        assertEquals(3, restore(new ByRevision(3)));
    }

    @Test
    void whatAKilledWriterLeftIsIgnored() throws IOException {
        takeFull();
        follow(1);
        Files.write(
                backup.resolve(writer.catalog().segments().getLast().name()), new byte[7], StandardOpenOption.APPEND);
        List<String> leftovers = List.of("log-0000000000000099.segment", "full.partial", "CATALOG.partial");
        for (String name : leftovers) {
            Files.write(backup.resolve(name), new byte[7]);
        }
        assertEquals(3, restore(new Latest()));
        restartWriter();
        follow(1);
        assertEquals(6, restore(new Latest()));
        leftovers.forEach(name -> assertFalse(Files.exists(backup.resolve(name)), name));
    }

    @Test
    void expiryKeepsEveryMomentSinceTheGivenTime() throws IOException {
        for (int round = 0; round < 4; round++) {
            takeFull();
            follow(2);
        }
        List<BackupCatalog.Piece> before = writer.catalog().pieces();
        writer.retainSince(5_000);
        assertEquals(15, restore(new ByTime(5_000)));
        assertRefused(new ByTime(3_999), "it holds revisions 12 to 24");
        assertEquals(5, writer.catalog().pieces().size());
        for (BackupCatalog.Piece piece : before) {
            assertEquals(writer.catalog().pieces().contains(piece), Files.exists(backup.resolve(piece.name())));
        }
    }

    @Test
    void aDirectoryHasOneWriterOneClusterAndOneKey() throws IOException {
        follow(1);
        assertThrows(BackupRefusal.class, () -> BackupWriter.open(backup, key, random));
        assertThrows(
                BackupRefusal.class,
                () -> writer.append(new FetchedPage(new LogPage(new UUID(8, 8), 2, 0, List.of()), 0, 0)));
        writer.close();
        assertThrows(BackupRefusal.class, () -> BackupWriter.open(backup, KEY, random));
        assertThrows(BackupRefusal.class, () -> BackupWriter.open(directory.resolve("cluster"), key, random));
    }

    private static TableStore open(Path tables) {
        return TableStore.open(tables, TableConfig.DEFAULT, Runnable::run, () -> new UUID(1, 1));
    }

    private Bytes apply(LogEntry entry) {
        Bytes content = EntryCodec.encode(entry);
        assertInstanceOf(
                Applier.Step.Done.class,
                applier.apply(new StoredEntry(cluster.position().applied().next(), 1, content)));
        return content;
    }

    private LogPage write() {
        batches++;
        long after = cluster.position().applied().value();
        List<Submission> puts = LongStream.range(3 * batches, 3 * batches + 3)
                .mapToObj(number -> Submission.of(new Command.Put(
                        Key.of("k" + number),
                        Bytes.EMPTY,
                        "",
                        new Command.LeaseChoice.None(),
                        Command.Precondition.NONE)))
                .toList();
        long millis = 1_000 * batches + nodeClockError;
        agreedMillis = Math.max(agreedMillis, millis);
        Bytes content = apply(new LogEntry.Batch(1, batches, millis, puts));
        return new LogPage(
                LOG, after, millis, List.of(new AppliedEntry(cluster.position().revision(), agreedMillis, content)));
    }

    private void follow(int count) throws IOException {
        for (int i = 0; i < count; i++) {
            LogPage page = write();
            long now = 1_000 * batches + followerClockError;
            writer.append(new FetchedPage(page, now, now));
        }
    }

    private void restartWriter() throws IOException {
        writer.close();
        writer = BackupWriter.open(backup, key, random);
    }

    private void takeFull() throws IOException {
        while (!cluster.durable().equals(cluster.position())) {
            cluster.requestFlush();
            cluster.maintain(0);
        }
        var out = new ByteArrayOutputStream();
        try (Checkpoint checkpoint = cluster.checkpoint()) {
            ArchiveWriter.write(checkpoint, ChatCheckpoint.NONE, "parley", 1_000 * batches, out);
        }
        byte[] archive = out.toByteArray();
        Files.write(
                writer.download().path(),
                key.map(it -> it.seal(archive, new byte[16])).orElse(archive));
        writer.addFull(
                assertInstanceOf(Archive.Verdict.Sound.class, Archive.verify(writer.download()))
                        .contents(),
                Optional.empty());
    }

    /** Returns the number of restored keys. */
    private long restore(RecoveryPoint point) throws IOException {
        LogReplay replay = BackupDirectory.open(backup, key).replayTo(point);
        Path tables = directory.resolve("restored-" + restores++);
        new Restore(new UUID(2, 2), new UUID(3, 3), new RevisionFloor(0, 0), false)
                .write(replay.base(), tables, tables.resolveSibling("chat"), files -> replay.applyTo(files, () -> 0));
        try (TableStore restored = open(tables)) {
            long revision = restored.position().revision();
            long keys = restored.map().count(Keyspace.KV, KeyRange.ALL, revision);
            assertEquals(keys + RevisionGap.SIZE, revision);
            return keys;
        }
    }

    private void assertRefused(RecoveryPoint point, String reason) {
        String message = assertThrows(BackupRefusal.class, () -> restore(point)).getMessage();
        assertTrue(message.contains(reason), message);
    }
}
