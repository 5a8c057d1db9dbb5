package dev.parley.consistency.fault;

import dev.parley.consistency.cluster.Ability;
import dev.parley.consistency.cluster.Cluster;
import dev.parley.consistency.cluster.ClusterException;
import dev.parley.consistency.cluster.Polling;
import dev.parley.consistency.service.Worker;
import dev.parley.consistency.service.WorkerPool;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;

/** Takes workers of the workload's service away for so long that their leases expire, and the cluster must replace their jobs. */
final class WorkerFault implements Fault {

    enum Mode {
        KILL,
        PAUSE,
        ISOLATE,
        /** Stops all workers. The other modes hit the worker that wrote last. */
        REDEPLOY
    }

    /** After the leases have expired, a process has time to use up the restarts of its default limit. */
    private static final Duration AFTER_EXPIRY = Duration.ofSeconds(5);

    private final Mode mode;
    private Optional<WorkerPool> service = Optional.empty();
    private List<Worker> hit = List.of();

    WorkerFault(Mode mode) {
        this.mode = mode;
    }

    @Override
    public Ability needs() {
        return Ability.PROCESS;
    }

    @Override
    public void aimAt(WorkerPool pool) {
        service = Optional.of(pool);
    }

    @Override
    public String begin(Cluster cluster, Random random) {
        List<Worker> workers = service.orElseThrow(() -> new ClusterException("the workload has no workers"))
                .workers();
        hit = mode == Mode.REDEPLOY
                ? workers
                : List.of(Collections.max(workers, Comparator.comparingLong(Worker::lastRevision)));
        for (Worker worker : hit) {
            switch (mode) {
                case KILL -> worker.process().kill();
                case PAUSE -> worker.process().pause();
                case ISOLATE -> worker.isolate();
                case REDEPLOY -> worker.process().stop();
            }
        }
        return hit.stream().map(worker -> worker.process().name()).collect(Collectors.joining(" "));
    }

    /** Waits for the length of the outage. The fault took effect if the workers had written before, and then stopped writing. */
    @Override
    public String evidence(Cluster cluster) {
        // At first, an isolated worker may still record responses that it has already received.
        Polling.await(() -> false, WorkerPool.LEASE_TTL);
        long before = lastRevision();
        boolean hasWritten = Polling.await(() -> lastRevision() > before, AFTER_EXPIRY);
        return before == 0 || hasWritten ? "" : "no write since revision " + before;
    }

    private long lastRevision() {
        return hit.stream().mapToLong(Worker::lastRevision).max().orElse(0);
    }

    @Override
    public void end(Cluster cluster) {
        for (Worker worker : hit) {
            worker.reconnect();
            Signal.undo(worker.process());
        }
        hit = List.of();
    }
}
