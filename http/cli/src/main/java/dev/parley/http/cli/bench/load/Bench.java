package dev.parley.http.cli.bench.load;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import org.HdrHistogram.Histogram;

/** Runs a plan: one loop a thread, connections shared out evenly. */
public final class Bench {
    private Bench() {}

    /** @param nanos monotonic */
    public static BenchReport run(BenchPlan plan, long seed, LongSupplier nanos) {
        return run(plan, seed, nanos, new ServerMeter(List.of()));
    }

    /** @param meter runs during the plan's warm-up and duration */
    public static BenchReport run(BenchPlan plan, long seed, LongSupplier nanos, ServerMeter meter) {
        return switch (plan.workload()) {
            case EVENTS -> meter.during(() -> EventLoad.run(plan, seed, nanos));
            case KUBERNETES -> KubernetesLoad.run(plan, seed, nanos, meter);
            case FLEET -> FleetLoad.run(plan, nanos, meter);
            default -> meter.during(() -> runRequests(plan, seed, nanos));
        };
    }

    private static BenchReport runRequests(BenchPlan plan, long seed, LongSupplier nanos) {
        var random = new SplittableRandom(seed);
        var filled = new AtomicInteger();
        int threads = Math.min(plan.threads(), plan.connections());
        List<Tally> tallies = new ArrayList<>();
        long start = nanos.getAsLong();
        try (var executor = Executors.newFixedThreadPool(threads)) {
            List<Future<Tally>> running = new ArrayList<>();
            int shared = 0;
            for (int i = 0; i < threads; i++) {
                var requests = new Requests(plan, random.split(), filled, start);
                int connections = plan.connections() / threads + (i < plan.connections() % threads ? 1 : 0);
                int first = shared;
                shared += connections;
                running.add(executor.submit(() -> plan.protocol() == BenchPlan.Protocol.GRPC
                        ? new GrpcLoop(plan, requests, nanos, start).run(connections, first)
                        : new LoadLoop(plan, requests, nanos, start).run(connections, first)));
            }
            for (Future<Tally> loop : running) {
                tallies.add(loop.get());
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("stopped", stopped);
        } catch (ExecutionException failure) {
            throw new IllegalStateException("the load generator failed: " + failure.getCause(), failure.getCause());
        }
        return report(plan, tallies, nanos.getAsLong() - start);
    }

    static BenchReport report(BenchPlan plan, List<Tally> tallies, long tookNanos) {
        var latency = new Histogram(3);
        Map<String, Long> failures = new HashMap<>();
        long operations = 0;
        for (Tally tally : tallies) {
            latency.add(tally.latencyMicros());
            tally.failures().forEach((what, count) -> failures.merge(what, count, Long::sum));
            operations += tally.operations();
        }
        double seconds = plan.workload() == BenchPlan.Workload.FILL
                ? tookNanos / 1e9
                : plan.duration().toNanos() / 1e9;
        return new BenchReport(plan, operations, seconds, latency, failures);
    }
}
