package dev.parley.http.node.directory;

import dev.parley.coordination.zookeeper.log.StoredLog;
import dev.parley.store.backup.OfflineTables;
import dev.parley.store.log.LogEvent.StoredEntry;
import dev.parley.store.log.LogPage;
import dev.parley.store.log.LogTail;
import dev.parley.store.proof.HistoryChain;
import dev.parley.store.replica.Applier;
import dev.parley.store.storage.StateStore;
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
                    .flatMap(log -> replay(log, mark.get(), directory.tables(), nanos));
        } catch (IOException | UncheckedIOException | StoreFailure unreadable) {
            // Opening the tables and the server finds the same problem, and repairs or reports it.
            LOG.atWarn()
                    .addKeyValue("why", unreadable.getMessage())
                    .log("the entries in this node's ZooKeeper directory were not replayed");
            return Optional.empty();
        }
    }

    private static Optional<LogPage> replay(StoredLog log, CommitMark.Committed mark, Path tables, LongSupplier nanos) {
        // A follower can see a commit before its own disk has the entry. Earlier entries of the same leader are
        // committed too.
        long last = Math.min(mark.index(), log.lastIndex());
        if (log.entry(last)
                .filter(entry -> entry.stamp() <= mark.stamp()
                        && StoredEntry.epochOf(entry.stamp()) == StoredEntry.epochOf(mark.stamp()))
                .isEmpty()) {
            return Optional.empty();
        }
        try (TableStore store = OfflineTables.open(tables)) {
            if (!continues(log, store)) {
                return Optional.empty();
            }
            long applied = store.position().applied().value();
            var applier = new Applier(store, Applier.Machine.real());
            var tail = new LogTail(mark.log(), applied);
            for (long index = applied + 1; index <= last; index++) {
                Optional<StoredEntry> entry = log.entry(index);
                if (entry.isEmpty() || !(applier.apply(entry.get()) instanceof Applier.Step.Done done)) {
                    break;
                }
                tail.append(applier.describe(entry.get(), done), nanos.getAsLong());
                store.maintain(nanos.getAsLong());
            }
            OfflineTables.flush(store, nanos);
            return Optional.of(tail.read(applied, Long.MAX_VALUE));
        }
    }

    /** Tables without a stamp are the state with which the log began. */
    private static boolean continues(StoredLog log, StateStore store) {
        StateStore.Position position = store.position();
        return log.entry(position.applied().value())
                .map(entry -> entry.stamp() == position.stamp()
                        && HistoryChain.read(store.map()).endsWith(entry.content()))
                .orElse(position.stamp() == StateStore.Position.START.stamp());
    }
}
