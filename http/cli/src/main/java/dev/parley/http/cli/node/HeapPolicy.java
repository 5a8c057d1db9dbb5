package dev.parley.http.cli.node;

import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Decides when a node's heap needs a full collection, which is the only time at which the serial collector resizes the heap.
 *
 * <p>Log entries and memtables live for seconds, so they die in the old generation. The serial collector does not collect that generation
 * before it has reached its largest size, and no option of the JVM changes this. A busy node would therefore occupy gigabytes of garbage,
 * unless it is {@linkplain Action#COLLECT collected} much earlier.
 *
 * <p>A small young generation is enough for that load, but not for thousands of waiting clients, whose requests every young collection has
 * to copy. When young collections take much of the time, the heap {@linkplain Action#GROW grows}. Later collections shrink it in steps.
 *
 * <p>A full collection stops the node, so speed comes before memory: each action takes at most a hundredth of the time. A pause that
 * comes close to ZooKeeper's election timeout could cost the cluster its leader, so after such a pause the garbage stays for an hour.
 */
final class HeapPolicy {
    private static final long GARBAGE_BYTES_MIN = 96L << 20;
    private static final int RUNNING_TIME_PER_PAUSE = 100;
    private static final long RISKY_PAUSE_NANOS = Duration.ofMillis(500).toNanos();
    private static final long WAIT_AFTER_RISKY_PAUSE_NANOS = Duration.ofHours(1).toNanos();
    private static final long YOUNG_WINDOW_NANOS = Duration.ofSeconds(2).toNanos();
    private static final int YOUNG_PAUSE_PERCENT_MAX = 25;

    enum Action {
        COLLECT,
        GROW
    }

    /**
     * @param oldBytes what the old generation holds
     * @param initialOldBytes the initial size of the old generation, below which it never shrinks
     * @param liveBytes what the last full collection left
     * @param youngPauseNanos the duration of all young collections so far
     * @param canGrow whether the young generation is far from its largest size
     */
    record Sample(
            long atNanos, long oldBytes, long initialOldBytes, long liveBytes, long youngPauseNanos, boolean canGrow) {}

    private final List<Sample> window = new ArrayList<>();
    private final Map<Action, Long> notBeforeNanos = new EnumMap<>(Action.class);

    Optional<Action> next(Sample now) {
        window.add(now);
        while (window.size() > 1 && now.atNanos() - window.get(1).atNanos() >= YOUNG_WINDOW_NANOS) {
            window.removeFirst();
        }
        if (now.canGrow() && areYoungCollectionsCostly(now) && isAllowed(Action.GROW, now)) {
            return Optional.of(Action.GROW);
        }
        return holdsMuchGarbage(now) && isAllowed(Action.COLLECT, now) ? Optional.of(Action.COLLECT) : Optional.empty();
    }

    private boolean areYoungCollectionsCostly(Sample now) {
        long elapsed = now.atNanos() - window.getFirst().atNanos();
        long paused = now.youngPauseNanos() - window.getFirst().youngPauseNanos();
        return elapsed >= YOUNG_WINDOW_NANOS && 100 * paused >= YOUNG_PAUSE_PERCENT_MAX * elapsed;
    }

    private static boolean holdsMuchGarbage(Sample now) {
        return now.oldBytes() > now.initialOldBytes()
                && now.oldBytes() - now.liveBytes() >= Math.max(GARBAGE_BYTES_MIN, now.liveBytes() / 2);
    }

    private boolean isAllowed(Action action, Sample now) {
        return now.atNanos() - notBeforeNanos.getOrDefault(action, now.atNanos()) >= 0;
    }

    /** Growing collects the heap too, so it also postpones the next collection. */
    void done(Action action, long beganNanos, long endedNanos) {
        long pause = endedNanos - beganNanos;
        long notBefore = endedNanos + RUNNING_TIME_PER_PAUSE * pause;
        notBeforeNanos.put(action, notBefore);
        boolean wasRisky = pause > RISKY_PAUSE_NANOS;
        notBeforeNanos.put(Action.COLLECT, wasRisky ? endedNanos + WAIT_AFTER_RISKY_PAUSE_NANOS : notBefore);
    }
}
