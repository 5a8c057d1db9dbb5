package dev.parley.coordination.zookeeper.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.server.Request;
import org.apache.zookeeper.txn.SetDataTxn;
import org.apache.zookeeper.txn.TxnHeader;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The padding as ZooKeeper's storage makes it. */
final class LogPaddingTest {
    static {
        JvmSettings.apply(); // before the first use of a class of ZooKeeper's
    }

    @TempDir
    Path root;

    private DurableSnapLog storage;
    private long zxid;

    @BeforeEach
    void open() throws IOException {
        storage = new DurableSnapLog(root, LocalDisk.REAL, failure -> {});
    }

    @AfterEach
    void close() throws IOException {
        storage.close();
    }

    private void append(int bytes) throws IOException {
        zxid++;
        storage.append(new Request(
                1,
                1,
                OpCode.setData,
                new TxnHeader(1, 1, zxid, 0, OpCode.setData),
                new SetDataTxn("/a", "x".repeat(bytes).getBytes(UTF_8), 1),
                zxid));
    }

    private List<Path> logs() {
        return TransactionLogScan.logsIn(storage.getSnapDir().toPath());
    }

    private long paddingBytes() throws IOException {
        return Files.size(logs().getLast()) - TransactionLogScan.endOf(logs().getLast(), zxid);
    }

    @Test
    void smallTransactionsFindZerosAheadAndNoneIsHarmed() throws IOException {
        for (int i = 1; i <= 150; i++) {
            if (i % 40 == 0) {
                append(400_000);
                storage.commit();
                assertEquals(0, paddingBytes(), "a large transaction is not padded");
            }
            if (i % 70 == 0) {
                storage.rollLog();
            }
            append(10_000);
            storage.commit();
            long padding = paddingBytes();
            assertTrue(
                    padding >= LogPadding.COMMIT_BYTES_MAX && padding < 2 * LogPadding.STEP_BYTES, i + ": " + padding);
        }
        assertArrayEquals(
                LongStream.rangeClosed(1, zxid).toArray(),
                logs().stream()
                        .flatMapToLong(TransactionLogScan::transactionsIn)
                        .toArray());
        assertEquals(
                List.of(), TransactionLogScan.scanDirectory(storage.getSnapDir().toPath()));
    }

    /** Otherwise no snapshot would be due by size, and the logs would fill the disk. */
    @Test
    void theSizeSinceTheLastSnapshotIsKnownAfterEachAppend() throws IOException {
        append(100_000);
        storage.commit();
        append(1);
        assertEquals(100, storage.getTotalLogSize() / 1_000);

        storage.rollLog();
        storage.setTotalLogSize(0);
        append(5_000);
        storage.commit();
        append(1);
        assertEquals(5, storage.getTotalLogSize() / 1_000);
    }
}
