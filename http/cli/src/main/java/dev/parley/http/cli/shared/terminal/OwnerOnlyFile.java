package dev.parley.http.cli.shared.terminal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/** Creates files for secrets. */
public final class OwnerOnlyFile {
    private OwnerOnlyFile() {}

    /** Creates a new, empty file with mode 0600. Without POSIX permissions, as on Windows, it inherits the rights of its directory. */
    public static Path create(Path file) throws IOException {
        // The file's FileStore is not asked, because Java needs /proc to find it.
        return file.getFileSystem().supportedFileAttributeViews().contains("posix")
                ? Files.createFile(
                        file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")))
                : Files.createFile(file);
    }
}
