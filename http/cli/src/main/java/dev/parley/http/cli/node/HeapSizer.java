package dev.parley.http.cli.node;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryUsage;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Applies {@link HeapPolicy} to this JVM if it uses the serial collector. The other collectors size their heaps themselves. */
final class HeapSizer {
    private static final Duration CHECK_INTERVAL = Duration.ofMillis(500);
    private static final String MIN_FREE = "MinHeapFreeRatio";
    private static final String MAX_FREE = "MaxHeapFreeRatio";

    /** The old generation becomes twenty times as large as what is alive, and the young generation half as large as the old one. */
    private static final String FREE_PERCENT_WHEN_GROWING = "95";

    private final HeapPolicy policy = new HeapPolicy();
    private final MemoryPoolMXBean eden;
    private final MemoryPoolMXBean old;
    private final GarbageCollectorMXBean youngCollector;

    private HeapSizer(MemoryPoolMXBean eden, MemoryPoolMXBean old, GarbageCollectorMXBean youngCollector) {
        this.eden = eden;
        this.old = old;
        this.youngCollector = youngCollector;
    }

    /** Watches the heap until the process ends. */
    static void start() {
        Thread.ofPlatform().daemon().name("heap-sizer").start(() -> find().ifPresent(HeapSizer::watch));
    }

    private static Optional<HeapSizer> find() {
        return ManagementFactory.getGarbageCollectorMXBeans().stream()
                .filter(collector -> collector.getName().equals("Copy"))
                .findFirst()
                .map(collector -> new HeapSizer(pool("Eden Space"), pool("Tenured Gen"), collector));
    }

    private static MemoryPoolMXBean pool(String name) {
        List<MemoryPoolMXBean> pools = ManagementFactory.getMemoryPoolMXBeans();
        return pools.stream()
                .filter(pool -> pool.getName().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private void watch() {
        while (!Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(CHECK_INTERVAL.toNanos());
            policy.next(sample()).ifPresent(this::perform);
        }
    }

    private HeapPolicy.Sample sample() {
        MemoryUsage ofEden = eden.getUsage();
        MemoryUsage ofOld = old.getUsage();
        return new HeapPolicy.Sample(
                System.nanoTime(),
                ofOld.getUsed(),
                ofOld.getInit(),
                old.getCollectionUsage().getUsed(),
                TimeUnit.MILLISECONDS.toNanos(youngCollector.getCollectionTime()),
                ofEden.getCommitted() < ofEden.getMax() / 2);
    }

    private void perform(HeapPolicy.Action action) {
        long began = System.nanoTime();
        if (action == HeapPolicy.Action.GROW) {
            grow();
        } else {
            System.gc();
        }
        policy.done(action, began, System.nanoTime());
    }

    /** The JVM refuses a minimum above the maximum at any moment, which dictates the order of the changes. */
    private static void grow() {
        HotSpotDiagnosticMXBean jvm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
        String usualMin = jvm.getVMOption(MIN_FREE).getValue();
        String usualMax = jvm.getVMOption(MAX_FREE).getValue();
        jvm.setVMOption(MAX_FREE, "100");
        jvm.setVMOption(MIN_FREE, FREE_PERCENT_WHEN_GROWING);
        System.gc();
        jvm.setVMOption(MIN_FREE, usualMin);
        jvm.setVMOption(MAX_FREE, usualMax);
    }
}
