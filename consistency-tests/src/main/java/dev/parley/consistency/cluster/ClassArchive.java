package dev.parley.consistency.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * An archive of the classes that a node loads. It saves processor time at each start. The JVM makes it during one short life of a node, and
 * ignores it when it was made by another JVM or of another jar.
 */
final class ClassArchive {
    /** By jar, also when none could be made, so that it is tried once only. */
    private static final Map<Path, Optional<Path>> KNOWN = new ConcurrentHashMap<>();

    /** The training starts a cluster of this size, whose nodes listen on consecutive ports. */
    private static final int TRAINING_NODES = 3;

    private ClassArchive() {}

    /**
     * Returns the archive beside the jar, and makes it when it is missing or older than the jar. Returns nothing when that is impossible; nodes start without it as
     * well.
     *
     * @param jvm the command that starts the JVM of a node, without its classes
     */
    static Optional<Path> of(Path jar, List<String> jvm) {
        return KNOWN.computeIfAbsent(jar, same -> find(same, jvm));
    }

    /** Locks within this process; the lock of a file is for others, which would all make the same archive at once. */
    private static synchronized Optional<Path> find(Path jar, List<String> jvm) {
        Path archive = jar.resolveSibling("parley-nodes.aot");
        try {
            if (isOf(jar, archive)) {
                return Optional.of(archive);
            }
            if (!Files.isRegularFile(jar) || !Files.isWritable(jar.getParent())) {
                return Optional.empty();
            }
            Path lock = jar.resolveSibling("parley-nodes.lock");
            try (FileChannel channel = FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                channel.lock(); // until the channel is closed
                return isOf(jar, archive) ? Optional.of(archive) : make(jar, jvm, archive);
            }
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    private static boolean isOf(Path jar, Path archive) throws IOException {
        return Files.exists(archive)
                && Files.getLastModifiedTime(archive).compareTo(Files.getLastModifiedTime(jar)) > 0;
    }

    private static Optional<Path> make(Path jar, List<String> jvm, Path archive) throws IOException {
        Path directory = Directories.temporary("parley-classes");
        // Nodes of other processes may be using the former one.
        Path made = archive.resolveSibling(
                archive.getFileName() + "." + ProcessHandle.current().pid());
        try (ReservedPorts ports = new ReservedPorts()) {
            List<String> command = new ArrayList<>(jvm);
            command.addAll(List.of("-XX:AOTCacheOutput=" + made, "-jar", jar.toString(), "train"));
            int firstPort = ports.takeConsecutive(TRAINING_NODES);
            command.addAll(List.of("--data", directory.toString(), "--port", Integer.toString(firstPort)));
            if (Shell.end(command).exit() != 0 || !Files.exists(made)) {
                return Optional.empty();
            }
            return Optional.of(Files.move(made, archive, StandardCopyOption.ATOMIC_MOVE));
        } finally {
            Files.deleteIfExists(made);
            Directories.delete(directory);
        }
    }
}
