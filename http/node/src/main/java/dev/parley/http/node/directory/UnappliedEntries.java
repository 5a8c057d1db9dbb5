package dev.parley.http.node.directory;

import dev.parley.coordination.zookeeper.log.StoredLog;
import dev.parley.http.node.runtime.StartFailure;
import dev.parley.store.backup.OfflineTables;
import dev.parley.store.log.LogEvent.StoredEntry;
import dev.parley.store.log.LogPage;
import dev.parley.store.log.LogTail;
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

/**
 * The log entries that a stopped node's ZooKeeper directory holds and its tables lack, up to the first gap. The newest entries may never
 * have been committed.
 */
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
            return StoredLog.in(zookeeper, followed.get()).map(log -> withoutGap(log, store, zookeeper));
        } catch (IOException damaged) {
            throw refusal(
                    zookeeper,
                    "ZooKeeper's log cannot be read (" + damaged.getMessage()
                            + "), and may hold writes that the tables lack");
        }
    }

    private static UnappliedEntries withoutGap(StoredLog log, TableStore store, Path zookeeper) {
        UnappliedEntries found = in(log, store);
        long missing = store.position().applied().value() + found.entries.size() + 1;
        if (missing <= log.lastIndex() && !contradicts(log, store)) {
            throw refusal(
                    zookeeper,
                    "ZooKeeper's log ends at entry " + log.lastIndex() + " but lacks entry " + missing + ", so "
                            + (log.lastIndex() - missing + 1) + " entries would be lost");
        }
        return found;
    }

    private static StartFailure refusal(Path zookeeper, String reason) {
        return new StartFailure(
                reason + "; use another node, or move " + zookeeper + " aside to continue with only the tables");
    }

    static UnappliedEntries in(StoredLog log, TableStore store) {
        if (contradicts(log, store)) {
            return new UnappliedEntries(List.of());
        }
        return new UnappliedEntries(
                LongStream.rangeClosed(store.position().applied().value() + 1, log.lastIndex())
                        .mapToObj(log::entry)
                        .takeWhile(Optional::isPresent)
                        .map(Optional::orElseThrow)
                        .toList());
    }

    /** A server that was cut off can hold entries that the ensemble replaced. The tables then have the right ones. */
    private static boolean contradicts(StoredLog log, TableStore store) {
        Position position = store.position();
        return log.entry(position.applied().value())
                .filter(last -> last.stamp() != position.stamp()
                        || !HistoryChain.read(store.map()).endsWith(last.content()))
                .isPresent();
    }

    /** Returns the entries that the mark proves to be committed. */
    UnappliedEntries upTo(CommitMark.Committed mark) {
        List<StoredEntry> prefix = entries.stream()
                .takeWhile(entry -> entry.index().value() <= mark.index())
                .toList();
        return new UnappliedEntries(prefix.isEmpty() || mark.covers(prefix.getLast()) ? prefix : List.of());
    }

    UnappliedEntries before(long index) {
        return new UnappliedEntries(entries.stream()
                .takeWhile(entry -> entry.index().value() < index)
                .toList());
    }

    /** Applies the entries that the tables still lack, and makes them durable. Returns the newest of them, for continuous backups. */
    LogPage applyTo(TableStore store, LongSupplier nanos) {
        long applied = store.position().applied().value();
        var applier = new Applier(store, Applier.Machine.real());
        var tail = new LogTail(store.log().orElseThrow(), applied);
        for (StoredEntry entry : entries) {
            if (entry.index().value() > applied) {
                tail.append(applier.describe(entry, OfflineTables.apply(applier, entry)), nanos.getAsLong());
                store.maintain(nanos.getAsLong());
            }
        }
        OfflineTables.flush(store, nanos);
        return tail.read(applied, Long.MAX_VALUE);
    }

    void applyTo(Path tables, LongSupplier nanos) {
        try (TableStore store = OfflineTables.open(tables)) {
            applyTo(store, nanos);
        }
    }
}
