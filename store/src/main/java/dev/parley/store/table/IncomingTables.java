package dev.parley.store.table;

import dev.parley.store.disk.DiskMonitor;
import dev.parley.store.proof.HistoryChain;
import dev.parley.store.storage.DurableDirectories;
import dev.parley.store.storage.StateStore;
import dev.parley.store.storage.StateStore.Position;
import dev.parley.store.storage.StoreFailure;
import dev.parley.store.table.Checkpoint.File;
import dev.parley.store.table.file.FileDigests;
import dev.parley.store.table.file.FileDisk;
import dev.parley.store.table.file.Table;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * A snapshot that is being fetched, in a directory beside the tables in use. Files are kept under their hash until all
 * are there, so that what an interrupted transfer got serves the next one, of whatever node. One thread. What fails
 * throws {@link StoreFailure}; what was fetched is still there then.
 */
public final class IncomingTables {
    private static final String PART = ".part";

    private final Path directory;

    private IncomingTables(Path directory) {
        this.directory = directory;
    }

    /** @param tables the directory of the tables in use, as given to {@link TableStore#open} */
    public static IncomingTables beside(Path tables) {
        Path directory = new TableDirectory(tables).incoming();
        try {
            // A crash prevented the install of these tables. By now other nodes have newer ones.
            Files.deleteIfExists(directory.resolve(Manifest.FILE));
            Files.createDirectories(directory);
        } catch (IOException e) {
            throw new StoreFailure("cannot use " + directory, e);
        }
        return new IncomingTables(directory);
    }

    /** The files that a manifest names. @throws StoreFailure when it does not verify */
    public static List<File> filesOf(byte[] manifest) {
        return Checkpoint.filesOf(Manifest.decode(manifest));
    }

    private Path whole(File file) {
        return directory.resolve(file.sha256());
    }

    private Path part(File file) {
        return directory.resolve(file.sha256() + PART);
    }

    /** Whether all of it is there and verified. */
    public boolean has(File file) {
        return Files.exists(whole(file));
    }

    /** How much of it is there, not verified yet, when it is not there as a whole. */
    public long bytesOf(File file) {
        try {
            return Files.exists(part(file)) ? Files.size(part(file)) : 0;
        } catch (IOException e) {
            throw new StoreFailure("cannot use " + part(file), e);
        }
    }

    /** Deletes what belongs to none of these files. */
    public void keepOnly(List<File> files) {
        Set<String> wanted = new HashSet<>();
        files.forEach(file -> {
            wanted.add(file.sha256());
            wanted.add(file.sha256() + PART);
        });
        try (Stream<Path> present = Files.list(directory)) {
            for (Path file : present.toList()) {
                if (!wanted.contains(file.getFileName().toString())) {
                    Files.delete(file);
                }
            }
        } catch (IOException e) {
            throw new StoreFailure("cannot use " + directory, e);
        }
    }

    /** Adds to what is there of it. */
    public void append(File file, ByteBuffer content) {
        try (FileChannel out = FileChannel.open(part(file), StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            while (content.hasRemaining()) {
                DiskMonitor.callsAt(directory).write(() -> out.write(content));
            }
        } catch (IOException e) {
            throw new StoreFailure("cannot write " + part(file), e);
        }
    }

    /**
     * To be called when all bytes are there: compares their hash, and makes the file durable.
     *
     * @return false when it is another content; then it is deleted
     */
    public boolean finish(File file) {
        Path part = part(file);
        try {
            if (!Files.exists(part)) {
                Files.createFile(part);
            }
            if (Files.size(part) != file.sizeBytes()
                    || !FileDigests.sha256Of(part).equals(file.sha256())) {
                Files.delete(part);
                return false;
            }
            try (FileChannel out = FileChannel.open(part, StandardOpenOption.WRITE)) {
                DiskMonitor.callsAt(directory).sync(() -> out.force(true));
            }
            DurableDirectories.renameWithoutSync(part, whole(file));
            return true;
        } catch (IOException e) {
            throw new StoreFailure("cannot use " + part, e);
        }
    }

    /**
     * Makes the incoming files a table directory of its own, durably. Every file that {@code manifest} names must be
     * {@linkplain #has there}.
     *
     * @param store names the new directory
     * @throws dev.parley.store.storage.DamagedTables when the files do not make a table store
     */
    public StateStore.Incoming complete(byte[] manifest, UUID store) {
        Manifest completed = Manifest.decode(manifest).withStore(store);
        List<File> files = Checkpoint.filesOf(completed);
        keepOnly(files);
        try {
            for (File file : files) {
                Files.deleteIfExists(directory.resolve(file.name()));
                // Two files may have one content.
                Files.createLink(directory.resolve(file.name()), whole(file));
            }
            for (File file : files) {
                Files.deleteIfExists(whole(file));
            }
        } catch (IOException e) {
            throw new StoreFailure("cannot use " + directory, e);
        }
        try (FileDisk disk = FileDisk.open(directory)) {
            return new Complete(
                    directory, completed.log(), completed.position(), historyOf(Catalog.create(disk, completed)));
        }
    }

    /** Opening the tables also verifies them. */
    private static HistoryChain historyOf(Catalog catalog) {
        List<Table> tables = catalog.openTables();
        var state = new LayeredState(
                catalog.manifest().store(), catalog.manifest().position(), tables, (store, damage) -> {});
        try {
            return HistoryChain.read(state);
        } finally {
            state.close();
            tables.forEach(Table::release);
        }
    }

    /** What {@link TableStore#install} takes. */
    record Complete(Path directory, Optional<UUID> log, Position position, HistoryChain history)
            implements StateStore.Incoming {}
}
