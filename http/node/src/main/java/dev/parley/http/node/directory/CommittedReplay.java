package dev.parley.http.node.directory;

import dev.parley.coordination.zookeeper.log.StoredLog;
import dev.parley.store.backup.OfflineTables;
import dev.parley.store.log.LogPage;
import dev.parley.store.storage.StoreFailure;
import dev.parley.store.table.Checkpoint;
import dev.parley.store.table.TableMigration;
import dev.parley.store.table.TableStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings the tables of a starting voter up to its {@link CommitMark}, from the node's own ZooKeeper directory.
 *
 * <p>The tables lag a few seconds behind the log. If the other voters have forgotten those entries, this directory holds their only copy,
 * and ZooKeeper's next leader would truncate it without a trace. Once the entries are in the tables, they are part of the history that
 * the node compares with other nodes.
 */
public final class CommittedReplay {

    private static final Logger LOG = LoggerFactory.getLogger(CommittedReplay.class);

    private CommittedReplay() {}

    /** Must run before the tables and the server are opened. Returns the newest entries that were applied, for continuous backups. */
    public static Optional<LogPage> run(NodeDirectory directory, LongSupplier nanos) {
        try {
            Optional<CommitMark.Committed> mark = CommitMark.read(directory);
            // Opening missing or empty tables would create them.
            if (mark.isEmpty() || !Files.exists(directory.tables().resolve("MANIFEST"))) {
                return Optional.empty();
            }
            Checkpoint.Description tables = TableMigration.inspect(directory.tables());
            if (!tables.log().equals(Optional.of(mark.get().log()))
                    || tables.position().applied().value() >= mark.get().index()) {
                return Optional.empty();
            }
            return StoredLog.in(directory.zookeeper(), mark.get().log())
                    .map(log -> replay(log, mark.get(), directory.tables(), nanos));
        } catch (IOException | UncheckedIOException | StoreFailure unreadable) {
            // Opening the tables and the server finds the same problem, and repairs or reports it.
            LOG.atWarn()
                    .addKeyValue("why", unreadable.getMessage())
                    .log("could not replay the log entries in this node's ZooKeeper directory");
            return Optional.empty();
        }
    }

    private static LogPage replay(StoredLog log, CommitMark.Committed mark, Path tables, LongSupplier nanos) {
        try (TableStore store = OfflineTables.open(tables)) {
            return UnappliedEntries.in(log, store).upTo(mark).applyTo(store, nanos);
        }
    }
}
