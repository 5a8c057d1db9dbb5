package dev.parley.store.storage;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repeats writes that the operating system refuses because the disk is full, until there is space. So a full disk delays a node and
 * does not end it. Any thread.
 */
public final class FullDiskWait {
    private static final Logger LOG = LoggerFactory.getLogger(FullDiskWait.class);
    private static final long AGAIN_MILLIS = 200;

    private final Path directory;
    private final CountDownLatch ended = new CountDownLatch(1);
    private final AtomicBoolean full = new AtomicBoolean();

    /** A write that may be repeated after it has failed. */
    @FunctionalInterface
    public interface Write<T> {
        T run() throws IOException;
    }

    /** @param directory where is written; for the log */
    public FullDiskWait(Path directory) {
        this.directory = directory;
    }

    /** Writes, as often as it takes. @throws IOException when something else fails, or after {@link #end} */
    public <T> T repeat(Write<T> write) throws IOException {
        while (true) {
            try {
                T written = write.run();
                if (full.compareAndSet(true, false)) {
                    LOG.atInfo().addKeyValue("directory", directory).log("disk space is available again");
                }
                return written;
            } catch (IOException failure) {
                if (!isDiskFull(failure) || isEnded()) {
                    throw failure;
                }
                if (full.compareAndSet(false, true)) {
                    LOG.atError()
                            .addKeyValue("directory", directory)
                            .log("the disk is full; writes are paused until space is available");
                }
            }
        }
    }

    private boolean isEnded() {
        try {
            return ended.await(AGAIN_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return true;
        }
    }

    /** From now on nobody waits: a full disk is a failure like any other. */
    public void end() {
        ended.countDown();
    }

    /** Java has no type for this failure, only the words of the operating system. */
    public static boolean isDiskFull(Throwable failure) {
        return Stream.iterate(failure, cause -> cause != null, Throwable::getCause)
                .map(cause -> String.valueOf(cause.getMessage()))
                .anyMatch(words -> words.contains("No space left on device") || words.contains("Disk quota exceeded"));
    }
}
