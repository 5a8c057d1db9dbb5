package dev.parley.http.cli.node;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryUsage;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;

/**
 * Applies {@link HeapPolicy} to this JVM if it uses the serial collector. The other collectors size their heaps themselves.
 *
 * <p>A running JVM offers one way to choose sizes. A full collection resizes the old generation until its free part lies between two
 * percentages, and then makes the young generation a fixed fraction of the old one. Free space takes no memory until it is used.
 */
final class HeapSizer {
    private static final Duration CHECK_INTERVAL = Duration.ofMillis(500);
    private static final String MIN_FREE = "MinHeapFreeRatio";
    private static final String MAX_FREE = "MaxHeapFreeRatio";
    private static final int NEVER_SHRINK = 100;

    /** The old generation becomes twenty times as large as what is alive. */
    private static final int FREE_PERCENT_WHEN_GROWING = 95;

    private final HotSpotDiagnosticMXBean jvm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
    private final int usualMinFree = option(MIN_FREE);
    private final int usualMaxFree = option(MAX_FREE);
    private final int oldPerYoung = option("NewRatio");
    private final MemoryPoolMXBean eden = pool("Eden Space");
    private final MemoryPoolMXBean survivor = pool("Survivor Space");
    private final MemoryPoolMXBean old = pool("Tenured Gen");
    private final GarbageCollectorMXBean youngCollector;
    private final LongSupplier activity;
    private final HeapPolicy policy;

    private HeapSizer(GarbageCollectorMXBean youngCollector, LongSupplier activity) {
        this.youngCollector = youngCollector;
        this.activity = activity;
        var sizes = new HeapPolicy.Sizes(
                young(MemoryUsage::getInit),
                young(MemoryUsage::getMax),
                old.getUsage().getInit());
        this.policy = new HeapPolicy(sizes, new Random()::nextDouble);
    }

    /**
     * Watches the heap until the process ends.
     *
     * @param activity counts the node's requests and log entries
     */
    static void start(LongSupplier activity) {
        Thread.ofPlatform().daemon().name("heap-sizer").start(() -> find(activity)
                .ifPresent(HeapSizer::watch));
    }

    static Optional<HeapSizer> find(LongSupplier activity) {
        return ManagementFactory.getGarbageCollectorMXBeans().stream()
                .filter(collector -> collector.getName().equals("Copy"))
                .findFirst()
                .map(collector -> new HeapSizer(collector, activity));
    }

    private static MemoryPoolMXBean pool(String name) {
        List<MemoryPoolMXBean> pools = ManagementFactory.getMemoryPoolMXBeans();
        return pools.stream()
                .filter(pool -> pool.getName().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private int option(String name) {
        return Integer.parseInt(jvm.getVMOption(name).getValue());
    }

    private long young(ToLongFunction<MemoryUsage> size) {
        return size.applyAsLong(eden.getUsage()) + 2 * size.applyAsLong(survivor.getUsage());
    }

    private void watch() {
        while (!Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(CHECK_INTERVAL.toNanos());
            policy.next(sample()).ifPresent(this::perform);
        }
    }

    HeapPolicy.Sample sample() {
        return new HeapPolicy.Sample(
                System.nanoTime(),
                old.getUsage().getUsed(),
                old.getCollectionUsage().getUsed(),
                young(MemoryUsage::getCommitted),
                youngCollector.getCollectionCount(),
                TimeUnit.MILLISECONDS.toNanos(youngCollector.getCollectionTime()),
                activity.getAsLong());
    }

    void perform(HeapPolicy.Action action) {
        HeapPolicy.Sample before = sample();
        // What will survive is not known yet. Assuming too little would make the heap much too large.
        long survivingMax = before.oldBytes() + survivor.getUsage().getUsed();
        int workingFree = Math.max(usualMinFree, freePercent(policy.workingYoungBytes(), survivingMax));
        switch (action) {
            case EXPAND -> collect(workingFree, NEVER_SHRINK);
            case COLLECT -> collect(workingFree, Math.max(workingFree, freePercentAfterStepDown(before)));
            case GROW -> collect(FREE_PERCENT_WHEN_GROWING, NEVER_SHRINK);
            case SHRINK -> collect(0, 0);
        }
        policy.done(action, before.atNanos(), System.nanoTime());
        if (action == HeapPolicy.Action.EXPAND && isExpansionIncomplete()) {
            // The node gets time to answer its peers between the two pauses.
            LockSupport.parkNanos(CHECK_INTERVAL.toNanos());
            collect(freePercent(policy.workingYoungBytes(), sample().liveBytes()), NEVER_SHRINK);
        }
    }

    /**
     * The young generation stays too small if much of the old one was garbage. If instead the survivors did not fit into the old generation,
     * the JVM considers the heap almost full, and allocates in the old generation rather than collecting the young one.
     */
    private boolean isExpansionIncomplete() {
        return policy.isBelowWorkingSize(young(MemoryUsage::getCommitted))
                || eden.getCollectionUsage().getUsed() > 0;
    }

    private int freePercentAfterStepDown(HeapPolicy.Sample now) {
        return policy.isAboveWorkingSize(now.youngBytes())
                ? Math.max(usualMaxFree, freePercent(now.youngBytes() * 3 / 4, now.liveBytes()))
                : NEVER_SHRINK;
    }

    /** How much of the old generation must be free to get a young generation of this size. */
    private int freePercent(long youngBytes, long liveBytes) {
        return Math.clamp(100 - Math.round(100.0 * liveBytes / (oldPerYoung * youngBytes)), 0, 99);
    }

    private void collect(int minFreePercent, int maxFreePercent) {
        keepFree(minFreePercent, maxFreePercent);
        System.gc();
        // The JVM's own full collections must not undo the choice.
        keepFree(usualMinFree, NEVER_SHRINK);
    }

    /** The JVM refuses a minimum above the maximum at any moment, which dictates the order of the changes. */
    private void keepFree(int minPercent, int maxPercent) {
        jvm.setVMOption(MIN_FREE, "0");
        jvm.setVMOption(MAX_FREE, Integer.toString(maxPercent));
        jvm.setVMOption(MIN_FREE, Integer.toString(minPercent));
    }
}
