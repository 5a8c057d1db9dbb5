package dev.parley.http.cli.backup;

import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.store.backup.continuous.RecoveryPoint;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags that choose a moment in a backup. */
public final class RecoveryPointOptions {

    @Option(
            names = "--to-time",
            paramLabel = "<time>",
            description = "Use the data as of this time, such as 2026-03-01T14:29:59Z. Requires a continuous backup.")
    @Nullable
    String toTime;

    @Option(
            names = "--to-revision",
            paramLabel = "<revision>",
            description = "Use the data as of this revision. With parley restore, this requires a continuous backup.")
    @Nullable
    Long toRevision;

    public RecoveryPoint point() {
        if (toTime != null && toRevision != null) {
            throw new CommandFailure(ExitCode.USAGE, "--to-time and --to-revision cannot be combined");
        }
        if (toRevision != null) {
            return new RecoveryPoint.ByRevision(toRevision);
        }
        if (toTime == null) {
            return new RecoveryPoint.Latest();
        }
        try {
            return new RecoveryPoint.ByTime(
                    OffsetDateTime.parse(toTime.strip().replace(' ', 'T').replace(',', '.'))
                            .toInstant()
                            .toEpochMilli());
        } catch (DateTimeParseException | ArithmeticException malformed) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    "--to-time must be a date and a time with a zone, such as 2026-03-01T14:29:59Z or"
                            + " 2026-03-01T15:29:59+01:00, but was " + toTime);
        }
    }
}
