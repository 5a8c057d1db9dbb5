package dev.parley.store.replica;

import dev.parley.store.log.ReplicatedLog;
import java.time.Duration;
import java.util.Optional;

/**
 * Requests a read index for the reads that wait, one at a time, so that load makes the groups larger that share one. When the
 * log answers none in time, reads wait for appends for a while.
 *
 * <p>A request costs the nodes as much as several reads. Where several shared the last one, most of those clients soon read again, so as
 * many are awaited, but not for long. Where few did, nobody waits.
 */
final class ReadIndexRequests {
    private static final int FEW = 8;
    private static final long APART_NANOS_MAX = Duration.ofMillis(2).toNanos();
    private static final long TIMEOUT_NANOS_MIN = Duration.ofMillis(50).toNanos();
    private static final long TIMEOUT_NANOS_MAX = Duration.ofSeconds(1).toNanos();
    private static final long PAUSE_NANOS_MIN = Duration.ofSeconds(1).toNanos();
    private static final long PAUSE_NANOS_MAX = Duration.ofSeconds(10).toNanos();

    private final ReplicatedLog log;
    private final ReadBarriers barriers;
    private final LogLatency latency;

    /** Of the newest request. Negative, because appends have the positive ones. */
    private long ticket;

    private boolean open;
    private long requestedNanos;

    /** How many reads the newest request was for. */
    private int served;

    private long pauseNanos = PAUSE_NANOS_MIN;
    private long pausedUntilNanos = Long.MIN_VALUE;

    ReadIndexRequests(ReplicatedLog log, ReadBarriers barriers, LogLatency latency) {
        this.log = log;
        this.barriers = barriers;
        this.latency = latency;
    }

    /** How many more reads, from 1, would have {@link #request} make one before it is due, or the log has answered. */
    int readsAwaited(long nowNanos) {
        return open ? Integer.MAX_VALUE : Math.max(1, missing(nowNanos));
    }

    /** When {@link #request} makes one although nothing happened, as far as that is known. */
    long dueNanos(long nowNanos) {
        return open || missing(nowNanos) == 0 ? Long.MAX_VALUE : requestedNanos + APART_NANOS_MAX;
    }

    /** How many more are awaited. The first one is not: only when it has come the wait has an end. */
    private int missing(long nowNanos) {
        int waiting = barriers.forReadIndex();
        boolean awaitsMore = waiting > 0 && served >= FEW && nowNanos - requestedNanos < APART_NANOS_MAX;
        return awaitsMore ? Math.max(0, served - waiting) : 0;
    }

    void request(long nowNanos) {
        barriers.useReadIndex(nowNanos >= pausedUntilNanos);
        int waiting = barriers.forReadIndex();
        if (open || waiting == 0 || missing(nowNanos) > 0) {
            return;
        }
        ticket--;
        if (log.requestReadIndex(ticket)) {
            open = true;
            requestedNanos = nowNanos;
            served = waiting;
            barriers.requested(ticket);
        } else {
            pause(nowNanos);
        }
    }

    /** @return what the answer says of this node's age; empty when it came too late */
    Optional<Pipeline.Stored> answered(long ofTicket, long index) {
        if (!open || ofTicket != ticket) {
            return Optional.empty();
        }
        open = false;
        pauseNanos = PAUSE_NANOS_MIN;
        barriers.stored(ofTicket, index);
        return Optional.of(new Pipeline.Stored(index, requestedNanos));
    }

    void expire(long nowNanos) {
        if (open && nowNanos - requestedNanos >= timeoutNanos()) {
            open = false;
            barriers.failed(ticket);
            pause(nowNanos);
        }
    }

    /** A read index takes no more round trips than an append, so a request that takes much longer has gone to a silent node. */
    private long timeoutNanos() {
        return Math.min(TIMEOUT_NANOS_MIN + 2 * latency.longestNanos(), TIMEOUT_NANOS_MAX);
    }

    private void pause(long nowNanos) {
        pausedUntilNanos = nowNanos + pauseNanos;
        pauseNanos = Math.min(2 * pauseNanos, PAUSE_NANOS_MAX);
        barriers.useReadIndex(false);
    }

    /** The reads that waited for an answer wait for another one. */
    void restart() {
        open = false;
    }
}
