package dev.parley.http.cli.node;

import dev.parley.store.replica.EntryFailure;
import dev.parley.store.replica.EntryInProgress;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryUsage;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Names the log entry that is being applied when a collection leaves the old generation nearly full. Later, nothing can: the launcher
 * makes the JVM exit at an {@code OutOfMemoryError} before any code runs, and {@link HeapWatch} has no memory to describe an entry.
 */
final class FullHeapWarning {
    private static final Logger LOG = LoggerFactory.getLogger(FullHeapWarning.class);
    private static final Duration CHECK_INTERVAL = Duration.ofMillis(250);
    private static final int NEARLY_FULL_PERCENT = 90;

    private final MemoryPoolMXBean old;
    private long survivingBytes;
    private long warnedIndex;

    private FullHeapWarning(MemoryPoolMXBean old) {
        this.old = old;
    }

    /** Watches the heap until the process ends. */
    static void start() {
        Thread.ofPlatform().daemon().name("full-heap-warning").start(() -> {
            LockSupport.parkNanos(HeapWatch.START_DELAY.toNanos());
            ManagementFactory.getMemoryPoolMXBeans().stream()
                    .filter(pool -> pool.getName().matches(".*(Tenured|Old).*"))
                    .findFirst()
                    .map(FullHeapWarning::new)
                    .ifPresent(FullHeapWarning::watch);
        });
    }

    private void watch() {
        while (!Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(CHECK_INTERVAL.toNanos());
            if (hasCollectionLeftItNearlyFull()) {
                EntryInProgress.current()
                        .filter(entry -> entry.index() != warnedIndex)
                        .ifPresent(this::warn);
            }
        }
    }

    /** Only a collection since the last call counts, so that a full but stable heap does not fill the log. */
    private boolean hasCollectionLeftItNearlyFull() {
        MemoryUsage collected = old.getCollectionUsage();
        long before = survivingBytes;
        survivingBytes = collected == null ? 0 : collected.getUsed();
        return survivingBytes != before
                && 100 * survivingBytes >= NEARLY_FULL_PERCENT * old.getUsage().getMax();
    }

    private void warn(EntryInProgress entry) {
        warnedIndex = entry.index();
        LOG.atWarn()
                .addKeyValue("applying", entry.describe())
                .addKeyValue("if_the_node_exits", EntryFailure.remedyForMemory(entry.index()))
                .log("the heap is nearly full");
    }
}
