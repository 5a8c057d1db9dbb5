package dev.parley.coordination.zookeeper.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.TestConnections;
import dev.parley.coordination.TestServers;
import dev.parley.coordination.zookeeper.connection.EnsembleConnection;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Real logs of a real server, hurt in every way a disk may. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
final class TransactionLogScanTest {
    private static final int HEADER = 16;

    @TempDir
    static Path directory;

    private byte[] whole;
    /** Where each record begins, and at last where the zeros do. */
    private List<Integer> starts;

    @BeforeAll
    void writeALog() throws Exception {
        Path data = directory.resolve("data");
        try (EmbeddedZooKeeper server = TestServers.startSingle(data);
                EnsembleConnection connection = TestConnections.open(server.connectString())) {
            ZooKeeper zooKeeper = connection.curator().getZookeeperClient().getZooKeeper();
            for (int i = 0; i < 100; i++) {
                byte[] content = new byte[i % 10 == 0 ? 3_000 : 50];
                Arrays.fill(content, (byte) (1 + i));
                zooKeeper.create("/w" + i, content, connection.acl(), CreateMode.PERSISTENT);
            }
        }
        List<Path> logs = TransactionLogScan.logsIn(data.resolve("version-2"));
        assertEquals(1, logs.size());
        whole = Files.readAllBytes(logs.getFirst());
        starts = new ArrayList<>();
        ByteBuffer bytes = ByteBuffer.wrap(whole);
        int offset = HEADER;
        while (bytes.getInt(offset + 8) > 0) {
            starts.add(offset);
            offset += 12 + bytes.getInt(offset + 8) + 1;
        }
        starts.add(offset);
        assertTrue(starts.size() > 100);
    }

    private LogScanResult scan(byte[] bytes) throws IOException {
        Path log = Files.createTempFile(directory, "log.", "");
        try {
            Files.write(log, bytes);
            return TransactionLogScan.scan(log);
        } finally {
            Files.delete(log);
        }
    }

    private int end() {
        return starts.getLast();
    }

    @Test
    void anUnhurtLogIsClean() throws IOException {
        assertEquals(new LogScanResult.Clean(), scan(whole));
        assertEquals(new LogScanResult.Clean(), scan(Arrays.copyOf(whole, end())));
    }

    @Test
    void anyFlippedBitOfAnyRecordIsDamage() throws IOException {
        // Every byte of some records, of the last one too, and some bytes of all.
        for (int record = 0; record < starts.size() - 1; record++) {
            int length = starts.get(record + 1) - starts.get(record);
            boolean everyByte = record % 40 == 1 || record == starts.size() - 2;
            for (int at = 0; at < Math.min(length, 200); at += everyByte ? 1 : 11) {
                flipAndExpectDamage(starts.get(record) + at, 1 << (at % 8), record);
            }
            flipAndExpectDamage(starts.get(record + 1) - 1, 1, record);
        }
    }

    private void flipAndExpectDamage(int at, int bit, int record) throws IOException {
        byte[] hurt = Arrays.copyOf(whole, end() + 2_000);
        hurt[at] ^= (byte) bit;
        LogScanResult verdict = scan(hurt);
        LogScanResult.Damaged damaged =
                assertInstanceOf(LogScanResult.Damaged.class, verdict, "bit " + bit + " of byte " + at);
        assertEquals(starts.get(record).longValue(), damaged.offset());
    }

    @Test
    void everyFlippedBitOfTheHeaderThatMattersIsDamage() throws IOException {
        for (int at = 0; at < 8; at++) {
            byte[] hurt = whole.clone();
            hurt[at] ^= 4;
            assertInstanceOf(LogScanResult.Damaged.class, scan(hurt));
        }
    }

    @Test
    void aRecordOverwrittenWithZerosBeforeOthersIsDamage() throws IOException {
        byte[] hurt = whole.clone();
        Arrays.fill(hurt, starts.get(50), starts.get(51), (byte) 0);
        assertInstanceOf(LogScanResult.Damaged.class, scan(hurt));
    }

    @Test
    void aFileCutAnywhereInItsLastRecordIsTorn() throws IOException {
        int last = starts.get(starts.size() - 2);
        for (int cut = last + 1; cut < end(); cut++) {
            // What is left may begin with zeros, as a checksum does; then nothing tells it from the padding.
            LogScanResult verdict = scan(Arrays.copyOf(whole, cut));
            if (isBlank(whole, last, cut)) {
                assertEquals(new LogScanResult.Clean(), verdict);
            } else {
                assertEquals(
                        last,
                        assertInstanceOf(LogScanResult.TornTail.class, verdict, "cut at " + cut)
                                .offset());
            }
        }
    }

