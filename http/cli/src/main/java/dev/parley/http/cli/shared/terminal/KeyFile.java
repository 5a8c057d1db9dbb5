package dev.parley.http.cli.shared.terminal;

import dev.parley.coordination.text.UserText;
import dev.parley.http.node.runtime.StartFailure;
import dev.parley.store.backup.ArchiveFile;
import dev.parley.store.backup.ArchiveKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The flag by which commands get the key of encrypted backups. */
public final class KeyFile {
    @Option(
            names = "--key-file",
            paramLabel = "<file>",
            description = "Encrypt or decrypt the backup with the key in this file. To generate a key, run:"
                    + " openssl rand -base64 32")
    private String file = "";

    /** Empty when the flag is not given. @throws StartFailure when there is no key in the file */
    public Optional<ArchiveKey> key() {
        if (file.isEmpty()) {
            return Optional.empty();
        }
        try {
            byte[] content = Files.readAllBytes(Path.of(file));
            return Optional.of(ArchiveKey.ofBytes(content)
                    .or(() -> ArchiveKey.parse(UserText.decode(file, content, this::noKey)))
                    .orElseThrow(() -> new StartFailure(rule() + "; to generate a key, run: openssl rand -base64 32")));
        } catch (IOException unreadable) {
            throw new StartFailure("the key file " + file + " cannot be read (" + unreadable + ")", unreadable);
        }
    }

    private StartFailure noKey(String cause) {
        return new StartFailure(rule() + ", but " + cause);
    }

    private String rule() {
        return "the key in " + file + " must be 32 random bytes in base64 or hexadecimal";
    }

    /** @throws StartFailure when the key is missing, or not needed */
    public ArchiveFile of(Path archive) {
        Optional<ArchiveKey> key = key();
        boolean isSealed =
                Files.isRegularFile(archive) && ArchiveFile.plain(archive).isSealed();
        if (isSealed && key.isEmpty()) {
            throw new StartFailure(archive + " is encrypted; specify its key with --key-file");
        }
        if (!isSealed && key.isPresent()) {
            throw new StartFailure(archive + " is not encrypted; omit --key-file");
        }
        return new ArchiveFile(archive, key);
    }
}
