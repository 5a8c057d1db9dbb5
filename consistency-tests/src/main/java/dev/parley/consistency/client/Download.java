package dev.parley.consistency.client;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Copies the body of an answer into a file. */
final class Download {
    private static final int BUFFER_BYTES = 64 << 10;
    // The maintenance soak writes so much history that a backup can exceed 512 MiB.
    private static final long BYTES_MAX = 8L << 30;
    private static final Duration DURATION_MAX = Duration.ofMinutes(3);

    private Download() {}

    /**
     * A large backup over TLS is slow on a busy machine, so only silence ends a download early.
     *
     * @throws IOException if the response breaks off, stalls, or exceeds three minutes or 8 GiB; the file is then incomplete
     */
    static void copy(InputStream body, Path file, Duration idleTimeout) throws IOException {
        long deadline = System.nanoTime() + DURATION_MAX.toNanos();
        try (OutputStream out = Files.newOutputStream(file)) {
            byte[] buffer = new byte[BUFFER_BYTES];
            long bytes = 0;
            for (int read = read(body, buffer, idleTimeout); read >= 0; read = read(body, buffer, idleTimeout)) {
                bytes += read;
                if (bytes > BYTES_MAX) {
                    throw new IOException("the download is larger than " + BYTES_MAX + " bytes");
                }
                if (System.nanoTime() - deadline > 0) {
                    throw new IOException("the download did not finish within " + DURATION_MAX.toSeconds() + " s");
                }
                out.write(buffer, 0, read);
            }
        } finally {
            closeQuietly(body);
        }
    }

    private static int read(InputStream body, byte[] buffer, Duration timeout) throws IOException {
        var inTime = new CompletableFuture<Boolean>();
        inTime.completeOnTimeout(false, timeout.toMillis(), TimeUnit.MILLISECONDS)
                .thenAccept(hasReturned -> {
                    if (!hasReturned) {
                        closeQuietly(body);
                    }
                });
        try {
            int count = body.read(buffer);
            if (inTime.complete(true)) {
                return count;
            }
        } catch (IOException broken) {
            if (inTime.complete(true)) {
                throw broken;
            }
        }
        // The timer has closed the stream, which then fails or looks complete.
        throw new IOException("the download stalled for " + timeout.toSeconds() + " s");
    }

    private static void closeQuietly(InputStream body) {
        try {
            body.close();
        } catch (IOException closed) {
            // It was closed already.
        }
    }
}
