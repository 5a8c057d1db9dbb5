package dev.parley.http.cli.backup;

import dev.parley.client.failover.NodeResponse;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.client.FailureMessages;
import dev.parley.http.cli.shared.client.NodeRequest;
import dev.parley.http.cli.shared.client.NodeUrl;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.FileFailure;
import dev.parley.http.cli.shared.terminal.Terminal;
import dev.parley.store.backup.Archive;
import dev.parley.store.backup.ArchiveFile;
import dev.parley.store.backup.SealingStream;
import dev.parley.store.storage.StoreFailure;
import java.io.IOException;
import java.io.OutputStream;
import java.net.http.HttpHeaders;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.util.List;

/** The steps of downloading a full backup, which single and continuous backups share. */
public final class BackupDownload {
    private BackupDownload() {}

    /**
     * Writes the backup into a file, however long that takes, and returns the response's headers.
     *
     * @throws CommandFailure as {@link Endpoint#ask}, or if the response breaks off or the write fails; the file may then be incomplete
     */
    static HttpHeaders fetch(Endpoint endpoint, Terminal terminal, String path, ArchiveFile archive) {
        return fetch(endpoint, endpoint.nodes(terminal), terminal, path, archive);
    }

    /** Asks only the given nodes of the endpoint. */
    static HttpHeaders fetch(
            Endpoint endpoint, List<NodeUrl> nodes, Terminal terminal, String path, ArchiveFile archive) {
        endpoint.installTls(terminal);
        var request = new NodeRequest(nodes, "GET", path, new byte[0], endpoint.credentials(terminal));
        return request.send(terminal, answer -> save(answer, archive), FailureMessages::refused);
    }

    /** With a key, the backup reaches the disk only in encrypted form. */
    private static HttpHeaders save(NodeResponse answer, ArchiveFile archive) throws IOException {
        try (OutputStream file = new OnDisk(archive.path())) {
            if (archive.key().isEmpty()) {
                answer.stream().transferTo(file);
            } else {
                byte[] salt = new byte[SealingStream.SALT_BYTES];
                new SecureRandom().nextBytes(salt);
                var sealing = new SealingStream(file, archive.key().get(), salt);
                answer.stream().transferTo(sealing);
                sealing.finish();
            }
        }
        return answer.headers();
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

    /** Tells a disk that fails from a connection that does. */
    private static final class OnDisk extends OutputStream {
        private final Path path;
        private final OutputStream file;

        OnDisk(Path path) {
            this.path = path;
            try {
                this.file = Files.newOutputStream(path); // anew, as another node may have begun it
            } catch (IOException disk) {
                throw FileFailure.ofWrite(path, disk);
            }
        }

        @Override
        public void write(int one) {
            write(new byte[] {(byte) one}, 0, 1);
        }

        @Override
        public void write(byte[] content, int offset, int length) {
            try {
                file.write(content, offset, length);
            } catch (IOException disk) {
                throw FileFailure.ofWrite(path, disk);
            }
        }

        @Override
        public void close() {
            try {
                file.close();
            } catch (IOException disk) {
                throw FileFailure.ofWrite(path, disk);
            }
        }
    }
}
