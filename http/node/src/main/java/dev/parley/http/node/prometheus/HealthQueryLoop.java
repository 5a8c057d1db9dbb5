package dev.parley.http.node.prometheus;

import dev.parley.coordination.config.HealthQueries;
import dev.parley.http.node.runtime.StopSignal;
import dev.parley.store.canary.QueryCoverage;
import dev.parley.store.command.LeaderCommand;
import dev.parley.store.command.Submission;
import dev.parley.store.data.MapView;
import dev.parley.store.replica.Replica;
import dev.parley.store.rollout.QueryResult;
import dev.parley.store.rollout.QueryVerdict;
import dev.parley.store.view.ClusterClock;
import dev.parley.store.view.Rollout;
import dev.parley.store.view.Rollouts;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * While this node is the leader, evaluates the health query of each roll-out periodically and at the end of each stage. Every result goes
 * to the log, because the state machine counts only the time between passing results.
 */
public final class HealthQueryLoop {
    private static final Duration ROUND_INTERVAL = Duration.ofMillis(500);
    private static final Duration QUERY_INTERVAL = Duration.ofMillis(QueryCoverage.INTERVAL_MILLIS);
    private static final Duration SUBMIT_TIMEOUT = Duration.ofSeconds(5);

    /** Each evaluation has a thread of its own, so that a slow query does not delay the other roll-outs. */
    private record Evaluation(Thread thread, long begunNanos, long age) {}

    private final Replica replica;
    private final HealthQueries queries;
    private final LongSupplier nanos;
    private final Map<Long, Evaluation> latestByRollout = new HashMap<>();

    public HealthQueryLoop(Replica replica, HealthQueries queries, LongSupplier nanos) {
        this.replica = replica;
        this.queries = queries;
        this.nanos = nanos;
    }

    public void run(StopSignal stop) {
        while (stop.of(ROUND_INTERVAL)) {
            Replica.Status status = replica.status();
            if (status.leader()) {
                replica.view().ifPresent(view -> {
                    try (view) {
                        List<Long> underWay = Rollouts.underWay(view);
                        latestByRollout.keySet().retainAll(underWay);
                        underWay.forEach(id ->
                                evaluateIfDue(view, Rollouts.find(view, id).orElseThrow(), status.epoch()));
                    }
                });
            }
        }
    }

    private void evaluateIfDue(MapView view, Rollout rollout, long epoch) {
        Optional<String> query = rollout.plan().healthQuery();
        long age = ClusterClock.ageMillis(view);
        QueryVerdict verdict = Rollouts.verdict(view, rollout.id());
        boolean isAwaited = rollout.isDue(age) && verdict.age() < rollout.due();
        if (query.isEmpty() || !mayEvaluate(rollout, age, isAwaited)) {
            return;
        }
        Thread thread = Thread.ofVirtual().name("health-query").start(() -> {
            QueryResult result = queries.evaluate(query.get());
            replica.submit(
                    Submission.of(new LeaderCommand.RecordQueryResult(epoch, rollout.id(), result, age)),
                    SUBMIT_TIMEOUT);
        });
        latestByRollout.put(rollout.id(), new Evaluation(thread, nanos.getAsLong(), age));
    }

    private boolean mayEvaluate(Rollout rollout, long age, boolean isAwaited) {
        Evaluation latest = latestByRollout.get(rollout.id());
        if (latest == null) {
            return true;
        }
        boolean isIntervalOver = nanos.getAsLong() - latest.begunNanos() >= QUERY_INTERVAL.toNanos();
        return !latest.thread().isAlive() && (isIntervalOver || (isAwaited && age > latest.age()));
    }
}
