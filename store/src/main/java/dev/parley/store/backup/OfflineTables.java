package dev.parley.store.backup;

import dev.parley.store.log.LogEvent.StoredEntry;
import dev.parley.store.log.ReplicaFault;
import dev.parley.store.replica.Applier;
import dev.parley.store.replica.EntryFailure;
import dev.parley.store.storage.StateView;
import dev.parley.store.storage.StoreFailure;
import dev.parley.store.table.TableConfig;
import dev.parley.store.table.TableStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** Works on tables that no node has open. Log entries are applied with the code that the nodes use. */
public final class OfflineTables {

    private static final long FLUSH_POLL_NANOS = 2_000_000;

    private OfflineTables() {}

    /** Closing the store without {@link #flush} discards what is still in memory. */
    public static TableStore open(Path tables) {
        return TableStore.open(
                tables,
                TableConfig.DEFAULT,
                task -> Thread.ofPlatform().daemon().name("replay-tables").start(task),
                () -> new UUID(0, 0));
    }

    public static <T> T read(Path tables, Function<StateView, T> reader) {
        try (TableStore store = open(tables);
                StateView view = store.view()) {
            return reader.apply(view);
        }
    }

    /**
     * Writes the tables of an archive into an empty directory.
     *
     * @throws StoreFailure if the archive is damaged or the disk fails
     */
    public static void extract(ArchiveFile archive, Path tables) {
        extract(archive, tables, Optional.empty());
    }

    static Archive.Contents extract(ArchiveFile archive, Path tables, Optional<Path> chatTables) {
        return switch (Archive.extract(archive, tables, chatTables)) {
            case Archive.Verdict.Sound sound -> sound.contents();
            case Archive.Verdict.Damaged damaged ->
                throw new StoreFailure(archive + " failed verification: " + damaged);
        };
    }

    /** Deletes a directory with everything in it, if it exists. */
    public static void delete(Path tables) throws IOException {
        if (!Files.isDirectory(tables)) {
            return;
        }
        try (Stream<Path> files = Files.walk(tables)) {
            for (Path file : files.toList().reversed()) {
                Files.delete(file);
            }
        }
    }

    /** @throws StoreFailure if the entry cannot be applied; if the entry has thrown, the cause is an {@link EntryFailure} */
    public static Applier.Step.Done apply(Applier applier, StoredEntry entry) {
        Applier.Step step;
        try {
            step = applier.apply(entry);
        } catch (EntryFailure failure) {
            throw new StoreFailure("cannot replay the log: " + failure.getMessage(), failure);
        }
        return switch (step) {
            case Applier.Step.Done done -> done;
            case Applier.Step.Impossible(ReplicaFault problem, String detail) ->
                throw new StoreFailure("cannot replay the log (" + problem + "): " + detail);
        };
    }

    /** Returns when all that was applied is durable. */
    public static void flush(TableStore store, LongSupplier nanos) {
        while (!store.durable().equals(store.position())) {
            store.requestFlush();
            store.maintain(nanos.getAsLong());
            LockSupport.parkNanos(FLUSH_POLL_NANOS);
        }
    }
}
