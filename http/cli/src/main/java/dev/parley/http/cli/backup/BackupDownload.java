package dev.parley.http.cli.backup;

import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.store.backup.Archive;
import dev.parley.store.backup.ArchiveFile;
import dev.parley.store.backup.ArchiveKey;
import dev.parley.store.backup.SealingStream;
import dev.parley.store.storage.StoreFailure;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.util.Optional;

/** The steps of downloading a full backup, which single and continuous backups share. */
public final class BackupDownload {
    private BackupDownload() {}

    /** With a key, the backup reaches the disk only in encrypted form. */
    public static Endpoint.Copy copy(Optional<ArchiveKey> key) {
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

    /** Verifies the downloaded file and makes it durable. @throws CommandFailure if it is not a complete backup */
    public static Archive.Contents complete(ArchiveFile archive) throws IOException {
        Archive.Contents contents;
        try {
            contents = switch (Archive.verify(archive)) {
                case Archive.Verdict.Sound sound -> sound.contents();
                case Archive.Verdict.Damaged(String where, String what) ->
                    throw new CommandFailure(
                            ExitCode.FAILED,
                            "the downloaded backup is incomplete or damaged, and was discarded: " + where + " " + what);
            };
        } catch (StoreFailure unreadable) {
            throw new CommandFailure(ExitCode.FAILED, String.valueOf(unreadable.getMessage()));
        }
        try (FileChannel channel = FileChannel.open(archive.path(), StandardOpenOption.WRITE)) {
            channel.force(true);
        }
        return contents;
    }
}
