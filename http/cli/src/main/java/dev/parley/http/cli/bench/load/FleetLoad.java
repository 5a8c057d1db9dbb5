package dev.parley.http.cli.bench.load;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import org.HdrHistogram.Histogram;

/**
 * Measures how long a change takes to reach the last client of a {@link Fleet}. The time runs from sending the change, so it includes the
 * commit. An operation is one client receiving one change, and the pauses between changes do not count.
 *
 * <p>With Parley's own API, a roll-out to all clients follows, which one client rejects.
 */
final class FleetLoad {
    private static final Duration STALL_TIMEOUT = Duration.ofSeconds(60);

    /** Lets the server take the next poll of every client, so that each change finds the whole fleet waiting. */
    private static final Duration PAUSE_PER_CLIENT = Duration.ofNanos(100_000);

    private enum Kind {
        /** From a change until the last client has it. */
        CHANGE,
        /** From the rejection until the node confirms that it has stopped the roll-out. */
        STOP,
        /** From the rejection until the last client has the former value again. */
        REVERT
    }

    private final BenchPlan plan;
    private final LongSupplier nanos;
    private final FleetProgress progress;
    private final Fleet fleet;
    private final Map<Kind, Histogram> latencyByKind = new EnumMap<>(Kind.class);
    private String version = "";

    private FleetLoad(BenchPlan plan, LongSupplier nanos, FleetProgress progress, Fleet fleet) {
        this.plan = plan;
        this.nanos = nanos;
        this.progress = progress;
        this.fleet = fleet;
    }

    static BenchReport run(BenchPlan plan, LongSupplier nanos, ServerMeter meter) {
        var progress = new FleetProgress(nanos);
        try (Fleet fleet = plan.protocol() == BenchPlan.Protocol.PARLEY
                ? new PollingFleet(plan, progress)
                : new WatchingFleet(plan, progress)) {
            return new FleetLoad(plan, nanos, progress, fleet).measure(meter);
        } catch (IOException broken) {
            throw new UncheckedIOException(broken);
        }
    }

    private BenchReport measure(ServerMeter meter) throws IOException {
        fleet.prepare(expectNewVersion());
        for (int client = 0; client < plan.connections(); client++) {
            awaitClients(client - Fleet.CONNECTING_MAX);
            fleet.addClient();
        }
        awaitClients(plan.connections());
        meter.start();
        for (long end = nanos.getAsLong() + plan.warmup().toNanos(); nanos.getAsLong() < end; ) {
            change();
        }
        var delays = new Histogram(3);
        long busyNanos = 0;
        long end = nanos.getAsLong() + plan.duration().toNanos();
        do {
            change();
            delays.add(progress.delayMicros());
            busyNanos += progress.nanosUntilLast();
            record(Kind.CHANGE, progress.nanosUntilLast());
        } while (nanos.getAsLong() < end);
        meter.stop();
        if (fleet instanceof PollingFleet polling) {
            rejectRollout(polling);
        }
        return new BenchReport(plan, delays.getTotalCount(), busyNanos / 1e9, delays, Map.of(), latencyByKind);
    }

    private void change() throws IOException {
        pause();
        fleet.change(expectNewVersion());
        awaitClients(plan.connections());
    }

    private void rejectRollout(PollingFleet polling) throws IOException {
        String former = version;
        pause();
        polling.startRollout(expectNewVersion());
        awaitClients(plan.connections());
        pause();
        progress.expect(former);
        long rejectedAt = nanos.getAsLong();
        CompletableFuture<Long> stoppedAt = polling.reject().thenApply(response -> nanos.getAsLong());
        awaitClients(plan.connections());
        record(Kind.REVERT, progress.nanosUntilLast());
        while (!stoppedAt.isDone() || stoppedAt.isCompletedExceptionally()) {
            fleet.poll(); // throws if the rejection has failed
        }
        record(Kind.STOP, stoppedAt.join() - rejectedAt);
    }

    private String expectNewVersion() {
        version = "version-" + Long.toHexString(nanos.getAsLong()) + ".";
        progress.expect(version);
        return version;
    }

    private void awaitClients(int count) throws IOException {
        while (progress.count() < count) {
            if (progress.nanosSinceLast() > STALL_TIMEOUT.toNanos()) {
                throw new IOException(
                        "only " + progress.count() + " of " + plan.connections() + " clients got the configuration");
            }
            fleet.poll();
        }
    }

    private void pause() throws IOException {
        long end = nanos.getAsLong() + PAUSE_PER_CLIENT.toNanos() * plan.connections();
        while (nanos.getAsLong() < end) {
            fleet.poll();
        }
    }

    private void record(Kind kind, long durationNanos) {
        latencyByKind.computeIfAbsent(kind, first -> new Histogram(3)).recordValue(durationNanos / 1000);
    }
}
