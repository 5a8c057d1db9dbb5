package dev.parley.store.table;

import dev.parley.store.table.file.Disk;
import dev.parley.store.table.file.TableInfo;
import java.time.Duration;
import java.util.LongSummaryStatistics;

/** How much space the disk has, as of at most half a second ago. Confined to the owner thread, except for {@link #budget}. */
final class DiskSpace {
    private static final long POLL_NANOS = Duration.ofMillis(500).toNanos();

    private final Disk disk;
    private final Catalog catalog;
    private final long reserveBytes;
    private volatile DiskBudget budget;
    private boolean polled;
    private long polledNanos;

    /** @param reserveBytes free space below which nothing that takes space may be proposed */
    DiskSpace(Disk disk, Catalog catalog, long reserveBytes) {
        this.disk = disk;
        this.catalog = catalog;
        this.reserveBytes = reserveBytes;
        this.budget = measure();
    }

    DiskBudget budget() {
        return budget;
    }

    void poll(long nowNanos) {
        if (!polled || nowNanos - polledNanos >= POLL_NANOS) {
            polled = true;
            polledNanos = nowNanos;
            budget = measure();
        }
    }

    private DiskBudget measure() {
        LongSummaryStatistics sizes = catalog.manifest().tables().stream()
                .mapToLong(TableInfo::totalBytes)
                .summaryStatistics();
        return new DiskBudget(disk.freeBytes(), reserveBytes, sizes.getSum(), Math.max(0, sizes.getMax()));
    }
}
