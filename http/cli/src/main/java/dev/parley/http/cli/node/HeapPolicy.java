package dev.parley.http.cli.node;

import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.DoubleSupplier;

/**
 * Decides when a node's heap needs a full collection, which is the only time at which the serial collector resizes the heap.
 *
 * <p>Even an idle node soon occupies its whole young generation, so the launcher makes that generation just large enough for a few hundred
 * requests a second. The generation {@linkplain Action#EXPAND expands} to its working size when a heavier load keeps filling it, and
 * {@linkplain Action#SHRINK shrinks} again once the node has been idle for a minute. A node that serves ordinary traffic never pauses
 * merely to shrink: it keeps the working size until its garbage needs a collection anyway.
 *
 * <p>Log entries and memtables live for seconds, so they die in the old generation. The serial collector does not collect that generation
 * before it has reached its largest size, and no option of the JVM changes this. A busy node would therefore occupy gigabytes of garbage,
 * unless it is {@linkplain Action#COLLECT collected} much earlier.
 *
 * <p>The working size is enough for that load, but not for thousands of waiting clients, whose requests every young collection has
 * to copy. When young collections take much of the time, the heap {@linkplain Action#GROW grows}. Later collections shrink it in steps.
 *
 * <p>A full collection stops the node, so speed comes before memory: each action takes at most a hundredth of the time. A pause that
 * comes close to ZooKeeper's election timeout could cost the cluster its leader, so after such a pause the garbage stays for an hour.
 *
 * <p>All nodes of a cluster apply the same writes, so fixed thresholds would pause all nodes at the same time. Each node therefore raises
 * its thresholds by a random factor, which it draws anew after each pause. Only the reactions to an overload are not staggered, because
 * their pauses grow with any delay.
 */
final class HeapPolicy {
    private static final long WORKING_YOUNG_BYTES = 224L << 20;
    private static final long GARBAGE_BYTES_MIN = 96L << 20;
    private static final int RUNNING_TIME_PER_PAUSE = 100;
    private static final long RISKY_PAUSE_NANOS = Duration.ofMillis(500).toNanos();
    private static final long WAIT_AFTER_RISKY_PAUSE_NANOS = Duration.ofHours(1).toNanos();
    private static final long YOUNG_WINDOW_NANOS = Duration.ofSeconds(2).toNanos();
    private static final int YOUNG_PAUSE_PERCENT_MAX = 25;
    private static final int BUSY_COLLECTIONS_PER_WINDOW = 3;
    private static final long QUIET_NANOS = Duration.ofMinutes(1).toNanos();

    /** An idle node sees at most this many requests and log entries in a quiet period, which allows for probes, scrapes and ticks. */
    private static final long IDLE_ACTIVITY_MAX = 500;

    /** The largest fraction by which a node raises its thresholds. */
    private static final double STAGGER_MAX = 0.5;

    /** A merge of tables allocates as fast as a heavy load, but usually ends before a larger heap could repay its pauses. */
    private static final long LASTING_LOAD_NANOS = Duration.ofSeconds(10).toNanos();

    /** Thousands of connecting clients fill the old generation this fast. Expanding the heap later would pause the node for longer. */
    private static final long PROMOTED_BYTES_PER_WINDOW = 24L << 20;

    /** This rate of allocation is far below the rate that expands the young generation, so the sizes do not alternate. */
    private static final long QUIET_BYTES_PER_SECOND = 16L << 20;

    /** A start that replays the log can fill the initial young generation this often, which is no sign of load. */
    private static final int COLLECTIONS_OF_A_START = 12;

    /** With more in the old generation, shrinking and expanding again would cause long pauses. */
    private static final long SHRINKABLE_OLD_BYTES_MAX = 256L << 20;

    enum Action {
        EXPAND,
        COLLECT,
        GROW,
        SHRINK
    }

    /** The sizes that the JVM's options dictate. A generation never shrinks below its initial size. */
    record Sizes(long initialYoungBytes, long youngBytesMax, long initialOldBytes) {}

    /**
     * @param oldBytes what the old generation holds
     * @param liveBytes what the last full collection left
     * @param youngBytes the current size of the young generation
     * @param youngPauseNanos the duration of all young collections so far
     * @param activity a counter of requests and log entries, which may start over
     */
    record Sample(
            long atNanos,
            long oldBytes,
            long liveBytes,
            long youngBytes,
            long youngCollections,
            long youngPauseNanos,
            long activity) {}

    private final Sizes sizes;
    private final DoubleSupplier random;
    private final List<Sample> window = new ArrayList<>();
    private final Map<Action, Long> notBeforeNanos = new EnumMap<>(Action.class);
    private long quietSinceNanos;
    private long collectedAtNanos;
    private long busySinceNanos;
    private long idleSinceNanos;
    private long activityBeforeIdle;
    private boolean hasShrunk;
    private double stagger;

    /** @param random supplies numbers between 0 and 1, which must differ from those of the other nodes */
    HeapPolicy(Sizes sizes, DoubleSupplier random) {
        this.sizes = sizes;
        this.random = random;
        this.stagger = STAGGER_MAX * random.getAsDouble();
    }

