package dev.parley.store.chat;

import dev.parley.store.storage.DurableDirectories;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The file by which a node remembers, across restarts, that it began without the chat or lost a part of it, and has not copied it yet. */
public final class IncompleteMark {
    private static final Logger LOG = LoggerFactory.getLogger(IncompleteMark.class);

    private final Path file;

    /** @param directory the directory of the {@link ChatHistory} */
    public IncompleteMark(Path directory) {
        this.file = directory.resolve("INCOMPLETE");
    }

    void set() {
        try {
            DurableDirectories.forceNameOf(Files.write(file, new byte[0]));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    public boolean isSet() {
        return Files.exists(file);
    }

    /** Needs no fsync, because a mark that survives costs only one more comparison with each member. */
    public void clear() {
        try {
            Files.deleteIfExists(file);
        } catch (IOException failure) {
            LOG.atWarn().setCause(failure).log("could not record that this node has copied the chat");
        }
    }
}
