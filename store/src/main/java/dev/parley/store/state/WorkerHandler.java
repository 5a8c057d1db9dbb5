package dev.parley.store.state;

import dev.parley.store.command.LeaseCommand;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.Submission;
import dev.parley.store.command.WorkerCommand;
import dev.parley.store.data.LeaseId;
import dev.parley.store.data.Limits;
import dev.parley.store.view.ClusterEvents.Field;
import dev.parley.store.view.InstanceUsers;
import dev.parley.store.view.Leases;
import dev.parley.store.view.Ownership;
import dev.parley.store.view.Processes;
import dev.parley.store.view.Processes.Placement;
import dev.parley.store.view.Workers;
import dev.parley.store.view.Workers.Worker;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Keeps a service from running two workers for one instance. Each start gets a new fencing token, which shuts the previous worker out of
 * the store. Ending that worker's lease then makes it stop, even if every stop request reaches another worker behind the same address.
 *
 * <p>The lease is not ended before the successor has had a chance to name its own, because a service may use one lease for both.
 */
final class WorkerHandler {
    private static final Outcome ACKNOWLEDGED = new Outcome.Acknowledged();

    private WorkerHandler() {}

    static Outcome decide(BatchContext run, WorkerCommand command) {
        return switch (command) {
            case WorkerCommand.BeginWorker begin -> begin(run, begin);
            case WorkerCommand.RecordWorkerLease started -> recordLease(run, started);
            case WorkerCommand.RetireWorker(String name, long token) -> {
                Workers.find(run.map(), name, token)
                        .filter(worker -> worker.isReplaced(run.map()))
                        .ifPresent(worker -> retire(run, worker));
                yield ACKNOWLEDGED;
            }
            case WorkerCommand.ForgetWorker(String name, long token) -> {
                Workers.find(run.map(), name, token).ifPresent(worker -> Workers.remove(run.map(), worker));
                yield ACKNOWLEDGED;
            }
        };
    }

    private static Outcome begin(BatchContext run, WorkerCommand.BeginWorker begin) {
        Optional<Placement> found = activePlacement(run, begin.name(), begin.placement());
        if (found.isEmpty()) {
            return new Outcome.Superseded("process " + begin.name() + " is no longer placed on this node");
        }
        Placement placement = found.get();
        if (placement.workerToken() != begin.previous()) {
            return ACKNOWLEDGED;
        }
        // A placement that has changed may have started a worker before the upgrade, without a record.
        boolean unused = placement.revision() == placement.token();
        long token = unused ? placement.token() : run.nextRevision();
        add(run, placement, token, begin.url());
        dropSurplus(run, begin.name());
        return ACKNOWLEDGED;
    }

    private static Outcome recordLease(BatchContext run, WorkerCommand.RecordWorkerLease started) {
        activePlacement(run, started.name(), started.token())
                .filter(placement -> placement.workerToken() == 0)
                .ifPresent(placement -> add(run, placement, started.token(), started.url()));
        Optional<Worker> found = Workers.find(run.map(), started.name(), started.token())
                .filter(worker -> worker.lease() == LeaseId.NONE);
        if (found.isEmpty()) {
            return ACKNOWLEDGED;
        }
        Worker worker = found.get().withLease(started.lease());
        Workers.put(run.map(), worker);
        if (!worker.isReplaced(run.map())) {
            for (Worker predecessor : replaced(run, worker.name())) {
                if (predecessor.lease() == worker.lease()) {
                    Workers.remove(run.map(), predecessor);
                } else {
                    retire(run, predecessor);
                }
            }
        }
        return ACKNOWLEDGED;
    }

    private static Optional<Placement> activePlacement(BatchContext run, String name, long token) {
        return Processes.placement(run.map(), name, run.node())
                .filter(placement -> placement.token() == token && placement.isActive(run.map()));
    }

    private static void add(BatchContext run, Placement placement, long token, String url) {
        String registrant = InstanceUsers.of(run.map(), placement)
                .map(owner -> Ownership.identity(run.map(), owner, run.revision()))
                .orElse("");
        PlacementHandler.commit(run, placement.withWorker(token));
        Workers.put(
                run.map(),
                new Worker(
                        placement.name(),
                        token,
                        placement.node(),
                        placement.memberEpoch(),
                        url,
                        registrant,
                        LeaseId.NONE,
                        ""));
    }

    private static List<Worker> replaced(BatchContext run, String name) {
        return Workers.of(run.map(), name).stream()
                .filter(worker -> worker.isReplaced(run.map()))
                .toList();
    }

    /** Drops the oldest records first, but keeps those with a live lease for longest: their workers are known to exist. */
    private static void dropSurplus(BatchContext run, String name) {
        List<Worker> replaced = replaced(run, name);
        replaced.stream()
                .sorted(Comparator.comparing(
                        worker -> Leases.find(run.map(), worker.lease()).isPresent()))
                .limit(Math.max(0, replaced.size() - Limits.REPLACED_WORKERS_MAX))
                .forEach(worker -> Workers.remove(run.map(), worker));
    }

    private static void retire(BatchContext run, Worker worker) {
        Optional<String> obstacle = worker.lease() == LeaseId.NONE
                ? Optional.of("its lease is unknown")
                : Leases.find(run.map(), worker.lease()).flatMap(lease -> obstacle(run, worker, lease));
        if (obstacle.isEmpty()) {
            LeaseHandler.revoke(run, "process/" + worker.name(), new LeaseCommand.RevokeLease(worker.lease()));
            Workers.remove(run.map(), worker);
        } else if (!obstacle.get().equals(worker.obstacle())) {
            // One event is enough for a service whose every start times out.
            if (Workers.unconfirmed(run.map(), worker.name()).isEmpty()) {
                ProcessHandler.event(
                        run,
                        "process_worker_unconfirmed",
                        worker.node(),
                        worker.name(),
                        new Field("token", Long.toString(worker.token())),
                        new Field("reason", obstacle.get()));
            }
            Workers.put(run.map(), worker.withObstacle(obstacle.get()));
        }
    }

    /** A service can name any lease, so ending it must take nothing from anybody else. */
    private static Optional<String> obstacle(BatchContext run, Worker worker, Leases.Lease lease) {
        String user = Ownership.userOf(run.map(), worker.registrant(), run.revision());
        Submission revocation =
                Submission.of(new LeaseCommand.RevokeLease(lease.id())).by(user);
        if (run.enforcesRights() && AccessHandler.refusal(run, revocation).isPresent()) {
            return Optional.of("the user who registered the process may not revoke its lease " + lease.id());
        }
        if (lease.keys() > 0 || lease.claims() > 0) {
            return Optional.of("its lease " + lease.id() + " also holds keys or locks");
        }
        return Workers.isLeaseInUse(run.map(), lease.id())
                ? Optional.of("another worker also uses its lease " + lease.id())
                : Optional.empty();
    }
}
