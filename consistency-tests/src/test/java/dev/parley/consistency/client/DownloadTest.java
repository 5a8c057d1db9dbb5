package dev.parley.consistency.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Tag("slow")
@Execution(ExecutionMode.CONCURRENT)
class DownloadTest {
    @TempDir
    Path directory;

    @Test
    void aDownloadThatMakesProgressOutlastsTheIdleTimeout() throws IOException {
        InputStream slow = new ByteArrayInputStream(new byte[60]) {
            @Override
            public synchronized int read(byte[] buffer, int offset, int length) {
                LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
                return super.read(buffer, offset, 1);
            }
        };
        Path file = directory.resolve("backup");

        Download.copy(slow, file, Duration.ofSeconds(5));

        assertEquals(60, Files.size(file));
    }

    @Test
    void aStallIsReportedAsSuchAndNotAsAClosedConnection() throws IOException {
        Pipe pipe = Pipe.open();
        try {
            assertStalls(Channels.newInputStream(pipe.source()));
        } finally {
            pipe.sink().close();
        }
    }

    @Test
    void aStalledStreamThatEndsWhenItIsClosedIsNotComplete() {
        var closed = new Semaphore(0);
        assertStalls(new ByteArrayInputStream(new byte[0]) {
            @Override
            public synchronized int read(byte[] buffer, int offset, int length) {
                closed.acquireUninterruptibly();
                return -1;
            }

            @Override
            public void close() {
                closed.release();
            }
        });
    }

    private void assertStalls(InputStream body) {
        IOException failure = assertThrows(
                IOException.class, () -> Download.copy(body, directory.resolve("backup"), Duration.ofSeconds(1)));
        assertEquals("the download stalled for 1 s", failure.getMessage());
    }
}
