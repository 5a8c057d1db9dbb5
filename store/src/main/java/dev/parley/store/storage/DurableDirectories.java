package dev.parley.store.storage;

import dev.parley.store.disk.DiskMonitor;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/**
 * Directories whose names survive a loss of power. Forcing a file to disk keeps its content; its name, and that of a new directory,
 * is kept only by forcing the directory that holds it.
 */
public final class DurableDirectories {
    private DurableDirectories() {}

    /** Makes the directory and those above it that are missing, durably. */
    public static void create(Path directory) throws IOException {
        Path absolute = directory.toAbsolutePath();
        if (Files.isDirectory(absolute)) {
            return;
        }
        Path parent = absolute.getParent();
        if (parent != null) {
            create(parent);
        }
        Files.createDirectories(absolute);
        forceNameOf(absolute);
    }

    /** Renames atomically, replacing a file of the new name, and returns when that name would survive a loss of power. */
    public static void rename(Path from, Path to) throws IOException {
        forceNameOf(renameWithoutSync(from, to));
    }

    /** Renames atomically and returns {@code to}. A loss of power can undo the rename until the caller forces the directory. */
    public static Path renameWithoutSync(Path from, Path to) throws IOException {
        return Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
    }

    /** Returns when the name of the file or directory, or that it is gone, would survive a loss of power. */
    public static void forceNameOf(Path file) throws IOException {
        Path parent = file.toAbsolutePath().getParent();
        if (parent != null) {
            force(parent);
        }
    }

    /** Returns when the names in the directory, as they are now, would survive a loss of power. */
    public static void force(Path directory) throws IOException {
        DiskMonitor.callsAt(directory).sync(() -> {
            try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
                channel.force(true);
            }
        });
    }
}