    @Test
    void aLastRecordWrittenInPartIntoZerosIsTorn() throws IOException {
        int last = starts.get(starts.size() - 2);
        for (int cut = last + 1; cut < end(); cut++) {
            byte[] torn = Arrays.copyOf(Arrays.copyOf(whole, cut), end() + 5_000);
            // A cut that only leaves out zeros leaves nothing out.
            if (!Arrays.equals(torn, 0, end(), whole, 0, end())) {
                boolean blank = isBlank(torn, last, end());
                Class<? extends LogScanResult> expected =
                        blank ? LogScanResult.Clean.class : LogScanResult.TornTail.class;
                assertEquals(expected, scan(torn).getClass(), "cut at " + cut);
            }
        }
    }

    @Test
    void aSectorMissingInTheLastRecordIsTorn() throws IOException {
        int large = 0;
        for (int record = 0; record < starts.size() - 1; record++) {
            if (starts.get(record + 1) - starts.get(record) > 2_000) {
                large = record;
            }
        }
        byte[] torn = Arrays.copyOf(Arrays.copyOf(whole, starts.get(large + 1)), starts.get(large + 1) + 9_000);
        int sector = (starts.get(large) / 512 + 2) * 512;
        Arrays.fill(torn, sector, sector + 512, (byte) 0);
        assertInstanceOf(LogScanResult.TornTail.class, scan(torn));
    }

    @Test
    void aFileThatEndsInItsHeaderIsTorn() throws IOException {
        for (int length = 0; length < HEADER; length++) {
            assertInstanceOf(LogScanResult.TornTail.class, scan(Arrays.copyOf(whole, length)));
        }
        assertInstanceOf(LogScanResult.TornTail.class, scan(new byte[4_096]));
    }

    @Test
    void aTornLogIsDamagedWhenALaterOneGoesOn() throws IOException {
        Path logs = Files.createDirectory(directory.resolve("several"));
        Path older = Files.write(logs.resolve("log.1"), Arrays.copyOf(whole, end() - 5));
        Path later = Files.write(logs.resolve("log.ff"), Arrays.copyOf(whole, HEADER + 5));
        assertEquals(
                List.of(
                        new LogScanResult.TornTail(older, starts.get(starts.size() - 2)),
                        new LogScanResult.TornTail(later, HEADER)),
                TransactionLogScan.scanDirectory(logs),
                "both were being written when the power went");
        Files.write(later, whole);
        for (byte[] hurt : List.of(Arrays.copyOf(whole, end() - 5), new byte[0], new byte[4_096])) {
            Files.write(older, hurt);
            LogScanResult verdict = TransactionLogScan.scanDirectory(logs).getFirst();
            assertEquals(
                    older,
                    assertInstanceOf(LogScanResult.Damaged.class, verdict).file());
        }
    }

    /** Many transactions are forced together, and until then the disk may hold a later one without an earlier one. */
    @Test
    void aHoleIsAnEndOnlyBehindWhatWasForced() throws IOException {
        int large = 0;
        for (int record = 0; record < starts.size() - 1; record++) {
            if (starts.get(record + 1) - starts.get(record) > 2_000) {
                large = record;
            }
        }
        byte[] hurt = whole.clone();
        int sector = (starts.get(large) / 512 + 2) * 512;
        Arrays.fill(hurt, sector, sector + 512, (byte) 0);
        Path logs = Files.createDirectory(directory.resolve("hole"));
        Path log = Files.write(logs.resolve("log.1"), hurt);
        long before = TransactionLogScan.transactionsIn(log).max().orElseThrow();
        var end = new UnforcedEnd(log, starts.get(large), List.of());
        assertEquals(Optional.of(end), UnforcedEnd.find(logs, before));
        assertEquals(Optional.empty(), UnforcedEnd.find(logs, before + 1));
    }

    @Test
    void aLogIsNotReadWhenTransactionsBeforeItAreMissing() throws IOException {
        Path logs = Files.createDirectory(directory.resolve("gap"));
        Path older = Files.write(logs.resolve("log.1"), Arrays.copyOf(whole, starts.get(50)));
        long before = TransactionLogScan.transactionsIn(older).max().orElseThrow();
        byte[] header = Arrays.copyOf(whole, HEADER);
        byte[] records = Arrays.copyOfRange(whole, starts.get(60), end());
        Path later = logs.resolve("log." + Long.toHexString(before + 11));
        Files.write(later, header);
        Files.write(later, records, StandardOpenOption.APPEND);
        var end = new UnforcedEnd(later, 0, List.of());
        assertEquals(Optional.of(end), UnforcedEnd.find(logs, before));
        assertEquals(Optional.empty(), UnforcedEnd.find(logs, before + 11));
    }

    private static boolean isBlank(byte[] bytes, int from, int to) {
        for (int i = from; i < to; i++) {
            if (bytes[i] != 0) {
                return false;
            }
        }
        return true;
    }
}
