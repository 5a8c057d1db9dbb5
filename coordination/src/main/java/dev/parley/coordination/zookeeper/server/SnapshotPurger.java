package dev.parley.coordination.zookeeper.server;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes old snapshots and the transaction logs that only they need. It runs after each snapshot, so the size of the directory does not
 * depend on the rate of writes, as it would with ZooKeeper's own periodic purge.
 */
final class SnapshotPurger {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotPurger.class);

    /** If the newest snapshot is damaged, a server starts from an older one. */
    static final int SNAPSHOTS_KEPT = 3;

    private SnapshotPurger() {}

    /** @param directory ZooKeeper's {@code version-2}, whose snapshots must all be durable */
    static void purge(Path directory) {
        try {
            List<Path> snapshots = SnapshotScan.snapshotsIn(directory);
            if (snapshots.size() <= SNAPSHOTS_KEPT) {
                return;
            }
            int oldestKept = snapshots.size() - SNAPSHOTS_KEPT;
            long zxid = SnapshotScan.zxidOf(snapshots.get(oldestKept));
            for (Path snapshot : snapshots.subList(0, oldestKept)) {
                Files.deleteIfExists(snapshot);
            }
            // The last log that begins at or before the snapshot can continue after it.
            List<Path> logs = TransactionLogScan.logsIn(directory);
            for (int i = 0; i + 1 < logs.size() && TransactionLogScan.firstZxid(logs.get(i + 1)) <= zxid; i++) {
                Files.deleteIfExists(logs.get(i));
            }
        } catch (IOException | UncheckedIOException failure) {
            // The next snapshot tries again, and a disk that fills up is reported elsewhere.
            LOG.atWarn()
                    .addKeyValue("directory", directory)
                    .setCause(failure)
                    .log("could not delete old ZooKeeper snapshots and transaction logs");
        }
    }
}
