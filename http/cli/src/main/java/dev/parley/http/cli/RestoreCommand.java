package dev.parley.http.cli;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.parley.http.cli.client.Endpoint;
import dev.parley.http.cli.console.CommandFailure;
import dev.parley.http.cli.console.ExitCode;
import dev.parley.http.cli.console.FileFailure;
import dev.parley.http.cli.console.KeyFile;
import dev.parley.http.cli.console.Terminal;
import dev.parley.http.cli.output.PrintingCommand;
import dev.parley.http.cli.output.ProgressLine;
import dev.parley.http.node.directory.OfflineMaintenance;
import dev.parley.http.node.runtime.NodeEnvironment;
import dev.parley.http.node.runtime.StartFailure;
import dev.parley.store.backup.continuous.BackupDirectory;
import dev.parley.store.backup.continuous.BackupRefusal;
import dev.parley.store.backup.continuous.LogReplay;
import dev.parley.store.backup.continuous.RecoveryPoint;
import dev.parley.store.storage.StoreFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code parley restore}: a backup becomes the data of the first node of a new cluster. */
@Command(
        name = "restore",
        description =
                "Makes a backup the data directory of the first node of a new cluster. Verifies it before anything"
                        + " is written.")
final class RestoreCommand extends PrintingCommand {
    /** It is verified before and after the directory is made, and then copied. */
    private static final int TIMES_READ = 3;

    @Parameters(paramLabel = "<archive|directory>")
    Path archive = Path.of("");

    @Option(names = "--data", paramLabel = "<directory>", required = true, description = "Empty, or not there.")
    Path data = Path.of("");

    @Option(
            names = "--cluster.id",
            paramLabel = "<name>",
            description = "The id of the new cluster. Default: the old id with a random suffix. Existing tokens remain"
                    + " valid only if you give the old id.")
    String cluster = "";

    @Option(
            names = "--to-time",
            paramLabel = "<time>",
            description = "From a continuous backup: the state at this time, such as 2026-03-01T14:29:59Z.")
    @Nullable
    String toTime;

    @Option(
            names = "--to-revision",
            paramLabel = "<revision>",
            description = "From a continuous backup: the state at this revision.")
    @Nullable
    Long toRevision;

    @Mixin
    KeyFile key = new KeyFile();

    RestoreCommand(Terminal terminal) {
        super(terminal);
    }

    private RecoveryPoint point() {
        if (toTime != null && toRevision != null) {
            throw new CommandFailure(ExitCode.USAGE, "give either --to-time or --to-revision");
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
                            + " 2026-03-01T15:29:59+01:00, was " + toTime);
        }
    }

    private OfflineMaintenance.Restored replayed(RecoveryPoint point, Optional<String> name) throws IOException {
        try {
            LogReplay replay = BackupDirectory.open(archive, key.key()).replayTo(point);
            replay.bypassed().forEach(damage -> terminal.err().println(damage + "; using an older full backup"));
            return new OfflineMaintenance(NodeEnvironment.real()).restore(replay, data, name);
        } catch (BackupRefusal | StoreFailure refusal) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "cannot restore " + archive + ": " + refusal.getMessage() + "; nothing was written");
        }
    }

    private OfflineMaintenance.Restored restored(RecoveryPoint point, Optional<String> name) throws IOException {
        if (BackupDirectory.isAt(archive)) {
            return replayed(point, name);
        }
        if (!(point instanceof RecoveryPoint.Latest)) {
            throw new CommandFailure(
                    ExitCode.USAGE, "--to-time and --to-revision need the directory of a continuous backup");
        }
        try (var progress = new ProgressLine(terminal)) {
            progress.reading("restoring", TIMES_READ * archive.toFile().length());
            return new OfflineMaintenance(NodeEnvironment.real()).restore(key.of(archive), data, name);
        }
    }

    /** With JSON output, standard error is reserved for a problem, so the result carries the warning. */
    private void warnOfTokens(String oldCluster, ObjectNode result) {
        String warning = "the restored cluster has a new id, so it refuses all existing tokens; create new ones with"
                + " parley admin and parley token new, or restore again with --cluster.id " + oldCluster
                + " to keep them";
        result.putArray("warnings").add(warning);
        if (!form.isJson()) {
            terminal.err().println("warning: " + warning);
        }
    }

    @Override
    public void run() {
        Optional<String> name = cluster.isEmpty() ? Optional.empty() : Optional.of(cluster);
        if (name.isPresent() && !cluster.matches("[A-Za-z0-9][A-Za-z0-9._-]{0,127}")) {
            throw new CommandFailure(ExitCode.USAGE, "--cluster.id must be a name, was " + cluster);
        }
        RecoveryPoint point = point();
        if (!Files.exists(archive)) {
            throw new CommandFailure(ExitCode.FAILED, "there is no " + archive);
        }
        try {
            var restored = restored(point, name);
            ObjectNode result = Endpoint.JSON
                    .createObjectNode()
                    .put("data", data.toString())
                    .put("cluster", restored.cluster())
                    .put("revision", restored.revision());
            if (restored.invalidatesTokens()) {
                warnOfTokens(restored.contents().cluster(), result);
            }
            print(
                    result,
                    "restored revision "
                            + restored.sourceRevision() + " of cluster "
                            + restored.contents().cluster() + " into " + data + System.lineSeparator() + "cluster "
                            + restored.cluster() + " begins at revision " + restored.revision()
                            + "; start this node first, then join empty ones");
        } catch (IOException failure) {
            throw FileFailure.of(failure);
        } catch (StartFailure failure) {
            throw new CommandFailure(ExitCode.FAILED, failure.getMessage());
        }
    }
}
