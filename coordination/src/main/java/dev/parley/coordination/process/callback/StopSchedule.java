package dev.parley.coordination.process.callback;

import dev.parley.store.command.WorkerCommand;
import dev.parley.store.data.LeaseId;
import dev.parley.store.view.Workers.Worker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;

/**
 * Decides what to do next about each replaced worker. It does no I/O, and is for one thread.
 *
 * <p>If the cluster cannot end a worker's lease, only a stop request can end the worker. Behind a load balancer, a confirmation may come
 * from another worker, so it takes many of them to make it likely that one request has reached the right one.
 *
 * <p>The first requests follow each other every second or two, and later ones about every 30 seconds. With thousands of replaced workers,
 * the requests become rarer, and workers with a known lease come first.
 */
final class StopSchedule {
    static final int CONFIRMATIONS = 20;
    static final int STEPS_MAX = 16;
    static final Duration GIVE_UP_AFTER = Duration.ofHours(1);

    /** Leaves a successor time to be placed, and then to start. It may turn out to use the same lease. */
    private static final Duration PLACEMENT_GRACE = Duration.ofSeconds(2);

    private static final Duration START_GRACE = Duration.ofSeconds(10);
    private static final int QUICK_ATTEMPTS = 10;
    private static final Duration QUICK_DELAY = Duration.ofSeconds(1);
    private static final Duration SLOW_DELAY = Duration.ofSeconds(30);
    private static final int RECORDS_PER_SECOND = 1_000;
    private static final int ROUND_SECONDS_MAX = 10;

    /** @param orphaned whether its node has left, perhaps without asking it to stop */
    record Replaced(Worker worker, boolean orphaned, boolean successorStarting) {}

    /** @param command to write after the stop request, if there is one */
    record Step(Worker worker, boolean sendsStop, Optional<WorkerCommand> command) {}

    private static final class Progress {
        final long sinceNanos;
        long dueNanos;
        int attempts;
        int confirmations;

        Progress(long nowNanos) {
            sinceNanos = nowNanos;
            dueNanos = nowNanos;
        }
    }

    private record Due(Replaced replaced, Progress progress) {}

    private Map<Long, Progress> byToken = Map.of();

    /** Each round reads every record, so rounds become rarer when failing starts have left thousands of replaced workers. */
    static Duration roundInterval(int replacedWorkers) {
        return Duration.ofSeconds(Math.clamp(replacedWorkers / RECORDS_PER_SECOND, 1, ROUND_SECONDS_MAX));
    }

    List<Step> due(List<Replaced> workers, long nowNanos) {
        Map<Long, Progress> current = new HashMap<>();
        List<Due> due = new ArrayList<>();
        for (Replaced replaced : workers) {
            Progress progress = byToken.getOrDefault(replaced.worker().token(), new Progress(nowNanos));
            current.put(replaced.worker().token(), progress);
            if (nowNanos - progress.dueNanos >= 0
                    && nowNanos - progress.sinceNanos >= grace(replaced).toNanos()) {
                due.add(new Due(replaced, progress));
            }
        }
        byToken = current;
        // A worker that named a lease is known to have run, whereas most other records are left by starts that failed.
        due.sort(Comparator.comparing((Due each) -> each.replaced().worker().lease() == LeaseId.NONE)
                .thenComparingLong(each -> each.progress().dueNanos - nowNanos));
        List<Step> steps = new ArrayList<>();
        for (Due each : due.subList(0, Math.min(due.size(), STEPS_MAX))) {
            steps.add(advance(each.replaced(), each.progress(), nowNanos));
        }
        return steps;
    }

    void confirmed(Worker worker) {
        Progress progress = byToken.get(worker.token());
        if (progress != null) {
            progress.confirmations++;
        }
    }

    private static Duration grace(Replaced replaced) {
        if (replaced.worker().isUnconfirmed()) {
            return Duration.ZERO;
        }
        return replaced.successorStarting() ? START_GRACE : PLACEMENT_GRACE;
    }

    private static Step advance(Replaced replaced, Progress progress, long nowNanos) {
        Worker worker = replaced.worker();
        progress.attempts++;
        // Without jitter, a round-robin balancer could send the requests for two workers to the wrong one each time.
        long delay = (progress.attempts < QUICK_ATTEMPTS ? QUICK_DELAY : SLOW_DELAY).toNanos();
        progress.dueNanos = nowNanos + delay / 2 + new SplittableRandom(nowNanos ^ worker.token()).nextLong(delay);

        Optional<WorkerCommand> retire = Optional.of(new WorkerCommand.RetireWorker(worker.name(), worker.token()));
        if (!worker.isUnconfirmed()) {
            return new Step(worker, replaced.orphaned(), retire);
        }
        if (progress.confirmations >= CONFIRMATIONS || nowNanos - progress.sinceNanos >= GIVE_UP_AFTER.toNanos()) {
            return new Step(worker, false, Optional.of(new WorkerCommand.ForgetWorker(worker.name(), worker.token())));
        }
        // A known lease may have ended by now, or may no longer hold anything.
        return new Step(worker, true, worker.lease() == LeaseId.NONE ? Optional.empty() : retire);
    }
}
