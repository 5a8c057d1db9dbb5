package dev.parley.http.cli.backup;

import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.output.PrintingCommand;
import dev.parley.http.cli.shared.output.ProgressLine;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.FileFailure;
import dev.parley.http.cli.shared.terminal.KeyFile;
import dev.parley.http.node.directory.OfflineMaintenance;
import dev.parley.http.node.runtime.NodeEnvironment;
import dev.parley.http.node.runtime.StartFailure;
import dev.parley.store.backup.Restore;
import dev.parley.store.backup.continuous.BackupDirectory;
import dev.parley.store.backup.continuous.BackupRefusal;
import dev.parley.store.backup.continuous.ChatReplay;
import dev.parley.store.backup.continuous.LogReplay;
import dev.parley.store.backup.continuous.RecoveryPoint;
import dev.parley.store.chat.ChatExtent;
import dev.parley.store.storage.StoreFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ObjectNode;

/** {@code parley restore}: a backup becomes the data of the first node of a new cluster. */
@Command(
        name = "restore",
        description = "Restores a backup into the data directory of a new cluster's first node. The backup is"
                + " verified before anything is written. A backup with hooks, processes or tokens requires"
                + " --cluster.id or --copy.")
public final class RestoreCommand extends PrintingCommand {
    /** The next steps after a restore or a recovery. Neither command reads the configuration of the nodes. */
    static final String START_ORDER = "start this node first, and then the other nodes with empty data directories;"
            + " those need --join unless zookeeper.embedded.peers lists them or ZooKeeper is external";

    /** The archive is verified, and then copied. */
    private static final int TIMES_READ = 2;

    private static final int NAMES_SHOWN_MAX = 10;

    @Parameters(
            paramLabel = "<file|directory>",
            description = "A backup file, or the directory of a continuous backup.")
    Path archive = Path.of("");

    @Option(
            names = "--data",
            paramLabel = "<directory>",
            required = true,
            description = "Restore into this data directory, which must be empty or not exist yet.")
    Path data = Path.of("");

    @Option(
            names = "--cluster.id",
            paramLabel = "<name>",
            description = "The id of the new cluster. Existing tokens remain valid only if you keep the old id."
                    + " Default: the old id with a random suffix.")
    String cluster = "";

    @Option(
            names = "--copy",
            description = "Delete the hooks and stop the processes in the restored cluster, so that it can"
                    + " run alongside the original.")
    boolean isCopy;

    @Mixin
    RecoveryPointOptions moment = new RecoveryPointOptions();

    @Mixin
    AboveOption above = new AboveOption();

    @Mixin
    KeyFile key = new KeyFile();

    private Optional<ChatReplay> chatReplay = Optional.empty();

