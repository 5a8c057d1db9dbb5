package dev.parley.http.cli.backup;

import dev.parley.http.cli.shared.client.AskingCommand;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.client.NodeUrl;
import dev.parley.http.cli.shared.output.ProgressLine;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.FileFailure;
import dev.parley.http.cli.shared.terminal.KeyFile;
import dev.parley.http.cli.shared.terminal.PendingFile;
import dev.parley.http.message.Durations;
import dev.parley.http.node.runtime.NodeEnvironment;
import dev.parley.http.node.runtime.StartFailure;
import dev.parley.store.backup.ArchiveFile;
import dev.parley.store.backup.ArchiveKey;
import dev.parley.store.backup.continuous.BackupRefusal;
import dev.parley.store.backup.continuous.BackupWriter;
import dev.parley.store.chat.ChatExtent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ObjectNode;

/** {@code parley backup}: the state of a running node as one file, which is there only when it is whole and verified. */
@Command(
        name = "backup",
        description = "Backs up a running cluster to a file, and verifies the backup. With --follow, the"
                + " command maintains a continuous backup in a directory.")
public final class BackupCommand extends AskingCommand {
    @Option(
            names = "--out",
            paramLabel = "<file>",
            description = "Write the backup to this file, which must not exist yet.")
    Path file = Path.of("");

    @Option(
            names = "--follow",
            paramLabel = "<directory>",
            description = "Write periodic full backups and every later change to this directory, until you stop the"
                    + " command. Cannot be combined with --out.")
    Path directory = Path.of("");

    @Option(
            names = "--keep",
            paramLabel = "<duration>",
            description = "With --follow, keep enough data to restore to any time within this period. Default: 168h.")
    String keep = "168h";

    @Option(
            names = "--full-every",
            paramLabel = "<duration>",
            description = "With --follow, take a full backup at this interval. Default: 24h.")
    String fullEvery = "24h";

    @Option(
            names = "--stale",
            description = "Back up the node's local replica, which works without a quorum but may miss recent writes.")
    boolean stale;

    @Mixin
    KeyFile keyFile = new KeyFile();

    @Override
    public void run() {
        if (hasOption("--out") == hasOption("--follow")) {
            throw new CommandFailure(ExitCode.USAGE, "specify either --out <file> or --follow <directory>");
        }
        if (hasOption("--follow")) {
            follow();
        } else if (hasOption("--keep") || hasOption("--full-every")) {
            throw new CommandFailure(ExitCode.USAGE, "--keep and --full-every require --follow");
        } else {
            backUp(file);
        }
    }

    private void follow() {
        if (stale) {
            throw new CommandFailure(ExitCode.USAGE, "--stale cannot be combined with --follow");
        }
        var schedule = new BackupFollower.Schedule(duration("--keep", keep), duration("--full-every", fullEvery));
        endpoint.installTls(terminal);
        List<NodeUrl> nodes = endpoint.nodes(terminal);
        try (BackupWriter writer = BackupWriter.open(directory, key(), new SecureRandom())) {
            new BackupFollower(
                            terminal,
                            nodes,
                            directory,
                            writer,
                            schedule,
                            NodeEnvironment.real().epochMillis())
                    .run();
        } catch (BackupRefusal refusal) {
            throw new CommandFailure(ExitCode.FAILED, "cannot back up into " + directory + ": " + refusal.getMessage());
        } catch (IOException failure) {
            throw FileFailure.ofWrite(directory, failure);
        }
    }

    private static Duration duration(String flag, String text) {
        return Durations.parse(text)
                .filter(duration -> duration.toSeconds() >= 1)
                .orElseThrow(() -> new CommandFailure(
                        ExitCode.USAGE,
                        flag + " must be a duration of 1s or more, such as 90m or 48h, but was " + text));
    }

    private void backUp(Path out) {
        PendingFile.requireNew(out);
        Optional<ArchiveKey> key = key();
        try (var progress = new ProgressLine(terminal);
                var pending = PendingFile.create(out)) {
            Path partial = pending.path();
            progress.bytes("copying", 0, ProgressLine.sizeOf(partial));
            var archive = new ArchiveFile(partial, key);
            var headers = BackupDownload.fetch(
                    endpoint, terminal, "/v1/backup" + (stale ? "?consistency=stale" : ""), archive);
            progress.reading("verifying", Files.size(partial));
            ChatExtent chat = BackupDownload.complete(archive).chat();
            pending.publish();
            progress.end();
            tell(headers.firstValue("Parley-Revision").orElse("0"), chat, out);
        } catch (IOException failure) {
            throw FileFailure.ofWrite(out, failure);
        }
    }

    private Optional<ArchiveKey> key() {
        try {
            return keyFile.key();
        } catch (StartFailure unusable) {
            throw new CommandFailure(ExitCode.USAGE, unusable.getMessage());
        }
    }

    private void tell(String revision, ChatExtent chat, Path out) throws IOException {
        long bytes = Files.size(out);
        ObjectNode json = Endpoint.JSON.createObjectNode();
        json.put("file", out.toString())
                .put("revision", Long.parseLong(revision))
                .put("bytes", bytes)
                .put("chat", chat.text());
        ChatWarning.of(chat).ifPresent(warning -> warn(json, warning));
        SecretKeyWarnings.ofCluster(this).forEach(warning -> warn(json, warning));
        print(json, "backed up revision " + revision + ", " + bytes + " bytes, verified: " + out);
    }
}
