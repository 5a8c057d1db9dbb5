package dev.parley.http.node.process;

import dev.parley.coordination.process.host.Supervisor;
import dev.parley.http.node.runtime.StopSignal;
import dev.parley.store.replica.Replica;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.Processes;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Deletes the output of removed processes. It compares with the state, so it also finds those that were removed while the node was down. */
final class OutputSweeper implements AutoCloseable {
    private static final Duration INTERVAL = Duration.ofSeconds(10);
    private static final int PAGE_SIZE = 64;

    private final StopSignal pause = new StopSignal();
    private final SweepSchedule schedule = new SweepSchedule();

    void start(Replica replica, Supervisor host) {
        Thread.ofVirtual().name("process-output-sweep").start(() -> {
            while (pause.of(INTERVAL)) {
                if (schedule.isDue(currentView(replica).map(OutputSweeper::version))) {
                    host.deleteOutputOfAllBut(() -> currentView(replica).map(OutputSweeper::names));
                }
            }
        });
    }

    /** A node that is still catching up does not know all processes yet. */
    private static Optional<StateView> currentView(Replica replica) {
        return replica.status().ready() ? replica.view() : Optional.empty();
    }

    private static SweepSchedule.Version version(StateView view) {
        try (view) {
            return new SweepSchedule.Version(view.store(), view.processesUnchangedSince());
        }
    }

    private static Set<String> names(StateView view) {
        try (view) {
            Set<String> names = new HashSet<>();
            List<Processes.Process> page = Processes.list(view, "", PAGE_SIZE);
            while (!page.isEmpty()) {
                page.forEach(process -> names.add(process.name()));
                page = Processes.list(view, page.getLast().name(), PAGE_SIZE);
            }
            return names;
        }
    }

    @Override
    public void close() {
        pause.end();
    }
}
