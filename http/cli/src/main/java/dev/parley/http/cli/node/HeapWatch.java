package dev.parley.http.cli.node;

import dev.parley.http.cli.shared.terminal.ExitCode;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/**
 * Halts a node whose heap is {@linkplain HeapExhaustion exhausted}. Only a process that runs nothing but a node starts this watch.
 *
 * <p>In such a heap, each allocation can wait for several collections, so the watch allocates nothing once it runs. For the same reason,
 * its last message is prepared in advance and goes to standard error, like the JVM's own message about a full heap.
 */
final class HeapWatch {
    /** Loading the JVM's management classes would slow down the start of the node. */
    static final Duration START_DELAY = Duration.ofSeconds(1);

    private static final long CHECK_INTERVAL_NANOS = 500_000_000;
    private static final long NANOS_PER_MILLI = 1_000_000;

    /** Concurrent collectors also report their cycles, during which the node keeps running. */
    private final GarbageCollectorMXBean[] collectors = ManagementFactory.getGarbageCollectorMXBeans().stream()
            .filter(collector -> !collector.getName().endsWith("Cycles"))
            .toArray(GarbageCollectorMXBean[]::new);

    private final Runtime runtime = Runtime.getRuntime();
    private final long heapBytesMax = runtime.maxMemory();
    private final HeapExhaustion exhaustion = new HeapExhaustion(heapBytesMax);

    /** Watches the heap until the process ends. */
    static void start() {
        Thread.ofPlatform().daemon().name("heap-watch").start(() -> {
            LockSupport.parkNanos(START_DELAY.toNanos());
            new HeapWatch().haltWhenExhausted();
        });
    }

    private void haltWhenExhausted() {
        var standardError = new FileOutputStream(FileDescriptor.err);
        byte[] message = ("parley: halting: the heap of " + (heapBytesMax >> 20) + " MB is full, and the node only"
                        + " collects garbage; start it with a larger heap (-Xmx in PARLEY_JAVA_OPTIONS)\n")
                .getBytes(StandardCharsets.UTF_8);
        do {
            LockSupport.parkNanos(CHECK_INTERVAL_NANOS);
        } while (!isExhausted(System.nanoTime(), collectingNanos()));
        try {
            standardError.write(message);
        } catch (IOException closed) {
            // The exit code remains.
        }
        runtime.halt(ExitCode.INTERNAL);
    }

    boolean isExhausted(long nowNanos, long collectingNanos) {
        long usedBytes = runtime.totalMemory() - runtime.freeMemory();
        return exhaustion.isReachedWith(nowNanos, collectingNanos, heapBytesMax - usedBytes);
    }

    long collectingNanos() {
        long millis = 0;
        for (GarbageCollectorMXBean collector : collectors) {
            millis += collector.getCollectionTime();
        }
        return millis * NANOS_PER_MILLI;
    }
}
