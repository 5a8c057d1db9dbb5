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
        description =
                "Backs up a running cluster to a file, and verifies the backup. With --follow, the"
                        + " command maintains a continuous backup in a directory. Exits with 1, but keeps the file, if no endpoint has all of the chat.")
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

    private record Download(long revision, ChatExtent chat) {
        boolean lacksChat() {
            return ChatWarning.of(chat).isPresent();
        }
    }

    private void backUp(Path out) {
        PendingFile.requireNew(out);
        Optional<ArchiveKey> key = key();
        List<NodeUrl> nodes = endpoint.nodes(terminal);
        try (var pending = PendingFile.create(out)) {
            Download download = download(nodes, new ArchiveFile(pending.path(), key));
            // With --stale, another node may have older keys, which matter more than the chat.
            Optional<Download> better =
                    download.lacksChat() && !stale ? publishWithAllChat(nodes, out, key) : Optional.empty();
            if (better.isEmpty()) {
                pending.publish();
            }
            tell(better.orElse(download), out);
        } catch (IOException failure) {
            throw FileFailure.ofWrite(out, failure);
        }
    }

    /** Tries the other nodes, and publishes the first backup that lacks nothing. */
    private Optional<Download> publishWithAllChat(List<NodeUrl> nodes, Path out, Optional<ArchiveKey> key) {
        for (NodeUrl node : nodes.subList(1, nodes.size())) {
            try (var pending = PendingFile.create(out)) {
                Download download = download(List.of(node), new ArchiveFile(pending.path(), key));
                if (!download.lacksChat()) {
                    pending.publish();
                    return Optional.of(download);
                }
            } catch (CommandFailure | IOException failure) {
                // This must not cost the backup of the keys that has already succeeded.
                note("no backup from " + node.uri() + ": " + failure.getMessage());
            }
        }
        return Optional.empty();
    }

    private Download download(List<NodeUrl> nodes, ArchiveFile archive) throws IOException {
        try (var progress = new ProgressLine(terminal)) {
            progress.bytes("copying", 0, ProgressLine.sizeOf(archive.path()));
            var headers = BackupDownload.fetch(
                    endpoint, nodes, terminal, "/v1/backup" + (stale ? "?consistency=stale" : ""), archive);
            progress.reading("verifying", Files.size(archive.path()));
            return new Download(
                    headers.firstValueAsLong("Parley-Revision").orElse(0),
                    BackupDownload.complete(archive).chat());
        }
    }

    private Optional<ArchiveKey> key() {
        try {
            return keyFile.key();
        } catch (StartFailure unusable) {
            throw new CommandFailure(ExitCode.USAGE, unusable.getMessage());
        }
    }

    private void tell(Download download, Path out) throws IOException {
        long bytes = Files.size(out);
        ObjectNode json = Endpoint.JSON.createObjectNode();
        json.put("file", out.toString())
                .put("revision", download.revision())
                .put("bytes", bytes)
                .put("chat", download.chat().text());
        SecretKeyWarnings.ofCluster(this).forEach(warning -> warn(json, warning));
        print(json, "backed up revision " + download.revision() + ", " + bytes + " bytes, verified: " + out);
        ChatWarning.requireAll(download.chat(), out);
    }
}
