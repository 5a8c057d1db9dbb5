package dev.parley.http.node;

import dev.parley.http.node.directory.UnfoundedLog;
import dev.parley.http.node.peer.BootstrapCheck;
import dev.parley.http.node.snapshot.SnapshotLender;
import dev.parley.store.log.LogPage;
import dev.parley.store.replica.SnapshotSource;
import dev.parley.store.storage.StateStore;
import java.util.Optional;

/**
 * A node's tables, and the parts that can exist only once the tables are open.
 *
 * @param newLog a log that is to be founded for these tables
 * @param replayed the newest entries that were applied from the local ZooKeeper directory before the tables were opened
 * @param snapshots fetches the tables of another node
 * @param lender offers these tables to other nodes
 */
record OpenTables(
        StateStore store,
        Optional<UnfoundedLog> newLog,
        BootstrapCheck bootstrap,
        HistoryGuard history,
        ClusterAdoption adoption,
        Optional<LogPage> replayed,
        SnapshotSource snapshots,
        SnapshotLender lender) {}
