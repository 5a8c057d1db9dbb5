package dev.parley.http.api.cluster.metrics;

import dev.parley.coordination.process.ProcessStatus;
import dev.parley.coordination.process.ProcessStatus.State;
import dev.parley.store.data.MapView;
import dev.parley.store.replica.Replica;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.EnumMap;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Counts the cluster's processes. No label names a process, because a reader of the metrics may not be allowed to see it. */
final class ProcessMeters {
    private static final Logger LOG = LoggerFactory.getLogger(ProcessMeters.class);

    /** Not changed once a scrape has published it. */
    private static final class Counts {
        final Map<State, Integer> byState = new EnumMap<>(State.class);
        int unhealthy;
        int failingJobs;

        void add(ProcessStatus status) {
            byState.merge(status.state(), 1, Integer::sum);
            unhealthy += status.instanceWarning().isPresent() ? 1 : 0;
            failingJobs += status.runWarning().isPresent() ? 1 : 0;
        }
    }

    private final Replica replica;
    private final FailingJobCounter libraryJobs = new FailingJobCounter();
    private volatile Counts counts = new Counts();

    ProcessMeters(MeterRegistry registry, Replica replica) {
        this.replica = replica;
        for (State state : State.values()) {
            Gauge.builder("parley.processes", () -> counts.byState.getOrDefault(state, 0))
                    .description("Number of the cluster's processes in each state.")
                    .tag("state", state.text())
                    .register(registry);
        }
        Gauge.builder("parley.processes.unhealthy", () -> counts.unhealthy)
                .description(
                        "Number of processes that have failed, lack a suitable node, or have a replaced worker that may still be running.")
                .register(registry);
        Gauge.builder("parley.jobs.failing", () -> counts.failingJobs)
                .description(
                        "Number of cron jobs and libraries' jobs whose last run failed or was missed, or which are overdue or suspended.")
                .register(registry);
    }

    /** Counts once for all gauges of a scrape. A node that has no readable state keeps its last counts. */
    void refresh() {
        replica.view().ifPresent(view -> {
            try (view) {
                counts = count(view);
            } catch (RuntimeException unreadable) {
                // The other metrics matter most when the tables are damaged.
                LOG.atWarn().setCause(unreadable).log("could not count the processes for the metrics");
            }
        });
    }

    private Counts count(MapView view) {
        var counted = new Counts();
        counted.failingJobs = libraryJobs.count(view);
        ProcessStatus.forEach(view, counted::add);
        return counted;
    }
}
