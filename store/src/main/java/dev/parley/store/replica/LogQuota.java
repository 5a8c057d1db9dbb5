package dev.parley.store.replica;

import dev.parley.store.command.Command.SystemCommand;
import java.time.Duration;

/**
 * Tracks how full the untrimmed log is, and decides what may still be proposed.
 *
 * <p>From seven tenths of the limit on, heavy callers wait in the queue for as long as trimming makes progress. A load that is faster
 * than the tables are written is therefore slowed, not refused. Clients are refused only when trimming has stalled and the log is four
 * fifths full. The last fifth is reserved for the cluster's own commands, because trimming takes entries too.
 *
 * <p>Confined to the owner thread.
 */
final class LogQuota {
    /** Trimming counts as stalled after this long without progress. One flush can take several seconds on a slow disk. */
    private static final long STALL_NANOS = Duration.ofSeconds(10).toNanos();

    private final long bytesMax;
    private final LoadThrottle throttle;
    private long bytes;
    private long trimmable;
    private long lastProgressNanos;
    private boolean stalled;

    /** @param bytesMax untrimmed bytes at which the log is full */
    LogQuota(long bytesMax) {
        this.bytesMax = bytesMax;
        this.throttle = new LoadThrottle(bytesMax);
    }

    LoadThrottle throttle() {
        return throttle;
    }

    /**
     * Records the current state of the log.
     *
     * @param trimmableIndex the index up to which a leader could trim, because enough nodes have it on disk; 0 without a leader
     */
    void update(long untrimmedBytes, long trimmableIndex, long nowNanos) {
        if (untrimmedBytes < bytes || trimmableIndex > trimmable || !isFilling()) {
            lastProgressNanos = nowNanos;
        }
        bytes = untrimmedBytes;
        trimmable = trimmableIndex;
        stalled = nowNanos - lastProgressNanos >= STALL_NANOS;
    }

    private boolean isFilling() {
        return bytes >= bytesMax / 10 * 7;
    }

    /** Whether the commands of callers that load data have to wait in the queue. */
    boolean holdsBack() {
        return isFilling() && !stalled;
    }

    /** Whether the commands of {@linkplain FairQueue#LIGHT_BYTES_MAX light} callers have to wait as well. */
    boolean holdsBackLight() {
        return holdsBack() && ReplicaConfig.isNearlyFull(bytes, bytesMax);
    }

    /** Whether even renewals and votes have to wait. */
    boolean holdsBackUrgent() {
        return holdsBack() && bytes >= bytesMax / 10 * 9;
    }

    boolean refusesClients() {
        return stalled && ReplicaConfig.isNearlyFull(bytes, bytesMax);
    }

    boolean isQuarterFull() {
        return bytes >= bytesMax / 4;
    }

    boolean isHalfFull() {
        return bytes >= bytesMax / 2;
    }

    /** Whether only commands are admitted that lead to a shorter log. */
    boolean isFull() {
        return bytes >= bytesMax;
    }

    boolean admits(SystemCommand command) {
        return !isFull() || command.helpsTrimming();
    }
}
