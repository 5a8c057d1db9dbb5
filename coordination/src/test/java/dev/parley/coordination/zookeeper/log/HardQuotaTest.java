package dev.parley.coordination.zookeeper.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.TestConnections;
import dev.parley.coordination.zookeeper.connection.Ensemble;
import dev.parley.store.data.Bytes;
import dev.parley.store.log.LogEvent;
import dev.parley.store.log.LogIndex;
import java.nio.file.Path;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.KeeperException.QuotaExceededException;
import org.apache.zookeeper.Quotas;
import org.apache.zookeeper.StatsTrack;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An ensemble that enforces a quota on the cluster's path. */
final class HardQuotaTest {
    private final Semaphore refusals = new Semaphore(0);
    private volatile int freeBytes = Integer.MAX_VALUE;
    private ScriptedServer server;
    private String address;
    private RecordedLog node;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        var storage = ScriptedServer.Storage.in(directory);
        server = new ScriptedServer(storage) {
            @Override
            public void checkQuota(String path, byte[] before, byte[] data, int type) throws QuotaExceededException {
                if (data != null && data.length > freeBytes) {
                    refusals.release();
                    throw new QuotaExceededException(path);
                }
            }
        };
        address = server.listen();
        node = new RecordedLog(address, LogConfig.of(100_000));
    }

    @AfterEach
    void stop() throws Exception {
        node.close();
        server.close();
    }

    @Test
    void theLogStaysWithinHalfOfTheQuota() throws Exception {
        assertEquals(64 << 20, EnsembleQuota.logBytesMax(node.connection(), 64 << 20));
        var limit = new StatsTrack();
        limit.setByteHardLimit(8_000_000);
        node.connection()
                .curator()
                .create()
                .creatingParentsIfNeeded()
                .forPath(Quotas.limitPath("/parley"), limit.getStatsBytes());
        assertEquals(4_000_000, EnsembleQuota.logBytesMax(node.connection(), 64 << 20));
        assertEquals(2 << 20, EnsembleQuota.logBytesMax(node.connection(), 2 << 20));
    }

    @Test
    void aRefusedEntrySuspendsTheLogUntilThereIsRoom() throws Exception {
        LogEvent.Connected connected = node.next(LogEvent.Connected.class);
        freeBytes = 1_000;
        node.log().append(1, Bytes.wrap(new byte[2_000]));
        assertEquals(new LogEvent.QuotaExceeded(OptionalLong.of(1)), node.next());
        node.next(LogEvent.Suspended.class);
        assertTrue(refusals.tryAcquire(2, RecordedLog.WAIT_SECONDS, TimeUnit.SECONDS), "the append and a trial");
        node.log().append(2, Bytes.utf8("small"));
        assertEquals(new LogEvent.AppendLost(2), node.next());

        freeBytes = 2_000;
        assertEquals(connected, node.next());
        assertEquals(new LogIndex(1), node.append(3, "x".repeat(2_000)));
    }

    @Test
    void aNearlyFullQuotaDoesNotKeepANodeFromStarting() {
        freeBytes = 1_000;
        int bytes = EntrySizeProbe.largestEntryBytes(
                        new Ensemble.External(address), TestConnections.CONFIG, new UUID(0, 1))
                .orElseThrow();
        assertTrue(bytes >= EntrySizeProbe.ENTRY_BYTES_WANTED, bytes + " bytes");
    }

    @Test
    void smallEntriesPassAfterALargeOneWasRefused() {
        LogEvent.Connected connected = node.next(LogEvent.Connected.class);
        freeBytes = 10_000;
        node.log().append(1, Bytes.wrap(new byte[50_000]));
        node.await(LogEvent.Suspended.class);
        assertEquals(connected, node.next());
        assertEquals(new LogIndex(1), node.append(2, "trim"));
    }
}
