package dev.parley.http.cli.backup;

import dev.parley.http.cli.kv.LeasedKeys;
import dev.parley.http.cli.shared.client.NothingFound;
import dev.parley.http.cli.shared.client.SharedJson;
import dev.parley.http.cli.shared.output.PrintingCommand;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.FileFailure;
import dev.parley.http.cli.shared.terminal.KeyFile;
import dev.parley.http.node.directory.ScratchTables;
import dev.parley.http.node.runtime.NodeEnvironment;
import dev.parley.http.node.runtime.StartFailure;
import dev.parley.store.backup.continuous.BackupDirectory;
import dev.parley.store.backup.continuous.BackupRefusal;
import dev.parley.store.backup.continuous.LogReplay;
import dev.parley.store.backup.continuous.RecoveryPoint;
import dev.parley.store.data.MapView;
import dev.parley.store.proof.RevisionGap;
import dev.parley.store.storage.StoreFailure;
import dev.parley.store.view.ClusterState;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.node.ObjectNode;

/** {@code parley extract}: prints a part of a backup, so that the part can be loaded into a running cluster. */
@Command(
        name = "extract",
        description = "Extracts keys or configuration from a backup or a stopped node's data directory. No"
                + " running node is needed. The output can be passed to parley kv load or parley config"
                + " apply, and is complete only if the exit code is 0.")
public final class ExtractCommand extends PrintingCommand {

    @Parameters(
            paramLabel = "<file|directory>",
            description = "A backup file, the directory of a continuous backup, or a stopped node's data directory.")
    Path source = Path.of("");

    @Option(
            names = "--prefix",
            paramLabel = "<prefix>",
            description = "Extract only the keys or configuration paths with this prefix. Default: everything.")
    String prefix = "";

    @Option(
            names = "--config",
            description =
                    "Extract the configuration instead of the keys, as JSON for parley config apply --to <prefix>.")
    boolean isConfig;

    @Option(
            names = "--changed-after",
            paramLabel = "<revision>",
            description = "Extract only the entries that were written or deleted after this revision.")
    long changedAfter;

    @Mixin
    LeasedKeys leased = new LeasedKeys();

    @Mixin
    RecoveryPointOptions moment = new RecoveryPointOptions();

    @Mixin
    KeyFile key = new KeyFile();

    @Override
    public void run() {
        RecoveryPoint point = moment.point();
        if (changedAfter < 0) {
            throw new CommandFailure(ExitCode.USAGE, "--changed-after must be a revision, but was " + changedAfter);
        }
        if (!Files.exists(source)) {
            throw new CommandFailure(ExitCode.FAILED, source + " does not exist");
        }
        Path temporary = Path.of(terminal.environment().getOrDefault("TMPDIR", System.getProperty("java.io.tmpdir")));
        try (var tables = new ScratchTables(temporary, NodeEnvironment.real().nanos())) {
            load(tables, point);
            long revision = tables.read(state -> print(state, point));
            note("extracted revision " + revision);
        } catch (BackupRefusal | StoreFailure | StartFailure refusal) {
            String cause = refusal.getCause() instanceof IOException disk
                    ? " (" + FileFailure.sentence(disk) + "; the data is unpacked in " + temporary + ")"
                    : "";
            throw new CommandFailure(
                    ExitCode.FAILED, "cannot extract from " + source + ": " + refusal.getMessage() + cause);
        } catch (IOException failure) {
            throw FileFailure.ofWrite(temporary, failure);
        }
    }

    private void load(ScratchTables tables, RecoveryPoint point) throws IOException {
        if (BackupDirectory.isAt(source)) {
            LogReplay replay = BackupDirectory.open(source, key.key()).replayTo(point);
            replay.bypassed().forEach(damage -> note(damage + "; using an older full backup"));
            tables.load(replay);
        } else if (point instanceof RecoveryPoint.ByTime) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    "--to-time requires the directory of a continuous backup; use --to-revision instead");
        } else if (Files.isDirectory(source)) {
            tables.loadDirectory(source);
        } else {
            tables.load(key.of(source));
        }
    }

    /** Returns the revision that was printed. */
    private long print(MapView state, RecoveryPoint point) {
        long revision = revisionOf(state, point);
        List<String> omissions = new ArrayList<>();
        var extract =
                new StateExtract(state, isConfig ? configPrefix() : prefix, revision, changedAfter, omissions::add);
        if (isConfig) {
            ObjectNode tree = extract.configuration(warning -> note("warning: " + warning));
            requireFound(!tree.isEmpty(), "configuration", extract);
            // A long path nests deeper than JsonNode.toString allows.
            ObjectWriter writer =
                    form.isJson() ? SharedJson.JSON.writer() : SharedJson.JSON.writerWithDefaultPrettyPrinter();
            terminal.printDocument(writer.writeValueAsString(tree));
        } else {
            long lines = extract.writeKeys(
                    chunk -> terminal.printDocument(new String(chunk, StandardCharsets.UTF_8)), leased);
            requireFound(lines + leased.leftOut() > 0, "keys", extract);
            leased.report(terminal, form);
        }
        if (!omissions.isEmpty()) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "the output has all new values, but lacks " + String.join(", and ", omissions)
                            + "; after loading it, delete those entries yourself. To find compacted deletions, compare"
                            + " the cluster with an extract without --changed-after");
        }
        return revision;
    }

    private long revisionOf(MapView state, RecoveryPoint point) {
        long newest = ClusterState.revision(state);
        long revision = point instanceof RecoveryPoint.ByRevision(long wanted) ? wanted : newest;
        long oldest = ClusterState.compactionRevision(state);
        if (revision < oldest || revision > newest) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    source + " does not contain revision " + revision + "; it holds revisions " + oldest + " to "
                            + newest);
        }
        if (RevisionGap.at(state, revision).isPresent()) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "revision " + revision + " does not exist in " + source
                            + ", because a restore or recovery skipped it");
        }
        return revision;
    }

    /** The prefix as {@code config apply --to} understands it. */
    private String configPrefix() {
        if (prefix.isEmpty() || prefix.equals("/")) {
            return "";
        }
        return prefix.endsWith("/") ? prefix : prefix + "/";
    }

    /** An empty result usually means a mistyped prefix, or a moment after the delete. */
    private void requireFound(boolean isFound, String what, StateExtract extract) {
        if (!isFound) {
            NothingFound.refuseFinalStar(prefix);
        }
        if (!isFound && changedAfter == 0 && !extract.prefix().isEmpty()) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    source + " has no " + what + " below " + extract.prefix() + " at revision " + extract.revision());
        }
    }

    /** With JSON output, standard error is reserved for a problem. */
    private void note(String line) {
        if (!form.isJson()) {
            terminal.err().println(line);
        }
    }
}
