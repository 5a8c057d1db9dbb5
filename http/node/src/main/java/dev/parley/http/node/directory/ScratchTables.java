package dev.parley.http.node.directory;

import dev.parley.store.backup.ArchiveFile;
import dev.parley.store.backup.OfflineTables;
import dev.parley.store.backup.continuous.LogReplay;
import dev.parley.store.storage.StateView;
import dev.parley.store.table.TableMigration;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Function;
import java.util.function.LongSupplier;

/** A temporary copy of the state in a backup or in a stopped node's directory, for reading. Only this user can read the copy. */
public final class ScratchTables implements AutoCloseable {

    private final Path tables;
    private final LongSupplier nanos;

    /** The copy is not encrypted, so it must not outlive a command that a signal ends. */
    private final Thread cleanup = new Thread(this::delete, "delete-scratch-tables");

    public ScratchTables(Path parent, LongSupplier nanos) throws IOException {
        this.tables = Files.createTempDirectory(parent, "parley-extract-");
        this.nanos = nanos;
        Runtime.getRuntime().addShutdownHook(cleanup);
    }

    public void load(ArchiveFile archive) {
        OfflineMaintenance.requireBackup(archive);
        OfflineTables.extract(archive, tables);
    }

    public void load(LogReplay replay) {
        load(replay.base());
        replay.applyTo(tables, nanos);
    }

    void load(Path source, UnappliedEntries entries) throws IOException {
        TableMigration.copy(source, tables);
        entries.applyTo(tables, nanos);
    }

    /** Loads the same writes that a recovery would keep. The directory may also hold tables alone. */
    public void loadDirectory(Path directory) throws IOException {
        boolean isOfNode = Files.isDirectory(directory.resolve("tables"));
        TableMigration.copy(isOfNode ? directory.resolve("tables") : directory, tables);
        Path zookeeper = directory.resolve("zookeeper");
        if (Files.isDirectory(zookeeper)) {
            UnappliedEntries.read(zookeeper, tables).ifPresent(entries -> entries.applyTo(tables, nanos));
        }
    }

    public <T> T read(Function<StateView, T> reader) {
        return OfflineTables.read(tables, reader);
    }

    private void delete() {
        try {
            OfflineTables.delete(tables);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    @Override
    public void close() {
        delete();
        Runtime.getRuntime().removeShutdownHook(cleanup);
    }
}
