package dev.parley.http.cli.shared.terminal;

import dev.parley.store.storage.DurableDirectories;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A new file that gets its name only when it is complete, and that replaces no other file. Until then it has a unique name, so two commands
 * with the same target cannot delete or publish each other's work. Only its owner can read it.
 */
public final class PendingFile implements AutoCloseable {
    private final Path target;
    private final Path partial;

    private PendingFile(Path target, Path partial) {
        this.target = target;
        this.partial = partial;
    }

    /** @throws CommandFailure if the target exists, or its directory does not */
    public static void requireNew(Path target) {
        if (Files.exists(target)) {
            throw taken(target);
        }
        FileFailure.requireDirectoryFor(target);
    }

    public static PendingFile create(Path target) throws IOException {
        Path partial =
                Files.createTempFile(target.toAbsolutePath().getParent(), target.getFileName() + ".", ".partial");
        // A signal ends the command without closing this object.
        partial.toFile().deleteOnExit();
        return new PendingFile(target, partial);
    }

    /** Where the content is written. */
    public Path path() {
        return partial;
    }

    /**
     * Gives the file its name, durably. The caller has forced the content to the disk.
     *
     * @throws CommandFailure if another file has taken the name in the meantime
     */
    public void publish() throws IOException {
        try {
            DurableDirectories.forceNameOf(Files.move(partial, target));
        } catch (FileAlreadyExistsException taken) {
            throw taken(target);
        }
    }

    private static CommandFailure taken(Path target) {
        return new CommandFailure(ExitCode.FAILED, target + " already exists; nothing was written");
    }

    @Override
    public void close() throws IOException {
        Files.deleteIfExists(partial);
    }
}
