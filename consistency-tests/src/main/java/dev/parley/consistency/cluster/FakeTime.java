package dev.parley.consistency.cluster;

import java.nio.file.Path;
import java.util.Map;

/** Runs a process under Debian's libfaketime, which shifts its wall clock and leaves its monotonic clock alone. */
final class FakeTime {
    static final Path LIBRARY =
            Path.of("/usr/lib/" + (System.getProperty("os.arch").equals("aarch64") ? "aarch64" : "x86_64")
                    + "-linux-gnu/faketime/libfaketimeMT.so.1");

    private FakeTime() {}

    /** @param offsetFile holds the shift in seconds, with a sign; the process reads it again every second */
    static Map<String, String> environment(Path offsetFile) {
        return Map.of(
                "LD_PRELOAD", LIBRARY.toString(),
                "FAKETIME_TIMESTAMP_FILE", offsetFile.toString(),
                "FAKETIME_CACHE_DURATION", "1",
                "FAKETIME_DONT_FAKE_MONOTONIC", "1",
                "DONT_FAKE_MONOTONIC", "1",
                // This workaround of libfaketime would make timed waits of the JVM return at once.
                "FAKETIME_FORCE_MONOTONIC_FIX", "0",
                // A JVM ignores its class archive if the jar's modification time seems to have changed.
                "NO_FAKE_STAT", "1");
    }
}
