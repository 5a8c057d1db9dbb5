package dev.parley.coordination.zookeeper.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.Request;
import org.apache.zookeeper.server.ZKDatabase;
import org.apache.zookeeper.txn.CreateTxn;
import org.apache.zookeeper.txn.TxnHeader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SnapshotPurgerTest {
    @Test
    void eachSnapshotBoundsTheDirectoryAndTheOldestOneKeepsItsLogs(@TempDir Path root) throws IOException {
        JvmSettings.apply();
        var random = new SplittableRandom(1);
        Path directory = root.resolve("version-2");
        var tree = new DataTree();
        long zxid = 0;
        try (var storage = new DurableSnapLog(root, LocalDisk.REAL, failure -> {})) {
            for (int round = 0; round < 12; round++) {
                int transactions = 3 + random.nextInt(3);
                // A server starts the next log first, so a snapshot can fall anywhere in a log.
                int snapshotAfter = random.nextInt(transactions);
                for (int i = 0; i < transactions; i++) {
                    zxid++;
                    var header = new TxnHeader(1, 1, zxid, 0, ZooDefs.OpCode.create);
                    var create = new CreateTxn("/" + zxid, new byte[1], ZooDefs.Ids.OPEN_ACL_UNSAFE, false, -1);
                    storage.append(new Request(header, create, null));
                    storage.commit();
                    tree.processTxn(header, create);
                    if (i == snapshotAfter) {
                        storage.save(tree, new ConcurrentHashMap<>(), false);
                    }
                }
                storage.rollLog();
                List<Path> snapshots = SnapshotScan.snapshotsIn(directory);
                List<Path> logs = TransactionLogScan.logsIn(directory);
                assertEquals(Math.min(round + 1, SnapshotPurger.SNAPSHOTS_KEPT), snapshots.size());
                assertTrue(logs.size() <= SnapshotPurger.SNAPSHOTS_KEPT, logs::toString);
                assertTrue(TransactionLogScan.firstZxid(logs.getFirst()) <= SnapshotScan.zxidOf(snapshots.getFirst()));
            }
        }

        for (Path newer : SnapshotScan.snapshotsIn(directory).subList(1, SnapshotPurger.SNAPSHOTS_KEPT)) {
            Files.delete(newer);
        }
        try (var storage = new DurableSnapLog(root, LocalDisk.REAL, failure -> {})) {
            var database = new ZKDatabase(storage);
            assertEquals(zxid, database.loadDataBase());
            assertEquals(tree.getNodeCount(), database.getNodeCount());
        }
    }
}