    private OfflineMaintenance.Restored replayed(RecoveryPoint point, OfflineMaintenance.Target target)
            throws IOException {
        try {
            LogReplay replay = BackupDirectory.open(archive, key.key()).replayTo(point);
            chatReplay = replay.chat();
            replay.bypassed().forEach(damage -> terminal.err().println(damage + "; using an older full backup"));
            return new OfflineMaintenance(NodeEnvironment.real()).restore(replay, target);
        } catch (BackupRefusal | StoreFailure refusal) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "cannot restore " + archive + ": " + refusal.getMessage() + "; nothing was written");
        }
    }

    private OfflineMaintenance.Restored restored(RecoveryPoint point, OfflineMaintenance.Target target)
            throws IOException {
        if (BackupDirectory.isAt(archive)) {
            return replayed(point, target);
        }
        if (!(point instanceof RecoveryPoint.Latest)) {
            throw new CommandFailure(
                    ExitCode.USAGE, "--to-time and --to-revision require the directory of a continuous backup");
        }
        try (var progress = new ProgressLine(terminal)) {
            progress.reading("restoring", TIMES_READ * archive.toFile().length());
            return new OfflineMaintenance(NodeEnvironment.real()).restore(key.of(archive), target);
        }
    }

    private static String tokenWarning(String oldCluster) {
        return "the restored cluster has a new id, so it refuses all existing tokens; create new ones with"
                + " parley admin and parley token new, or restore again with --cluster.id " + oldCluster
                + " to keep them";
    }

    private void report(OfflineMaintenance.Restored restored) throws IOException {
        Restore.Summary summary = restored.summary();
        ObjectNode result = Endpoint.JSON
                .createObjectNode()
                .put("data", data.toString())
                .put("cluster", restored.cluster())
                .put("revision", summary.jump().to())
                .put("restored_revision", summary.jump().from());
        summary.hooks().forEach(result.putArray(isCopy ? "removed_hooks" : "hooks")::add);
        summary.processes().forEach(result.putArray(isCopy ? "stopped_processes" : "processes")::add);
        if (restored.invalidatesTokens()) {
            warn(result, tokenWarning(restored.contents().cluster()));
        }
        SecretKeyWarnings.ofDirectory(data).forEach(warning -> warn(result, warning));
        reportChat(restored, result);

        List<String> lines = new ArrayList<>();
        lines.add("restored revision " + summary.jump().from() + " of cluster "
                + restored.contents().cluster() + " into " + data);
        lines.add("cluster " + restored.cluster() + " begins at revision "
                + summary.jump().to()
                + "; " + START_ORDER);
        if (!summary.hooks().isEmpty()) {
            lines.add((isCopy ? "removed these hooks: " : "the cluster will call these hooks (--copy removes them): ")
                    + names(summary.hooks()));
        }
        if (!summary.processes().isEmpty()) {
            lines.add((isCopy
                            ? "stopped these processes: "
                            : "the cluster will start these processes (--copy stops them): ")
                    + names(summary.processes()));
        }
        print(result, lines);
    }

    private void reportChat(OfflineMaintenance.Restored restored, ObjectNode result) throws IOException {
        chatReplay
                .flatMap(ChatReplay::damage)
                .ifPresent(damage -> warn(result, damage + ", so the restored chat ends early"));
        long followedMillis = chatReplay.map(ChatReplay::asOfMillis).orElse(0L);
        ChatExtent chat =
                followedMillis > 0 ? ChatExtent.COMPLETE : restored.contents().chat();
        result.put("chat", chat.text());
        ChatWarning.of(chat).ifPresent(warning -> warn(result, warning));
        if (!chat.hasTables()) {
            return;
        }
        long messages = restored.summary().chatMessages();
        Instant asOf = Instant.ofEpochMilli(
                followedMillis > 0 ? followedMillis : restored.contents().takenAtMillis());
        result.put("chat_messages", messages).put("chat_as_of", asOf.toString());
        if (BackupDirectory.isAt(archive) && !form.isJson()) {
            String count = messages + (messages == 1 ? " message" : " messages");
            terminal.err()
                    .println(
                            followedMillis > 0
                                    ? "the chat is that of " + asOf + ", with " + count
                                    : "the chat is that of the full backup of " + asOf + ", with " + count
                                            + "; this backup did not follow later messages and deletions of rooms");
        }
    }

    private static String names(List<String> all) {
        return all.size() <= NAMES_SHOWN_MAX
                ? String.join(", ", all)
                : names(all.subList(0, NAMES_SHOWN_MAX)) + " and " + (all.size() - NAMES_SHOWN_MAX) + " more";
    }

    @Override
    public void run() {
        Optional<String> name = cluster.isEmpty() ? Optional.empty() : Optional.of(cluster);
        if (name.isPresent() && !cluster.matches("[A-Za-z0-9][A-Za-z0-9._-]{0,127}")) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    "--cluster.id must be 1 to 128 letters, digits, '.', '_' or '-', starting with a letter or"
                            + " digit, but was " + cluster);
        }
        RecoveryPoint point = moment.point();
        var target = new OfflineMaintenance.Target(data, name, above.floor(NodeEnvironment.real()), isCopy);
        if (!Files.exists(archive)) {
            throw new CommandFailure(ExitCode.FAILED, archive + " does not exist");
        }
        try {
            report(restored(point, target));
        } catch (IOException failure) {
            throw FileFailure.of(failure);
        } catch (StartFailure failure) {
            throw new CommandFailure(ExitCode.FAILED, failure.getMessage());
        }
    }
}
