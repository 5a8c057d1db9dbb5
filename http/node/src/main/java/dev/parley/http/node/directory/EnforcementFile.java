package dev.parley.http.node.directory;

import dev.parley.http.api.access.EnforcementMark;
import dev.parley.store.disk.DiskMonitor;
import dev.parley.store.turns.Mutex;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The mark as a file that exists while rights are enforced, and a second file that exists while the first may be out of date. */
final class EnforcementFile implements EnforcementMark {
    private static final Logger LOG = LoggerFactory.getLogger(EnforcementFile.class);

    private final Mutex lock = new Mutex();
    private final Flag enforced;
    private final Flag inDoubt;

    EnforcementFile(Path file) {
        this.enforced = new Flag(file);
        this.inDoubt = new Flag(file.resolveSibling(file.getFileName() + "-in-doubt"));
    }

    @Override
    public boolean isSet() {
        return enforced.value;
    }

    @Override
    public void set(boolean value) {
        lock.run(() -> enforced.set(value));
    }

    @Override
    public boolean isInDoubt() {
        return inDoubt.value;
    }

    @Override
    public void setInDoubt(boolean value) {
        lock.run(() -> inDoubt.set(value || enforced.value != enforced.isOnDisk));
    }

    private static final class Flag {
        private final Path file;
        private volatile boolean value;
        private boolean isOnDisk;

        Flag(Path file) {
            this.file = file;
            this.isOnDisk = Files.exists(file);
            this.value = isOnDisk;
        }

        void set(boolean wanted) {
            value = wanted;
            if (isOnDisk == wanted) {
                return;
            }
            try {
                if (wanted) {
                    NodeIdentity.replace(file, ""); // empty, so that a full disk takes it
                } else {
                    DiskMonitor.callsAt(file).write(() -> Files.deleteIfExists(file));
                }
                isOnDisk = wanted;
            } catch (IOException | UncheckedIOException failure) {
                LOG.atWarn()
                        .addKeyValue("file", file)
                        .setCause(failure)
                        .log("could not save the access control mode for the node's next start");
            }
        }
    }
}
