package dev.parley.http.server.grpc;

import java.time.Duration;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;

/**
 * Paces the acknowledgements of the pings with which gRPC's Go client estimates a connection's bandwidth. Thread-safe.
 *
 * <p>That client pings whenever it receives data and has no such ping outstanding. Immediate acknowledgements therefore double the packets
 * of small calls. The estimate only serves to widen the client's window, so an acknowledgement can wait unless the connection carries much
 * data. Keep-alive pings have another payload, and never wait.
 */
final class BandwidthPings {
    static final long PAYLOAD = 0x0204_1010_090E_0707L;
    static final Duration INTERVAL = Duration.ofMillis(250);

    /** Half of the client's initial window. Less data than this between two pings cannot have been held up by the window. */
    static final int BULK_BYTES = 32 << 10;

    private final LongSupplier nanos;
    private final BiConsumer<Runnable, Duration> schedule;
    private final Runnable acknowledge;

    private long dueNanos;
    private long sentBytes;
    private boolean isHeld;
    private boolean isScheduled;

    BandwidthPings(LongSupplier nanos, BiConsumer<Runnable, Duration> schedule, Runnable acknowledge) {
        this.nanos = nanos;
        this.schedule = schedule;
        this.acknowledge = acknowledge;
        this.dueNanos = nanos.getAsLong();
    }

    void onPing() {
        if (!hold()) {
            acknowledge.run();
        }
    }

    /** Reports the size of a message that the server is about to send. */
    void onSend(int bytes) {
        if (releaseForData(bytes)) {
            acknowledge.run();
        }
    }

    private void onTimer() {
        if (releaseForTime()) {
            acknowledge.run();
        }
    }

    private synchronized boolean hold() {
        long remainingNanos = dueNanos - nanos.getAsLong();
        if (isHeld || remainingNanos <= 0 || sentBytes >= BULK_BYTES) {
            restart();
            return false;
        }
        isHeld = true;
        if (!isScheduled) {
            isScheduled = true;
            schedule.accept(this::onTimer, Duration.ofNanos(remainingNanos));
        }
        return true;
    }

    /** The count is not reset here, so that the next ping measures the true round trip. */
    private synchronized boolean releaseForData(int bytes) {
        sentBytes += bytes;
        return sentBytes >= BULK_BYTES && release();
    }

    private synchronized boolean releaseForTime() {
        isScheduled = false;
        if (isHeld) {
            restart();
        }
        return release();
    }

    private boolean release() {
        boolean wasHeld = isHeld;
        isHeld = false;
        return wasHeld;
    }

    private void restart() {
        sentBytes = 0;
        dueNanos = nanos.getAsLong() + INTERVAL.toNanos();
    }
}