    Optional<Action> next(Sample now) {
        observeLoad(now);
        observeActivity(now);
        window.add(now);
        while (window.size() > 1 && now.atNanos() - window.get(1).atNanos() >= YOUNG_WINDOW_NANOS) {
            window.removeFirst();
        }
        if (recentCollections(now) < BUSY_COLLECTIONS_PER_WINDOW) {
            busySinceNanos = now.atNanos();
        }
        boolean isSmall = isBelowWorkingSize(now.youngBytes());
        if (isSmall && isBusy(now) && isAllowed(Action.EXPAND, now)) {
            return Optional.of(Action.EXPAND);
        }
        boolean canGrow = !isSmall && now.youngBytes() < sizes.youngBytesMax() / 2;
        if (canGrow && areYoungCollectionsCostly(now) && isAllowed(Action.GROW, now)) {
            return Optional.of(Action.GROW);
        }
        if (!isAllowed(Action.COLLECT, now)) {
            return Optional.empty();
        }
        if (holdsMuchGarbage(now)) {
            // Ordinary traffic leaves garbage too, which is no reason for a larger young generation.
            boolean needsLittleHeap = isSmall ? !isBusy(now) : isWorthShrinking(now);
            return Optional.of(needsLittleHeap ? Action.SHRINK : Action.COLLECT);
        }
        return isWorthShrinking(now) && isIdle(now) ? Optional.of(Action.SHRINK) : Optional.empty();
    }

    private void observeLoad(Sample now) {
        if (window.isEmpty()) {
            quietSinceNanos = now.atNanos();
            collectedAtNanos = now.atNanos();
        } else if (window.getLast().youngCollections() != now.youngCollections()) {
            double seconds = (now.atNanos() - collectedAtNanos) / 1e9;
            if (now.youngBytes() > seconds * QUIET_BYTES_PER_SECOND) {
                quietSinceNanos = now.atNanos();
            }
            collectedAtNanos = now.atNanos();
        }
    }

    private void observeActivity(Sample now) {
        if (window.isEmpty() || Math.abs(now.activity() - activityBeforeIdle) > IDLE_ACTIVITY_MAX) {
            idleSinceNanos = now.atNanos();
            activityBeforeIdle = now.activity();
        }
    }

    private boolean isIdle(Sample now) {
        return now.atNanos() - idleSinceNanos >= staggered(QUIET_NANOS);
    }

    private long staggered(long threshold) {
        return threshold + Math.round(stagger * threshold);
    }

    long workingYoungBytes() {
        return Math.min(WORKING_YOUNG_BYTES, sizes.youngBytesMax());
    }

    /** The JVM can only be asked for an approximate size. */
    boolean isBelowWorkingSize(long youngBytes) {
        return youngBytes < workingYoungBytes() * 3 / 4;
    }

    boolean isAboveWorkingSize(long youngBytes) {
        return youngBytes > workingYoungBytes() * 3 / 2;
    }

    private boolean isBusy(Sample now) {
        return now.atNanos() - busySinceNanos >= staggered(LASTING_LOAD_NANOS)
                || (recentCollections(now) > 0 && areYoungCollectionsCostly(now))
                || (recentCollections(now) >= BUSY_COLLECTIONS_PER_WINDOW
                        && now.oldBytes() - window.getFirst().oldBytes() >= PROMOTED_BYTES_PER_WINDOW);
    }

    private long recentCollections(Sample now) {
        return now.youngCollections() - Math.max(window.getFirst().youngCollections(), COLLECTIONS_OF_A_START);
    }

    private boolean areYoungCollectionsCostly(Sample now) {
        long elapsed = now.atNanos() - window.getFirst().atNanos();
        long paused = now.youngPauseNanos() - window.getFirst().youngPauseNanos();
        return elapsed >= YOUNG_WINDOW_NANOS && 100 * paused >= YOUNG_PAUSE_PERCENT_MAX * elapsed;
    }

    private boolean holdsMuchGarbage(Sample now) {
        return now.oldBytes() > sizes.initialOldBytes()
                && now.oldBytes() - now.liveBytes() >= staggered(Math.max(GARBAGE_BYTES_MIN, now.liveBytes() / 2));
    }

    private boolean isWorthShrinking(Sample now) {
        return !hasShrunk
                && now.atNanos() - quietSinceNanos >= staggered(QUIET_NANOS)
                && now.youngBytes() > 2 * sizes.initialYoungBytes()
                && now.oldBytes() <= SHRINKABLE_OLD_BYTES_MAX;
    }

    private boolean isAllowed(Action action, Sample now) {
        return now.atNanos() - notBeforeNanos.getOrDefault(action, now.atNanos()) >= 0;
    }

    /** Every action collects the heap, so it also postpones the next collection. */
    void done(Action action, long beganNanos, long endedNanos) {
        long pause = endedNanos - beganNanos;
        long notBefore = endedNanos + RUNNING_TIME_PER_PAUSE * pause;
        notBeforeNanos.put(action, notBefore);
        boolean wasRisky = pause > RISKY_PAUSE_NANOS;
        notBeforeNanos.put(Action.COLLECT, wasRisky ? endedNanos + WAIT_AFTER_RISKY_PAUSE_NANOS : notBefore);
        hasShrunk = action == Action.SHRINK;
        stagger = STAGGER_MAX * random.getAsDouble();
        // The samples describe a young generation of another size.
        window.clear();
    }
}
