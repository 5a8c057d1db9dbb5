package dev.parley.store.table;

import dev.parley.store.table.file.PageVolume;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/**
 * Slows merges while clients write much. All nodes merge the same tables at the same time, so at full speed a large merge would take
 * processor and disk from every write for seconds. The owner thread decides, and the thread of a merge pauses.
 */
final class MergeThrottle {
    private static final Duration WINDOW = Duration.ofMillis(250);
    private static final long BUSY_REVISIONS_PER_SECOND = 1_000;

    /** Each page is written and read back, so a merge makes at most 26 MB a second. */
    private static final Duration PAUSE = Duration.ofMillis(5);

    private static final int PAGES_PER_PAUSE = (256 << 10) / PageVolume.PAGE_BYTES;

    private final int tablesMax;
    private long windowBeganNanos;
    private long windowBeganRevision = -1;
    private boolean busy;
    private volatile boolean slows;

    /** @param tablesMax with more tables merges run at full speed, because each table makes reads slower */
    MergeThrottle(int tablesMax) {
        this.tablesMax = tablesMax;
    }

    /** Decides anew. @param revision the newest one */
    void observe(long nowNanos, long revision, int tables) {
        long passedNanos = nowNanos - windowBeganNanos;
        if (windowBeganRevision < 0 || passedNanos >= WINDOW.toNanos()) {
            busy = windowBeganRevision >= 0
                    && (revision - windowBeganRevision) * 1e9 / passedNanos >= BUSY_REVISIONS_PER_SECOND;
            windowBeganNanos = nowNanos;
            windowBeganRevision = revision;
        }
        slows = busy && tables <= tablesMax;
    }

    boolean slows() {
        return slows;
    }

    /** Lets a merge end as soon as it can, because the owner is about to wait for it. */
    void lift() {
        slows = false;
    }

    /** Makes what one merge runs after each page. */
    Runnable pauses() {
        long[] pages = {0};
        return () -> {
            if (++pages[0] % PAGES_PER_PAUSE == 0 && slows()) {
                LockSupport.parkNanos(PAUSE.toNanos());
            }
        };
    }
}
