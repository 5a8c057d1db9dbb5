package dev.parley.http.cli.shared.terminal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** This machine's name, read from the kernel because Java's own way asks a name server and may wait for it. */
public final class HostName {
    private HostName() {}

    /** Empty on systems other than Linux. */
    public static Optional<String> read() {
        try {
            return Optional.of(
                    Files.readString(Path.of("/proc/sys/kernel/hostname")).strip());
        } catch (IOException otherSystem) {
            return Optional.empty();
        }
    }
}
