package dev.parley.store.log;

import dev.parley.store.log.LogPage.AppliedEntry;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.UUID;

/**
 * The entries that this node applied last, kept in memory for continuous backups. The oldest entries are dropped whether or not they
 * were read, so a slow reader delays neither apply nor the trimming of the log. Thread-safe.
 *
 * <p>The tail is short unless a reader has reserved more space recently, so a cluster without a continuous backup pays almost nothing.
 */
public final class LogTail {
    /** Enough for a reader to continue after the restart of a lightly loaded node. */
    static final long UNRESERVED_BYTES = 1 << 20;

    static final Duration RESERVATION = Duration.ofMinutes(10);

    /** The approximate heap size of the objects around an entry's content. */
    private static final int ENTRY_OVERHEAD_BYTES = 80;

    private final UUID log;
    private final ArrayDeque<AppliedEntry> entries = new ArrayDeque<>();
    private long last;
    private long bytes;
    private long bytesMax = UNRESERVED_BYTES;
    private boolean renewed;
    private long reservedAtNanos;

    /** @param applied the index of the last entry that the node has applied */
    public LogTail(UUID log, long applied) {
        this.log = log;
        this.last = applied;
    }

    public UUID log() {
        return log;
    }

    /** Adds the entry that follows the last one. The newest entry is always kept, whatever its size. */
    public synchronized void append(AppliedEntry entry, long nowNanos) {
        if (renewed) {
            renewed = false;
            reservedAtNanos = nowNanos;
        } else if (nowNanos - reservedAtNanos > RESERVATION.toNanos()) {
            bytesMax = UNRESERVED_BYTES;
        }
        entries.addLast(entry);
        last++;
        bytes += size(entry);
        while (bytes > bytesMax && entries.size() > 1) {
            bytes -= size(entries.removeFirst());
        }
    }

    /** Adds entries that the node applied before this tail was created, unless they would leave a gap. */
    public synchronized void prepend(LogPage earlier) {
        if (earlier.after() + earlier.entries().size() == last - entries.size()) {
            for (AppliedEntry entry : earlier.entries().reversed()) {
                entries.addFirst(entry);
                bytes += size(entry);
            }
        }
    }

    /** Drops all entries, because a snapshot has replaced the state. */
    public synchronized void restartAfter(long applied) {
        entries.clear();
        bytes = 0;
        last = applied;
    }

    /** Lets the tail grow to this size for the next ten minutes. */
    public synchronized void reserve(long reservedBytes) {
        bytesMax = Math.max(UNRESERVED_BYTES, reservedBytes);
        renewed = true;
    }

    /**
     * Returns the entries after an index. If some of them were dropped, the page begins with the oldest entry that is left.
     *
     * @param pageBytes the page ends with the entry that reaches this size
     */
    public LogPage read(long after, long pageBytes) {
        List<AppliedEntry> newer = new ArrayList<>();
        long end;
        synchronized (this) {
            end = last;
            Iterator<AppliedEntry> backwards = entries.descendingIterator();
            while (end - newer.size() > after && backwards.hasNext()) {
                newer.add(backwards.next());
            }
        }
        List<AppliedEntry> page = new ArrayList<>();
        long taken = 0;
        for (int i = newer.size() - 1; i >= 0 && taken < pageBytes; i--) {
            page.add(newer.get(i));
            taken += size(newer.get(i));
        }
        // The next entry may have the same time as the last one here.
        long completeUntil = page.isEmpty() ? 0 : Math.max(0, page.getLast().atMillis() - 1);
        return new LogPage(log, end - newer.size(), completeUntil, page);
    }

    private static long size(AppliedEntry entry) {
        return entry.content().size() + ENTRY_OVERHEAD_BYTES;
    }
}
