package dev.parley.http.cli;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.parley.http.cli.client.AskingCommand;
import dev.parley.http.cli.client.Endpoint;
import dev.parley.http.cli.console.CommandFailure;
import dev.parley.http.cli.console.ExitCode;
import dev.parley.http.cli.console.FileFailure;
import dev.parley.http.cli.console.KeyFile;
import dev.parley.http.cli.console.Terminal;
import dev.parley.http.cli.output.ProgressLine;
import dev.parley.http.node.directory.OfflineMaintenance;
import dev.parley.http.node.runtime.StartFailure;
import dev.parley.store.backup.ArchiveFile;
import dev.parley.store.backup.ArchiveKey;
import dev.parley.store.backup.SealingStream;
import dev.parley.store.storage.PrivateFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code parley backup}: the state of a running node as one file, which is there only when it is whole and verified. */
@Command(name = "backup", description = "Copies the state of a running node into one file, and verifies it.")
final class BackupCommand extends AskingCommand {
    @Option(names = "--out", paramLabel = "<file>", required = true, description = "Where to; must not exist.")
    Path out = Path.of("");

    @Option(names = "--stale", description = "What this one node has, without asking the others.")
    boolean stale;

    @Mixin
    KeyFile keyFile = new KeyFile();

    BackupCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    public void run() {
        if (Files.exists(out)) {
            throw new CommandFailure(ExitCode.FAILED, out + " is there already; nothing was written");
        }
        FileFailure.requireDirectoryFor(out);
        Optional<ArchiveKey> key = key();
        Path partial = out.resolveSibling(out.getFileName() + ".partial");
        try (var progress = new ProgressLine(terminal)) {
            PrivateFiles.create(partial);
            progress.bytes("copying", 0, ProgressLine.sizeOf(partial));
            try {
                var headers = endpoint.download(
                        terminal, "/v1/backup" + (stale ? "?consistency=stale" : ""), partial, copy(key));
                progress.reading("verifying", Files.size(partial));
                keep(new ArchiveFile(partial, key));
                progress.end();
                tell(headers.firstValue("Parley-Revision").orElse("0"));
            } finally {
                Files.deleteIfExists(partial);
            }
        } catch (IOException failure) {
            throw FileFailure.of(failure);
        }
    }

    private Optional<ArchiveKey> key() {
        try {
            return keyFile.key();
        } catch (StartFailure unusable) {
            throw new CommandFailure(ExitCode.USAGE, unusable.getMessage());
        }
    }

    /** What is to be encrypted reaches the disk in no other form. */
    private static Endpoint.Copy copy(Optional<ArchiveKey> key) {
        return (body, file) -> {
            if (key.isEmpty()) {
                body.transferTo(file);
                return;
            }
            byte[] salt = new byte[SealingStream.SALT_BYTES];
            new SecureRandom().nextBytes(salt);
            var sealing = new SealingStream(file, key.get(), salt);
            body.transferTo(sealing);
            sealing.finish();
        };
    }

    private void keep(ArchiveFile archive) throws IOException {
        Path partial = archive.path();
        List<String> findings;
        try {
            findings = OfflineMaintenance.verify(archive).findings();
        } catch (StartFailure unreadable) {
            throw new CommandFailure(ExitCode.FAILED, unreadable.getMessage());
        }
        if (!findings.isEmpty()) {
            throw new CommandFailure(
                    ExitCode.FAILED, "what came is no whole backup: " + findings.getFirst() + "; nothing was kept");
        }
        try (FileChannel channel = FileChannel.open(partial, StandardOpenOption.WRITE)) {
            channel.force(true);
        }
        Files.move(partial, out, StandardCopyOption.ATOMIC_MOVE);
        try (FileChannel directory = FileChannel.open(out.toAbsolutePath().getParent())) {
            directory.force(true);
        }
    }

    private void tell(String revision) throws IOException {
        long bytes = Files.size(out);
        ObjectNode json = Endpoint.JSON.createObjectNode();
        json.put("file", out.toString())
                .put("revision", Long.parseLong(revision))
                .put("bytes", bytes);
        print(json, "backed up revision " + revision + ", " + bytes + " bytes, verified: " + out);
    }
}
