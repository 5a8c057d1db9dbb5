package dev.parley.http.api.kv;

import java.util.Map;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/**
 * What the bulk loads of a node have in flight together. That is less than half of the replica's queue, so that there is room
 * for other requests. While there is no room for all, the load that began first goes on first, so that each ends as early as it can. Any thread.
 */
final class BulkRoom {
    private static final int LINES_MAX = 6_144;
    private static final long BYTES_MAX = 6 << 20;

    private final AtomicInteger lines = new AtomicInteger();
    private final AtomicLong bytes = new AtomicLong();
    private final AtomicLong lastLoad = new AtomicLong();

    /** By their numbers. */
    private final ConcurrentNavigableMap<Long, Condition> waiting = new ConcurrentSkipListMap<>();

    /** Numbers a load that begins. */
    long begin() {
        return lastLoad.incrementAndGet();
    }

    /** Whether a load has to wait. */
    boolean isFull(long load) {
        return lines.get() >= LINES_MAX || bytes.get() >= BYTES_MAX || isEarlierWaiting(load);
    }

    /** Whether a load that waited may go on. */
    boolean hasRoom(long load) {
        return lines.get() <= LINES_MAX / 2 && bytes.get() <= BYTES_MAX / 2 && !isEarlierWaiting(load);
    }

    private boolean isEarlierWaiting(long load) {
        Map.Entry<Long, Condition> first = waiting.firstEntry();
        return first != null && first.getKey() < load;
    }

    void await(long load, Condition room, BooleanSupplier open) {
        waiting.put(load, room);
        try {
            room.await(open);
        } finally {
            waiting.remove(load);
        }
    }

    void sent(int lineBytes) {
        lines.incrementAndGet();
        bytes.addAndGet(lineBytes);
    }

    void settled(int lineBytes) {
        bytes.addAndGet(-lineBytes);
        if (lines.decrementAndGet() <= LINES_MAX / 2) {
            Map.Entry<Long, Condition> first = waiting.firstEntry();
            if (first != null) {
                first.getValue().signal();
            }
        }
    }
}
