package dev.parley.http.cli.shared.terminal;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** This machine's name, read from the kernel because Java's own way asks a name server and may wait for it. */
public final class HostName {
    private HostName() {}

    /** Empty on a system that has neither {@code /proc} nor {@code uname}. */
    public static Optional<String> read() {
        try {
            return Optional.of(
                    Files.readString(Path.of("/proc/sys/kernel/hostname")).strip());
        } catch (IOException otherSystem) {
            return fromUname();
        }
    }

    private static Optional<String> fromUname() {
        try (BufferedReader output = new ProcessBuilder("uname", "-n").start().inputReader()) {
            return Optional.ofNullable(output.readLine());
        } catch (IOException notUnix) {
            return Optional.empty();
        }
    }
}
