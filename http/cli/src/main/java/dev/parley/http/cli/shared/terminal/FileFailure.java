package dev.parley.http.cli.shared.terminal;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** Says what is wrong with a file or a standard stream. */
public final class FileFailure {
    private FileFailure() {}

    public static CommandFailure of(IOException failure) {
        return new CommandFailure(ExitCode.FAILED, sentence(failure));
    }

    /** A failed write, such as one to a full disk, does not name its file. */
    public static CommandFailure ofWrite(Path target, IOException failure) {
        return failure instanceof FileSystemException
                ? of(failure)
                : new CommandFailure(ExitCode.FAILED, "cannot write to " + target + ": " + failure.getMessage());
    }

    public static String sentence(IOException failure) {
        return switch (failure) {
            case NoSuchFileException missing -> missing.getFile() + " does not exist";
            case AccessDeniedException denied -> "cannot access " + denied.getFile() + ": permission denied";
            case FileAlreadyExistsException there -> there.getFile() + " already exists";
            case FileSystemException other -> other.getFile() + ": " + other.getReason();
            default -> String.valueOf(failure.getMessage());
        };
    }

    /** @throws CommandFailure when {@code file} could not be made, because the directory for it is not there */
    public static void requireDirectoryFor(Path file) {
        Path directory = file.toAbsolutePath().getParent();
        if (directory != null && !java.nio.file.Files.isDirectory(directory)) {
            throw new CommandFailure(ExitCode.FAILED, "the directory " + file.getParent() + " does not exist");
        }
    }
}
