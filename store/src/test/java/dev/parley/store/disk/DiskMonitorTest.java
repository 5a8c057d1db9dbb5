package dev.parley.store.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class DiskMonitorTest {
    private static final Path DATA = Path.of("/disk-monitor-test");

    private final AtomicLong nanos = new AtomicLong();
    private final DiskMonitor monitor = new DiskMonitor(
            Map.of(DATA.resolve("tables"), FileKind.TABLES, DATA.resolve("audit"), FileKind.AUDIT), nanos::get);

    @AfterEach
    void close() {
        monitor.close();
    }

    private void pass(int millis) {
        nanos.addAndGet(Duration.ofMillis(millis).toNanos());
    }

    @Test
    void aFileBelongsToTheDirectoryAboveItUntilTheMonitorCloses() {
        assertSame(monitor.callsOf(FileKind.TABLES), DiskMonitor.callsAt(DATA.resolve("audit/../tables/a/b")));
        assertSame(monitor.callsOf(FileKind.AUDIT), DiskMonitor.callsAt(DATA.resolve("audit")));
        assertSame(DiskCalls.UNMONITORED, DiskMonitor.callsAt(DATA.resolve("tables.incoming/a")));
        monitor.close();
        assertSame(DiskCalls.UNMONITORED, DiskMonitor.callsAt(DATA.resolve("tables")));
    }

    @Test
    void theOldestCallAgesUntilItReturnsOrFails() {
        DiskCalls calls = monitor.callsOf(FileKind.TABLES);
        assertThrows(
                IOException.class,
                () -> calls.write(() -> {
                    pass(300);
                    calls.write(() -> {
                        pass(200);
                        assertEquals(Duration.ofMillis(500), calls.oldestUnfinished());
                    });
                    assertEquals(Duration.ZERO, monitor.oldestUnfinished().get(FileKind.AUDIT));
                    throw new IOException("the write failed");
                }));
        assertEquals(Duration.ZERO, calls.oldestUnfinished());
    }

    @Test
    void theSummaryCoversTheRecentFsyncsOfEssentialFiles() throws IOException {
        monitor.callsOf(FileKind.TABLES).sync(() -> pass(10));
        monitor.callsOf(FileKind.AUDIT).sync(() -> pass(900));
        pass(30_000);
        monitor.callsOf(FileKind.ZOOKEEPER).sync(() -> pass(30));
        assertEquals(new RecentSyncs.Summary(Duration.ofMillis(20), Duration.ofMillis(30)), monitor.recentSyncs());
        pass(60_000);
        assertEquals(new RecentSyncs.Summary(Duration.ZERO, Duration.ZERO), monitor.recentSyncs());
    }

    @Test
    void aVirtualThreadNeverMakesTheCallItself() throws Exception {
        DiskCalls calls = monitor.callsOf(FileKind.AUDIT);
        var isVirtual =
                new FutureTask<>(() -> calls.call(() -> Thread.currentThread().isVirtual()));
        Thread.ofVirtual().start(isVirtual);
        assertFalse(isVirtual.get());

        var full = new IOException("No space left on device");
        var failing = new FutureTask<>(() -> calls.call(() -> {
            throw full;
        }));
        Thread.ofVirtual().start(failing);
        assertSame(full, assertThrows(ExecutionException.class, failing::get).getCause());
    }

    @Test
    void stalledReadsAreTimedAndLeaveHalfOfTheCarriersFree() throws InterruptedException {
        DiskCalls calls = monitor.callsOf(FileKind.TABLES);
        int carriers = Runtime.getRuntime().availableProcessors();
        int readers = carriers / 2 + 8;
        var stalled = new CountDownLatch(readers);
        var disk = new Semaphore(0);
        var onCarriers = new AtomicInteger();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 0; i < readers; i++) {
                var unused = threads.submit(() -> calls.read(() -> {
                    onCarriers.addAndGet(Thread.currentThread().isVirtual() ? 1 : 0);
                    stalled.countDown();
                    disk.acquireUninterruptibly();
                    return true;
                }));
            }
            try {
                assertTrue(stalled.await(1, TimeUnit.MINUTES));
                pass(3_000);
                assertEquals(Duration.ofSeconds(3), calls.oldestUnfinished());
                assertTrue(onCarriers.get() <= carriers / 2, onCarriers::toString);
            } finally {
                disk.release(readers);
            }
        }
        assertEquals(Duration.ZERO, calls.oldestUnfinished());
    }
}
