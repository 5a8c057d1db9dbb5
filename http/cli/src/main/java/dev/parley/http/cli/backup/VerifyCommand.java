package dev.parley.http.cli.backup;

import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.output.PrintingCommand;
import dev.parley.http.cli.shared.output.ProgressLine;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.FileFailure;
import dev.parley.http.cli.shared.terminal.KeyFile;
import dev.parley.http.node.directory.OfflineMaintenance;
import dev.parley.http.node.runtime.StartFailure;
import dev.parley.store.backup.continuous.BackupDirectory;
import dev.parley.store.backup.continuous.BackupRefusal;
import dev.parley.store.storage.StoreFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ObjectNode;

/** {@code parley verify}: whether every byte on disk is the one that was written. */
@Command(
        name = "verify",
        description =
                "Checks a backup or a stopped node's data directory for corruption. The command reads"
                        + " all data and checks every hash. Exits with 1 if the data is damaged, or a backup file lacks chat messages.")
public final class VerifyCommand extends PrintingCommand {
    @Parameters(
            paramLabel = "<file|directory>",
            description = "A backup file, the directory of a continuous backup, or a stopped node's data directory.")
    Path path = Path.of("");

    @Mixin
    KeyFile key = new KeyFile();

    private OfflineMaintenance.Verified verified() throws IOException {
        if (BackupDirectory.isAt(path)) {
            try {
                BackupDirectory backup = BackupDirectory.open(path, key.key());
                return new OfflineMaintenance.Verified(backup.describe(), backup.verify());
            } catch (BackupRefusal | StoreFailure refusal) {
                throw new CommandFailure(ExitCode.FAILED, "cannot verify " + path + ": " + refusal.getMessage());
            }
        }
        try (var progress = new ProgressLine(terminal)) {
            progress.reading("verifying", path.toFile().isFile() ? path.toFile().length() : 0);
            return OfflineMaintenance.verify(key.of(path));
        }
    }

    @Override
    public void run() {
        if (!Files.exists(path)) {
            throw new CommandFailure(ExitCode.FAILED, path + " does not exist");
        }
        try {
            var verified = verified();
            boolean isSound = verified.findings().isEmpty();
            ObjectNode json =
                    Endpoint.JSON.createObjectNode().put("sound", isSound).put("what", verified.what());
            verified.findings().forEach(json.putArray("findings")::add);
            verified.chat().ifPresent(chat -> json.put("chat", chat.text()));
            print(
                    json,
                    isSound
                            ? List.of("sound: " + verified.what())
                            : verified.findings().stream()
                                    .map(finding -> "damaged: " + finding)
                                    .toList());
            if (!isSound) {
                throw new CommandFailure(
                        ExitCode.FAILED,
                        path + " is damaged in "
                                + (verified.findings().size() == 1
                                        ? "one place"
                                        : verified.findings().size() + " places"));
            }
            verified.chat().ifPresent(chat -> ChatWarning.requireAll(chat, path));
        } catch (IOException failure) {
            throw FileFailure.of(failure);
        } catch (StartFailure failure) {
            throw new CommandFailure(ExitCode.FAILED, failure.getMessage());
        }
    }
}
