package dev.parley.store.table.file;

import dev.parley.store.disk.DiskCalls;
import dev.parley.store.disk.DiskMonitor;
import dev.parley.store.storage.DurableDirectories;
import dev.parley.store.storage.FullDiskWait;
import dev.parley.store.storage.StoreFailure;
import dev.parley.store.turns.Mutex;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** The real disk: one directory, held under an exclusive lock for as long as this is open. */
public final class FileDisk implements Disk {
    /** Locked, never read. Not listed. */
    static final String LOCK = "LOCK";

    /**
     * A file is synced after each part of this size. ZooKeeper's log usually shares the disk, so one fsync of a whole table would hold up
     * every write, and could take so long that a healthy disk would count as stalled.
     */
    static final int PART_BYTES = 2 << 20;

    /** If every fsync is slow, small parts would keep flushes and merges from keeping up with the log. */
    static final int PART_BYTES_WITH_SLOW_SYNCS = 8 << 20;

    static final Duration SLOW_SYNC = Duration.ofMillis(150);

    private final Mutex lock = new Mutex();
    private final Path directory;
    private final DiskCalls calls;
    private final FileChannel lockFile;

    /** Found once: to look for it is to read what is mounted on this machine. */
    private final FileStore room;

    private final FullDiskWait fullDisk;

    private volatile boolean closed;

    private FileDisk(Path directory, FileChannel lockFile, FileStore room) {
        this.directory = directory;
        this.calls = DiskMonitor.callsAt(directory);
        this.lockFile = lockFile;
        this.room = room;
        this.fullDisk = new FullDiskWait(directory);
    }

    /** @throws StoreFailure when the directory cannot be used, or is in use by another store, of any process */
    public static FileDisk open(Path directory) {
        try {
            DurableDirectories.create(directory);
            FileChannel lockFile =
                    FileChannel.open(directory.resolve(LOCK), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            if (!isLocked(lockFile)) {
                lockFile.close();
                throw new StoreFailure("the table directory " + directory + " is in use by another store");
            }
            return new FileDisk(directory, lockFile, Files.getFileStore(directory));
        } catch (IOException e) {
            throw new StoreFailure("cannot open the table directory " + directory, e);
        }
    }

    private static boolean isLocked(FileChannel lockFile) throws IOException {
        try {
            return lockFile.tryLock() != null;
        } catch (OverlappingFileLockException inThisProcess) {
            return false;
        }
    }

    private static void closeQuietly(FileChannel channel) {
        try {
            channel.close();
        } catch (IOException ignored) {
            // What had to be on disk was synced before, and a lock ends with its file either way.
        }
    }

    @Override
    public Output create(String file) {
        try {
            return new FileOutput(
                    file,
                    fullDisk.repeat(() -> calls.call(() -> FileChannel.open(
                            directory.resolve(file),
                            StandardOpenOption.CREATE,
                            StandardOpenOption.TRUNCATE_EXISTING,
                            StandardOpenOption.WRITE))));
        } catch (IOException e) {
            throw failure("create", file, e);
        }
    }

    @Override
    public void syncDirectory() {
        try {
            DurableDirectories.force(directory);
        } catch (IOException e) {
            throw failure("sync", ".", e);
        }
    }

    @Override
    public void rename(String from, String to) {
        try {
            calls.write(() -> DurableDirectories.renameWithoutSync(directory.resolve(from), directory.resolve(to)));
        } catch (IOException e) {
            throw failure("rename", from, e);
        }
    }

    @Override
    public void delete(String file) {
        lock.run(() -> {
            if (closed) {
                throw closedFailure("delete", file);
            }
            try {
                Files.deleteIfExists(directory.resolve(file));
            } catch (IOException e) {
                throw failure("delete", file, e);
            }
        });
    }

    @Override
    public List<String> list() {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(path -> path.getFileName().toString())
                    .filter(name -> !name.equals(LOCK))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw failure("list", ".", e);
        }
    }

    @Override
    public long freeBytes() {
        try {
            return room.getUsableSpace();
        } catch (IOException e) {
            throw failure("check the free space of", ".", e);
        }
    }

    @Override
    public void stopWaiting() {
        fullDisk.end();
    }

    @Override
    public Input open(String file) {
        try {
            Input input = FileInput.open(directory.resolve(file), calls);
            // Checked afterwards, because a snapshot may replace the directory while the call waits for the disk.
            if (closed) {
                input.close();
                throw closedFailure("read", file);
            }
            return input;
        } catch (IOException e) {
            throw closed ? closedFailure("read", file) : failure("read", file, e);
        }
    }

    @Override
    public BlockCache cache() {
        return BlockCache.SHARED;
    }

    @Override
    public void close() {
        lock.run(() -> {
            closed = true;
            closeQuietly(lockFile);
        });
    }

    @Override
    public boolean isClosed() {
        return closed;
    }

    /** Under the name of a directory that is let go another one may stand. */
    private StoreFailure closedFailure(String action, String file) {
        return new StoreFailure("cannot " + action + " " + directory.resolve(file) + ": the disk is closed");
    }

    private StoreFailure failure(String action, String file, IOException cause) {
        return new StoreFailure("cannot " + action + " " + directory.resolve(file), cause);
    }

    private final class FileOutput implements Output {
        private final String file;
        private final FileChannel channel;
        private long unsyncedBytes;

        FileOutput(String file, FileChannel channel) {
            this.file = file;
            this.channel = channel;
        }

        @Override
        public void write(long offset, ByteBuffer content) {
            try {
                int begin = content.position();
                while (content.hasRemaining()) {
                    unsyncedBytes += fullDisk.repeat(
                            () -> calls.call(() -> channel.write(content, offset + content.position() - begin)));
                }
            } catch (IOException e) {
                throw failure("write", file, e);
            }
            boolean syncsAreSlow = calls.lastSync().compareTo(SLOW_SYNC) >= 0;
            if (unsyncedBytes >= (syncsAreSlow ? PART_BYTES_WITH_SLOW_SYNCS : PART_BYTES)) {
                sync();
            }
        }

        @Override
        public void sync() {
            try {
                calls.sync(() -> channel.force(true));
                unsyncedBytes = 0;
            } catch (IOException e) {
                throw failure("sync", file, e);
            }
        }

        @Override
        public void close() {
            closeQuietly(channel);
        }
    }
}
