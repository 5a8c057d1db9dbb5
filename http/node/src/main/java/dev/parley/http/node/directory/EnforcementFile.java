package dev.parley.http.node.directory;

import dev.parley.http.api.access.EnforcementMark;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The mark as a file that is there while rights are enforced. */
final class EnforcementFile implements EnforcementMark {
    private static final Logger LOG = LoggerFactory.getLogger(EnforcementFile.class);

    private final Path file;
    private volatile boolean isSet;
    private boolean isOnDisk;

    EnforcementFile(Path file) {
        this.file = file;
        this.isOnDisk = Files.exists(file);
        this.isSet = isOnDisk;
    }

    @Override
    public boolean isSet() {
        return isSet;
    }

    @Override
    public synchronized void set(boolean enforced) {
        isSet = enforced;
        if (isOnDisk == enforced) {
            return;
        }
        try {
            if (enforced) {
                NodeIdentity.replace(file, ""); // empty, so that a full disk takes it
            } else {
                Files.deleteIfExists(file);
            }
            isOnDisk = enforced;
        } catch (IOException | UncheckedIOException failure) {
            LOG.atWarn()
                    .addKeyValue("file", file)
                    .setCause(failure)
                    .log("The node could not write down for its next start whether rights are enforced.");
        }
    }
}
