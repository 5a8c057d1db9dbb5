package dev.parley.coordination.process.callback;

import dev.parley.coordination.process.Requirements;
import dev.parley.store.data.LeaseId;
import dev.parley.store.data.MapView;
import dev.parley.store.replica.Replica;
import dev.parley.store.view.LiveMembers;
import dev.parley.store.view.LiveMembers.LiveMember;
import dev.parley.store.view.Workers;
import dev.parley.store.view.Workers.Worker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Carries out the {@link StopSchedule}. The nodes that may call a service divide its replaced workers among themselves by token. */
public final class WorkerReaper implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(WorkerReaper.class);

    private final String node;
    private final ReplicaWorkerLog log;
    private final CallbackKind callbacks;
    private final LongSupplier nanos;
    private final StopSchedule schedule = new StopSchedule();
    private final Queue<Worker> confirmations = new ConcurrentLinkedQueue<>();
    private final Thread thread = Thread.ofVirtual().name("worker-reaper").unstarted(this::run);
    private Duration interval = StopSchedule.roundInterval(0);

    /** @param nanos monotonic */
    public WorkerReaper(String node, Replica replica, CallbackKind callbacks, LongSupplier nanos) {
        this.node = node;
        this.log = new ReplicaWorkerLog(replica);
        this.callbacks = callbacks;
        this.nanos = nanos;
    }

    public void start() {
        thread.start();
    }

    private void run() {
        while (Pauses.pause(interval)) {
            try {
                if (log.replica().status().ready()) {
                    log.read(this::ownShare).ifPresent(this::round);
                }
            } catch (RuntimeException fault) {
                LOG.atError().setCause(fault).log("could not check for replaced workers; retrying");
            }
        }
    }

    private List<StopSchedule.Replaced> ownShare(MapView view) {
        List<Worker> replaced = new ArrayList<>();
        Set<String> starting = new HashSet<>();
        for (Worker worker : Workers.all(view)) {
            if (worker.isUnconfirmed() || worker.isReplaced(view)) {
                replaced.add(worker);
            } else if (worker.lease() == LeaseId.NONE) {
                starting.add(worker.name());
            }
        }
        interval = StopSchedule.roundInterval(replaced.size());
        if (replaced.isEmpty()) {
            return List.of();
        }
        List<LiveMember> members = LiveMembers.all(view);
        Map<String, List<LiveMember>> eligibleByUrl = new HashMap<>();
        return replaced.stream()
                .filter(worker ->
                        isOwn(worker, eligibleByUrl.computeIfAbsent(worker.url(), url -> eligible(url, members))))
                .map(worker ->
                        new StopSchedule.Replaced(worker, !worker.isNodeLive(view), starting.contains(worker.name())))
                .toList();
    }

    /** If no node may call the service any more, any node can still end the lease. */
    private static List<LiveMember> eligible(String url, List<LiveMember> members) {
        Requirements requirements = Requirements.toCall(url);
        List<LiveMember> callers = members.stream()
                .filter(member -> requirements.unmetBy(member).isEmpty())
                .toList();
        return callers.isEmpty() ? members : callers;
    }

    private boolean isOwn(Worker worker, List<LiveMember> eligible) {
        return !eligible.isEmpty()
                && eligible.get(Math.floorMod(worker.token(), eligible.size()))
                        .node()
                        .equals(node);
    }

    private void round(List<StopSchedule.Replaced> replaced) {
        while (!confirmations.isEmpty()) {
            schedule.confirmed(confirmations.remove());
        }
        for (StopSchedule.Step step : schedule.due(replaced, nanos.getAsLong())) {
            Thread.ofVirtual().name("worker-stop").start(() -> {
                if (step.sendsStop() && callbacks.askToStop(step.worker())) {
                    confirmations.add(step.worker());
                }
                step.command().ifPresent(command -> log.write(command).join());
            });
        }
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
