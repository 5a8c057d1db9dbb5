package dev.parley.http.node.directory;

import dev.parley.coordination.zookeeper.log.StoredLog;
import dev.parley.http.node.runtime.StartFailure;
import dev.parley.store.backup.OfflineTables;
import dev.parley.store.log.LogEvent.StoredEntry;
import dev.parley.store.proof.HistoryChain;
import dev.parley.store.replica.Applier;
import dev.parley.store.storage.StateStore.Position;
import dev.parley.store.table.TableStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;

/** The log entries that a stopped node's ZooKeeper directory holds and its tables lack. The newest may never have been committed. */
record UnappliedEntries(List<StoredEntry> entries) {

    /**
     * Returns empty if the directory has no copy of the log that the tables follow.
     *
     * @throws StartFailure if the log is damaged or has a gap
     */
    static Optional<UnappliedEntries> read(Path zookeeper, Path tables) {
        try (TableStore store = OfflineTables.open(tables)) {
            Optional<UUID> followed = store.log();
            if (followed.isEmpty()) {
                return Optional.empty();
            }
            return StoredLog.in(zookeeper, followed.get())
                    .map(log -> new UnappliedEntries(after(store, log, zookeeper)));
        } catch (IOException damaged) {
            throw refusal(
                    zookeeper,
                    "ZooKeeper's log cannot be read (" + damaged.getMessage()
                            + "), and may hold writes that the tables lack");
        }
    }

    private static List<StoredEntry> after(TableStore store, StoredLog log, Path zookeeper) {
        Position start = store.position();
        HistoryChain history = HistoryChain.read(store.map());
        long applied = start.applied().value();
        // A server that was cut off can hold entries that the ensemble replaced. The tables then have the right ones.
        if (log.entry(applied)
                .filter(last -> last.stamp() != start.stamp() || !history.endsWith(last.content()))
                .isPresent()) {
            return List.of();
        }
        return LongStream.rangeClosed(applied + 1, log.lastIndex())
                .mapToObj(index -> log.entry(index)
                        .orElseThrow(() -> refusal(
                                zookeeper,
                                "ZooKeeper's log ends at entry " + log.lastIndex() + " but lacks entry " + index
                                        + ", so " + (log.lastIndex() - index + 1) + " entries would be lost")))
                .toList();
    }

    private static StartFailure refusal(Path zookeeper, String reason) {
        return new StartFailure(
                reason + "; use another node, or move " + zookeeper + " away to continue with the tables alone");
    }

    void applyTo(Path tables, LongSupplier nanos) {
        try (TableStore store = OfflineTables.open(tables)) {
            var applier = new Applier(store, Applier.Machine.real());
            for (StoredEntry entry : entries) {
                OfflineTables.apply(applier, entry);
                store.maintain(nanos.getAsLong());
            }
            OfflineTables.flush(store, nanos);
        }
    }
}
