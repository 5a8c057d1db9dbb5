package dev.parley.consistency.cli;

import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import picocli.CommandLine.Option;

/** Where runs leave their files. */
final class OutputOptions {
    private static final DateTimeFormatter STAMP =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss").withZone(ZoneOffset.UTC);

    @Option(
            names = "--output",
            paramLabel = "DIRECTORY",
            defaultValue = "target/consistency",
            description = "Write reports and logs to a new subdirectory of this directory. Default: ${DEFAULT-VALUE}.")
    private Path output;

    /** Returns a new directory for one run of a command, named after the time and the run. */
    Path directory(String run) {
        return output.resolve(STAMP.format(Instant.now()) + "-" + run);
    }
}
