package dev.parley.coordination.process;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * How long ago this node sent the last request that the cluster answered, which is the only proof that its place is not
 * given away. At half the session time-out it stops what it runs, so that the other half is left to do so. Any thread.
 */
final class SessionWatchdog {
    /** What a node that stood still for too long gives its instances to end, before it ends itself. */
    static final Duration LATE = Duration.ofSeconds(2);

    private final LongSupplier sessionNanos;
    private long sentNanos;
    private long holdOffUntilNanos;

    /** @param sessionNanos after which silence the others may take over */
    SessionWatchdog(LongSupplier sessionNanos, long nowNanos) {
        this.sessionNanos = sessionNanos;
        this.sentNanos = nowNanos;
        this.holdOffUntilNanos = nowNanos;
    }

    /** A request sent then was answered. */
    synchronized void answered(long whenSentNanos) {
        if (whenSentNanos - sentNanos > 0) {
            sentNanos = whenSentNanos;
        }
    }

    /** Whether everything must stop now. */
    synchronized boolean isOver(long nowNanos) {
        return nowNanos - sentNanos >= sessionNanos.getAsLong() / 2;
    }

    /**
     * What is left, with a reserve, until another node may start what runs here. Only a node that stood still finds next to nothing left, or that
     * moment past; haste gains nothing there, as nobody listens to former instances: then it is {@link #LATE}.
     */
    synchronized long leftNanos(long nowNanos) {
        long session = sessionNanos.getAsLong();
        long left = untilDeadlineNanos(nowNanos);
        return left < session / 8 ? LATE.toNanos() : left;
    }

    /** The time until every program must have ended, shortly before another node may start it. It is negative after that moment. */
    synchronized long untilDeadlineNanos(long nowNanos) {
        return sessionNanos.getAsLong() / 8 * 7 - (nowNanos - sentNanos);
    }

    /** Everything was stopped: nothing starts until the cluster had time to say what it thinks of this node. */
    synchronized void stopped(long nowNanos) {
        holdOffUntilNanos = nowNanos + sessionNanos.getAsLong() / 2;
    }

    synchronized boolean mayStart(long nowNanos) {
        return nowNanos - holdOffUntilNanos >= 0 && !isOver(nowNanos);
    }

    /** How often to ask when something runs. An election has to fit into half the session timeout less this period. */
    long periodNanos() {
        return sessionNanos.getAsLong() / 16;
    }

    /** How long to wait for an answer. An answer counts from when its request was sent, so a later one would be of little use. */
    Duration requestTimeout() {
        return Duration.ofNanos(sessionNanos.getAsLong() / 4);
    }
}
