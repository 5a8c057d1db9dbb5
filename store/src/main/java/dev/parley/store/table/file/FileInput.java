package dev.parley.store.table.file;

import dev.parley.store.disk.DiskCalls;
import dev.parley.store.storage.DamagedTables;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Set;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;

/**
 * Timed positional reads of a real file, through one descriptor. Thread-safe.
 *
 * <p>A {@code FileChannel} closes itself when a reading thread is interrupted, so one cancelled request would take the table away from all
 * readers. An {@link AsynchronousFileChannel} ignores interrupts, and this one runs its reads on the calling thread.
 */
final class FileInput implements Disk.Input {
    /** Bounds the duration of a call, and the native buffer that the JDK keeps for each thread that reads into the heap. */
    private static final int CALL_BYTES_MAX = 128 << 10;

    private final String name;
    private final AsynchronousFileChannel channel;
    private final DiskCalls calls;
    private final long sizeBytes;

    private FileInput(Path file, DiskCalls calls) throws IOException {
        this.name = String.valueOf(file.getFileName());
        this.calls = calls;
        this.channel = AsynchronousFileChannel.open(file, Set.of(StandardOpenOption.READ), new CallingThread());
        try {
            this.sizeBytes = channel.size();
        } catch (IOException failure) {
            channel.close();
            throw failure;
        }
    }

    static FileInput open(Path file, DiskCalls calls) throws IOException {
        return calls.read(() -> new FileInput(file, calls));
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public long sizeBytes() {
        return sizeBytes;
    }

    @Override
    public void readFully(long offset, ByteBuffer into) {
        int start = into.position();
        while (into.hasRemaining()) {
            long at = offset + into.position() - start;
            ByteBuffer part = into.slice(into.position(), Math.min(into.remaining(), CALL_BYTES_MAX));
            try {
                into.position(into.position() + calls.read(() -> readSome(at, part)));
            } catch (IOException failure) {
                throw new DamagedTables(
                        name + " cannot be read at offset " + at + ": " + failure.getMessage(), failure);
            }
        }
    }

    private int readSome(long offset, ByteBuffer into) throws IOException {
        try {
            int read = channel.read(into, offset).get();
            if (read < 0) {
                throw new EOFException("the file has been truncated");
            }
            return read;
        } catch (ExecutionException failure) {
            throw failure.getCause() instanceof IOException cause ? cause : new IOException(failure);
        } catch (InterruptedException impossible) {
            throw new AssertionError("the read has already ended on this thread", impossible);
        }
    }

    @Override
    public void close() {
        try {
            channel.close();
        } catch (IOException ignored) {
            // Nothing was written, and the descriptor is released either way.
        }
    }

    private static final class CallingThread extends AbstractExecutorService {
        @Override
        public void execute(Runnable read) {
            read.run();
        }

        @Override
        public void shutdown() {}

        @Override
        public List<Runnable> shutdownNow() {
            return List.of();
        }

        @Override
        public boolean isShutdown() {
            return false;
        }

        @Override
        public boolean isTerminated() {
            return false;
        }

        @Override
        public boolean awaitTermination(long timeout, TimeUnit unit) {
            return false;
        }
    }
}
