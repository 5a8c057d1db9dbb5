package dev.parley.store.table;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import dev.parley.store.backup.Archive;
import dev.parley.store.backup.ArchiveFile;
import dev.parley.store.backup.ArchiveWriter;
import dev.parley.store.chat.ChatCheckpoint;
import dev.parley.store.command.Command;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.LogEntry;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.OutcomeCodec;
import dev.parley.store.command.Submission;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.Malformed;
import dev.parley.store.data.RevisionRecord;
import dev.parley.store.data.Version;
import dev.parley.store.data.VersionCodec;
import dev.parley.store.merkle.Sha256;
import dev.parley.store.storage.StateView;
import dev.parley.store.storage.StoreFailure;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Bytes that are wrong, although their checksum is right, are refused by an exception that is meant for it, at once and
 * without much memory.
 */
@Timeout(60)
final class BadBytesTest {
    private static final long BYTES_MAX = 64 << 20;
    private static final int[] EXTREMES = {0, 1, -1, Integer.MAX_VALUE, Integer.MIN_VALUE, 1 << 16, 1 << 24, 1 << 30};
    private static final ThreadMXBean THREAD = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    private final SplittableRandom random = new SplittableRandom(7);

    /** Changes a few bytes, or a number, or the length. */
    private byte[] spoilt(byte[] good) {
        byte[] bad = good.clone();
        for (int changes = random.nextInt(1, 4); changes > 0; changes--) {
            int at = random.nextInt(bad.length);
            if (random.nextBoolean() && at + Integer.BYTES <= bad.length) {
                ByteBuffer.wrap(bad).putInt(at, EXTREMES[random.nextInt(EXTREMES.length)]);
            } else {
                bad[at] = (byte) random.nextInt();
            }
        }
        return random.nextInt(4) > 0 ? bad : Arrays.copyOf(bad, random.nextInt(1, bad.length + 20));
    }

    private void tryMany(int rounds, byte[] good, UnaryOperator<byte[]> seal, Consumer<byte[]> parser) {
        int refused = 0;
        for (int round = 0; round < rounds; round++) {
            byte[] bad = seal.apply(spoilt(good));
            long before = THREAD.getCurrentThreadAllocatedBytes();
            try {
                parser.accept(bad);
            } catch (Malformed | StoreFailure | IllegalArgumentException meant) {
                refused++;
            }
            long taken = THREAD.getCurrentThreadAllocatedBytes() - before;
            assertTrue(taken < BYTES_MAX, () -> taken + " bytes of memory for " + bad.length);
        }
        assertTrue(refused > 0, "nothing was refused");
    }

