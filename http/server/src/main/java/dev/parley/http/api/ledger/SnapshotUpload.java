package dev.parley.http.api.ledger;

import dev.parley.http.FilePart;
import dev.parley.http.ScratchFile;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.http.message.Request;
import dev.parley.store.backup.LedgerSnapshot;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Limits;
import dev.parley.store.merkle.Sha256;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The body of a request that loads a ledger. It has to be verified as a whole before anything is loaded, so a small one is kept in memory
 * and a large one in a scratch file.
 *
 * @param fingerprint stands for the body when a repeated request is recognized
 */
record SnapshotUpload(LedgerSnapshot.Source source, Bytes fingerprint, Closeable storage) implements Closeable {
    private static final int IN_MEMORY_BYTES_MAX = 32 << 20;

    /** Disk space that an upload must leave free, in addition to its own size, which the loaded entries will take. */
    private static final long DISK_RESERVE_BYTES = 256L << 20;

    private static final int BUFFER_BYTES = 256 << 10;

    /** A slower client gives way, so that it cannot hold disk space for ever. */
    private static final long NANOS_PER_BUFFER_MAX = TimeUnit.SECONDS.toNanos(60);

    static SnapshotUpload receive(Request request, Path scratch, LongSupplier nanos) throws IOException {
        boolean isSmall = request.header("Content-Length")
                .map(length -> Long.parseLong(length.strip()) <= IN_MEMORY_BYTES_MAX)
                .orElse(!request.hasHeader("Transfer-Encoding"));
        if (isSmall) {
            Bytes archive = request.archive(IN_MEMORY_BYTES_MAX);
            return new SnapshotUpload(LedgerSnapshot.of(archive), archive, () -> {});
        }
        request.requirePlainBody();
        request.heap().require(BUFFER_BYTES + 2L * Limits.LEDGER_ENTRY_BYTES_MAX);
        FileChannel file = ScratchFile.in(scratch);
        try {
            return new SnapshotUpload(new Stored(file), store(request, file, Files.getFileStore(scratch), nanos), file);
        } catch (IOException | RuntimeException failure) {
            file.close();
            throw failure;
        }
    }

    /** @return the hash of the body */
    private static Bytes store(Request request, FileChannel file, FileStore disk, LongSupplier nanos)
            throws IOException {
        MessageDigest digest = Sha256.begin();
        OutputStream out = ScratchFile.outputOf(file);
        byte[] buffer = new byte[BUFFER_BYTES];
        for (int count = fill(request, buffer, nanos); count > 0; count = fill(request, buffer, nanos)) {
            if (disk.getUsableSpace() < DISK_RESERVE_BYTES + file.size()) {
                throw Problem.of(
                        ProblemType.BODY_TOO_LARGE,
                        "The node needs free disk space of twice the snapshot's size plus 256 MiB;"
                                + " nothing was loaded.");
            }
            digest.update(buffer, 0, count);
            out.write(buffer, 0, count);
        }
        return Bytes.wrap(digest.digest());
    }

    private static int fill(Request request, byte[] buffer, LongSupplier nanos) {
        long began = nanos.getAsLong();
        int count = 0;
        try {
            while (count < buffer.length) {
                int read = request.bodyStream().read(buffer, count, buffer.length - count);
                if (read < 0) {
                    break;
                }
                count += read;
                if (nanos.getAsLong() - began > NANOS_PER_BUFFER_MAX) {
                    throw Problem.of(
                            ProblemType.REQUEST_TIMEOUT,
                            "The upload is too slow: less than 256 KiB of the body arrived in 60s.");
                }
            }
            return count;
        } catch (IOException failure) {
            throw failure.getCause() instanceof Problem known ? known : new Request.ClientGone(failure);
        }
    }

    private record Stored(FileChannel file) implements LedgerSnapshot.Source {
        @Override
        public InputStream open() throws IOException {
            return new FilePart(file, 0, file.size());
        }

        @Override
        public long size() throws IOException {
            return file.size();
        }
    }

    @Override
    public void close() throws IOException {
        storage.close();
    }
}
