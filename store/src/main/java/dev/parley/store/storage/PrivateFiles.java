package dev.parley.store.storage;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.EnumSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Keeps other users of the machine from files. A file system without POSIX permissions has its own rules, which are left alone. Any thread.
 */
public final class PrivateFiles {
    private static final Set<PosixFilePermission> OWN = EnumSet.of(
            PosixFilePermission.OWNER_READ, PosixFilePermission.OWNER_WRITE, PosixFilePermission.OWNER_EXECUTE);

    private PrivateFiles() {}

    /** Makes an empty file that only this user may read and write, in place of one that is there. */
    public static void create(Path file) throws IOException {
        Files.deleteIfExists(file);
        if (hasPermissions(file)) {
            Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        } else {
            Files.createFile(file);
        }
    }

    /** Makes a directory and its missing parents, which only this user may enter. Those that exist keep their permissions. */
    public static void createDirectories(Path directory) throws IOException {
        if (hasPermissions(directory)) {
            Files.createDirectories(directory, PosixFilePermissions.asFileAttribute(OWN));
        } else {
            Files.createDirectories(directory);
        }
    }

    private static boolean hasPermissions(Path path) {
        return Files.getFileAttributeView(path, PosixFileAttributeView.class) != null;
    }

    /**
     * Takes the permissions of other users from a directory and everything below it, or from a file. Links below are not followed, and what
     * disappears meanwhile is left out.
     *
     * @throws IOException when something cannot be changed, for example because it belongs to somebody else; the rest is done
     */
    public static void restrictAll(Path top) throws IOException {
        if (!hasPermissions(top)) {
            return;
        }
        var visitor = new Restriction();
        Files.walkFileTree(top.toRealPath(), visitor);
        if (visitor.failure != null) {
            throw visitor.failure;
        }
    }

    /** As {@link #restrictAll}, but what a directory holds is left as it is. */
    public static void restrict(Path path) throws IOException {
        PosixFileAttributeView view = Files.getFileAttributeView(path, PosixFileAttributeView.class);
        if (view == null) {
            return;
        }
        Set<PosixFilePermission> permissions = view.readAttributes().permissions();
        if (!OWN.containsAll(permissions)) {
            Set<PosixFilePermission> kept = EnumSet.copyOf(OWN);
            kept.retainAll(permissions);
            view.setPermissions(kept);
        }
    }

    private static final class Restriction extends SimpleFileVisitor<Path> {
        private @Nullable IOException failure;

        @Override
        public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
            return visit(directory);
        }

        @Override
        public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            return attributes.isSymbolicLink() ? FileVisitResult.CONTINUE : visit(file);
        }

        @Override
        public FileVisitResult visitFileFailed(Path file, IOException why) {
            return failed(why);
        }

        @Override
        public FileVisitResult postVisitDirectory(Path directory, @Nullable IOException why) {
            return why == null ? FileVisitResult.CONTINUE : failed(why);
        }

        private FileVisitResult visit(Path path) {
            try {
                restrict(path);
                return FileVisitResult.CONTINUE;
            } catch (IOException why) {
                return failed(why);
            }
        }

        private FileVisitResult failed(IOException why) {
            if (!(why instanceof NoSuchFileException)) {
                failure = why;
            }
            return FileVisitResult.CONTINUE;
        }
    }
}