    private static int crc(byte[] bytes, int length) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, 0, length);
        return (int) crc.getValue();
    }

    @Test
    void entriesOfTheLog() {
        KeyRange range = new KeyRange(Bytes.utf8("a"), Optional.of(Bytes.utf8("b")));
        var put = new Command.Operation.Put(Key.of("k"), Bytes.utf8("v"), "a/b", new Command.LeaseChoice.None());
        var batch = new LogEntry.Batch(
                5,
                2,
                9,
                List.of(
                        Submission.of(new Command.DeleteRange(range, true)),
                        Submission.of(new Command.Restore(range, 7)),
                        Submission.of(new Command.Transaction(
                                List.of(), List.of(put, new Command.Operation.Range(range, 5)), List.of()))));
        byte[] good = EntryCodec.encode(batch).toArray();
        tryMany(
                20_000,
                Arrays.copyOf(good, good.length - 4),
                bad -> new BinaryWriter(bad.length + 4)
                        .raw(bad)
                        .checksum()
                        .toBytes()
                        .toArray(),
                bad -> {
                    EntryCodec.Decoded decoded = assertDoesNotThrow(() -> EntryCodec.decode(Bytes.wrap(bad)));
                    if (decoded instanceof EntryCodec.Decoded.Damaged(String why)) {
                        throw new Malformed(why);
                    }
                });
    }

    @Test
    void whatIsStoredUnderAKey() {
        var live = new Version.Live(3, 9, 2, 7, "a/b", Bytes.utf8("value"));
        var item = new Outcome.TransactionDone.Result.Get(Optional.of(new Outcome.Item(Key.of("k"), live)));
        var record = new RevisionRecord(9, 5, "n1", "me", List.of(new RevisionRecord.Change(Keyspace.KV, Key.of("a"))));
        tryMany(
                10_000,
                OutcomeCodec.encode(new Outcome.TransactionDone(true, 5, List.of(item)))
                        .toArray(),
                bad -> bad,
                bad -> OutcomeCodec.decode(Bytes.wrap(bad)));
        tryMany(
                10_000,
                VersionCodec.encode(live).toArray(),
                bad -> bad,
                bad -> VersionCodec.decode(9, Bytes.wrap(bad)));
        tryMany(10_000, record.encode().toArray(), bad -> bad, bad -> RevisionRecord.decode(9, Bytes.wrap(bad)));
    }

    // -- files ----------------------------------------------------------------------------------------------------

    private static TableStore open(SimulatedDisk disk) {
        return TableStore.open(disk, TableConfig.DEFAULT.withFlushLogEntries(1), Runnable::run, () -> new UUID(1, 1));
    }

    private static SimulatedDisk written() {
        SimulatedDisk disk = new SimulatedDisk();
        try (TableStore store = open(disk)) {
            store.publish(new TableScript(3, 30, 3000).apply(store.map(), 1));
            store.maintain(0);
            store.maintain(0);
        }
        return disk;
    }

    private static void readAll(SimulatedDisk disk) {
        try (TableStore store = open(disk);
                StateView view = store.view()) {
            Compare.scan(view, Keyspace.KV, KeyRange.ALL, Long.MAX_VALUE, false, Integer.MAX_VALUE);
        }
    }

    @Test
    void theEndOfATableThatSaysWhatIsBeforeIt() {
        SimulatedDisk disk = written();
        byte[] table = disk.content("1.table");
        int footer = table.length - 68;
        tryMany(
                2_000,
                Arrays.copyOfRange(table, footer, table.length - 4),
                bad -> {
                    byte[] whole = table.clone();
                    System.arraycopy(bad, 0, whole, footer, Math.min(bad.length, 64));
                    byte[] end = Arrays.copyOfRange(whole, footer, footer + 64);
                    ByteBuffer.wrap(whole).putInt(whole.length - 4, crc(end, end.length));
                    return whole;
                },
                bad -> {
                    disk.damage("1.table", bad);
                    readAll(disk);
                });
    }

    @Test
    void manifests() {
        byte[] good = written().content(Manifest.FILE);
        int body = new String(good, StandardCharsets.US_ASCII).lastIndexOf("crc32c ");
        tryMany(
                10_000,
                Arrays.copyOf(good, body),
                bad -> {
                    byte[] line =
                            "crc32c %08x\n".formatted(crc(bad, bad.length)).getBytes(StandardCharsets.US_ASCII);
                    return new BinaryWriter(bad.length + line.length)
                            .raw(bad)
                            .raw(line)
                            .toBytes()
                            .toArray();
                },
                Manifest::decode);
    }

    @Test
    void backups(@TempDir Path directory) throws IOException {
        var out = new ByteArrayOutputStream();
        try (TableStore store = open(written());
                Checkpoint checkpoint = store.checkpoint()) {
            ArchiveWriter.write(checkpoint, ChatCheckpoint.NONE, "blue", 5, out);
        }
        String whole = out.toString(StandardCharsets.ISO_8859_1);
        int lines = whole.indexOf('\n', whole.indexOf("file 1.table")) + 1;
        String rest = whole.substring(lines, whole.lastIndexOf("end sha256 "));
        Path archive = directory.resolve("a.backup");
        tryMany(
                300,
                whole.substring(0, lines).getBytes(StandardCharsets.ISO_8859_1),
                bad -> {
                    byte[] all = new BinaryWriter(bad.length + rest.length())
                            .raw(bad)
                            .raw(rest.getBytes(StandardCharsets.ISO_8859_1))
                            .toBytes()
                            .toArray();
                    var hash = Sha256.begin();
                    hash.update(all);
                    byte[] end = ("end sha256 " + Sha256.hex(hash) + "\n").getBytes(StandardCharsets.ISO_8859_1);
                    return new BinaryWriter(all.length + end.length)
                            .raw(all)
                            .raw(end)
                            .toBytes()
                            .toArray();
                },
                bad -> {
                    assertDoesNotThrow(() -> Files.write(archive, bad));
                    if (assertDoesNotThrow(() -> Archive.verify(ArchiveFile.plain(archive)))
                            instanceof Archive.Verdict.Damaged found) {
                        throw new Malformed(found.toString());
                    }
                });
    }
}
