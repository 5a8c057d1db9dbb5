package dev.parley.http.api.cluster;

import dev.parley.store.replica.Replica;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Measures how long this node takes to catch up with the log. The age of its state is only an upper bound, because a node without requests
 * has no reason to confirm that state. Each reading therefore starts a linearizable read in the background, and returns the time that the
 * previous one took, or has taken so far. Thread-safe.
 */
final class ApplyLag {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Executor AFTER_PAUSE = CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS);

    private final Replica replica;
    private final LongSupplier nanos;
    private final BooleanSupplier stopping;
    private OptionalLong beganNanos = OptionalLong.empty();
    private long lastNanos;

    ApplyLag(Replica replica, LongSupplier nanos, BooleanSupplier stopping) {
        this.replica = replica;
        this.nanos = nanos;
        this.stopping = stopping;
    }

    /** NaN while the node serves no reads. */
    double seconds() {
        if (!(replica.readStale(0, Duration.ZERO) instanceof Replica.Reading.Ready(var view, long ageMillis))) {
            return Double.NaN;
        }
        view.close();
        boolean isIdle;
        long lagNanos;
        synchronized (this) {
            long now = nanos.getAsLong();
            isIdle = beganNanos.isEmpty();
            beganNanos = OptionalLong.of(beganNanos.orElse(now));
            lagNanos = Math.max(lastNanos, now - beganNanos.getAsLong());
        }
        if (isIdle) {
            confirm();
        }
        return Math.min(ageMillis, lagNanos / 1_000_000) / 1_000.0;
    }

    private void confirm() {
        replica.read(false, 0, TIMEOUT, reading -> {
            if (reading instanceof Replica.Reading.Ready ready) {
                ready.view().close();
                confirmed();
            } else if (!stopping.getAsBoolean()) {
                AFTER_PAUSE.execute(this::confirm);
            }
        });
    }

    private synchronized void confirmed() {
        lastNanos = nanos.getAsLong() - beganNanos.orElseThrow();
        beganNanos = OptionalLong.empty();
    }
}
