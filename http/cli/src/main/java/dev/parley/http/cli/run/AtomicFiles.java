package dev.parley.http.cli.run;

import dev.parley.store.storage.DurableDirectories;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;

/** Writes files that may hold opened secrets: only their owner can read them, and no reader sees half of one. */
final class AtomicFiles {
    private AtomicFiles() {}

    /** Returns the file at the end of any symbolic links, which need not exist yet. Renaming onto a link would replace the link. */
    static Path followLinks(Path path) throws IOException {
        if (!Files.isSymbolicLink(path)) {
            return path;
        }
        // This also refuses a cycle, and a link that the kernel does not let this user follow.
        if (!Files.isRegularFile(path) && !Files.notExists(path)) {
            throw new FileSystemException(path.toString(), null, "the symbolic link does not point to a regular file");
        }
        return followLinks(path.resolveSibling(Files.readSymbolicLink(path)));
    }

    /** Writes a hidden file beside {@code target}, with the same ending, by which programs recognise a format. */
    static Path writeBeside(Path target, String content) throws IOException {
        Path file = Files.createTempFile(
                target.toAbsolutePath().getParent(),
                ".",
                "." + target.getFileName(),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        try {
            return Files.write(
                    file, content.getBytes(StandardCharsets.UTF_8), StandardOpenOption.WRITE, StandardOpenOption.DSYNC);
        } catch (IOException failure) {
            Files.deleteIfExists(file);
            throw failure;
        }
    }

    static void replace(Path target, String content) throws IOException {
        Path file = writeBeside(target, content);
        try {
            DurableDirectories.renameWithoutSync(file, target);
        } finally {
            Files.deleteIfExists(file);
        }
    }
}
