package dev.parley.http.cli.node;

import dev.parley.http.node.runtime.HaltOnFault;
import dev.parley.store.replica.EntryFailure;
import dev.parley.store.replica.EntryInProgress;
import dev.parley.store.replica.FaultHandler;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Halts a node whose heap is {@linkplain HeapExhaustion exhausted}. Only a process that runs nothing but a node starts this watch.
 *
 * <p>The launcher makes the JVM exit at an {@code OutOfMemoryError}, before any code can say what the node was doing. The watch therefore
 * also names the log entry that is being applied as soon as the heap is nearly full.
 */
final class HeapWatch {
    private static final Logger LOG = LoggerFactory.getLogger(HeapWatch.class);
    private static final Duration CHECK_INTERVAL = Duration.ofMillis(250);

    /** Loading the JVM's management classes would slow down the start of the node. */
    private static final Duration START_DELAY = Duration.ofSeconds(1);

    /** The thread that writes the last message may have to wait for several collections. */
    private static final Duration LAST_MESSAGE_TIMEOUT = Duration.ofSeconds(20);

    private static final int NEARLY_FULL_PERCENT = 90;

    /** Concurrent collectors also report their cycles, during which the node keeps running. */
    private final List<GarbageCollectorMXBean> collectors = ManagementFactory.getGarbageCollectorMXBeans().stream()
            .filter(collector -> !collector.getName().endsWith("Cycles"))
            .toList();

    private final List<MemoryPoolMXBean> youngPools = pools("Eden");
    private final List<MemoryPoolMXBean> oldPools = pools("Tenured|Old");
    private final HeapExhaustion exhaustion = new HeapExhaustion();
    private final FaultHandler faults;
    private long survivingOldBytes;
    private long warnedIndex;

    HeapWatch(FaultHandler faults) {
        this.faults = faults;
    }

    /** Watches the heap until the process ends. */
    static void start() {
        Thread.ofPlatform().daemon().name("heap-watch").start(() -> {
            LockSupport.parkNanos(START_DELAY.toNanos());
            new HeapWatch(new HaltOnFault(LAST_MESSAGE_TIMEOUT)).watch();
        });
    }

    private static List<MemoryPoolMXBean> pools(String kind) {
        return ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getType() == MemoryType.HEAP)
                .filter(pool -> pool.getName().matches(".*(" + kind + ").*"))
                .toList();
    }

    private void watch() {
        // A collector without generations does not stop the process for its collections.
        while (!oldPools.isEmpty() && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(CHECK_INTERVAL.toNanos());
            check(sample());
        }
    }

    void check(HeapExhaustion.Sample now) {
        Optional<EntryInProgress> entry = EntryInProgress.current();
        boolean isNearlyFull = hasCollectionLeftOldGenerationNearlyFull();
        if (exhaustion.isReachedWith(now)) {
            String cause = "the heap of " + (now.heapBytesMax() >> 20) + " MB is full, and the node spends more than "
                    + HeapExhaustion.COLLECTING_PERCENT_MIN + " % of its time on garbage collection";
            String remedy = entry.map(HeapWatch::remedyDuring)
                    .orElse("start the node with a larger heap (-Xmx in PARLEY_JAVA_OPTIONS)");
            faults.fault(cause + "; " + remedy, new OutOfMemoryError(cause));
        } else if (isNearlyFull && entry.isPresent() && entry.get().index() != warnedIndex) {
            warnedIndex = entry.get().index();
            LOG.atWarn()
                    .addKeyValue("if_the_node_exits", remedyDuring(entry.get()))
                    .log("the heap is nearly full");
        }
    }

    private static String remedyDuring(EntryInProgress entry) {
        return "the node is applying " + entry.describe() + "; " + EntryFailure.remedyForMemory(entry.index());
    }

    HeapExhaustion.Sample sample() {
        long collectingMillis = 0;
        for (GarbageCollectorMXBean collector : collectors) {
            collectingMillis += collector.getCollectionTime();
        }
        long roomBytes = oldRoomBytes();
        for (MemoryPoolMXBean young : youngPools) {
            // The young generation cannot grow while it holds what the old one has no room for.
            roomBytes += Math.max(0, young.getUsage().getCommitted() - usedAfterCollection(young));
        }
        return new HeapExhaustion.Sample(
                System.nanoTime(),
                TimeUnit.MILLISECONDS.toNanos(collectingMillis),
                roomBytes,
                Runtime.getRuntime().maxMemory());
    }

    /** Only a collection since the last call counts, so that a full but stable heap does not fill the log. */
    private boolean hasCollectionLeftOldGenerationNearlyFull() {
        long before = survivingOldBytes;
        survivingOldBytes =
                oldPools.stream().mapToLong(HeapWatch::usedAfterCollection).sum();
        return survivingOldBytes != before
                && 100 * survivingOldBytes >= NEARLY_FULL_PERCENT * (survivingOldBytes + oldRoomBytes());
    }

    private long oldRoomBytes() {
        long roomBytes = 0;
        for (MemoryPoolMXBean old : oldPools) {
            roomBytes += old.getUsage().getMax() - usedAfterCollection(old);
        }
        return roomBytes;
    }

    private static long usedAfterCollection(MemoryPoolMXBean pool) {
        MemoryUsage usage = pool.getCollectionUsage();
        return usage == null ? 0 : usage.getUsed();
    }
}
