package dev.parley.http.api.rollout;

import dev.parley.coordination.config.fleet.LiveInstances;
import dev.parley.coordination.config.fleet.Sighting;
import dev.parley.coordination.config.fleet.TargetSurvey;
import dev.parley.http.api.instance.FleetDirectory;
import dev.parley.http.api.instance.InstanceReads;
import dev.parley.store.command.Submission;
import dev.parley.store.data.MapView;
import dev.parley.store.replica.Replica;
import dev.parley.store.storage.StateStore.Position;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.ClusterClock;
import dev.parley.store.view.Rollout;
import dev.parley.store.view.Rollouts;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a node's knowledge about running roll-outs current. On the leader, it also takes the census of each roll-out: periodically, so that a
 * target which arrives or loses its canary gets one, and at the end of each stage, which waits for it.
 */
public final class CensusLoop {
    private static final Logger LOG = LoggerFactory.getLogger(CensusLoop.class);
    private static final Duration ROUND_INTERVAL = Duration.ofMillis(250);
    private static final Duration CENSUS_INTERVAL = Duration.ofSeconds(10);

    /** While a stage is waiting to end, it may be waiting for the news that a canary has gone. */
    private static final Duration CENSUS_INTERVAL_WHEN_DUE = Duration.ofSeconds(2);

    private static final Duration SUBMIT_TIMEOUT = Duration.ofSeconds(5);

    private record Attempt(long nanos, long age) {}

    private final Replica replica;
    private final FleetDirectory directory;
    private final InstanceReads instances;
    private final LongSupplier nanos;
    private final Map<Long, Attempt> latestByRollout = new HashMap<>();
    private Position observed = Position.START;
    private List<Long> underWay = List.of();

    /** The roll-outs that were under way when this node started, whose instances may still be reconnecting. */
    private List<Long> inherited = List.of();

    private OptionalLong readyNanos = OptionalLong.empty();

    /** Has a thread of its own, so that a node which hangs does not delay the confirmations of instances. */
    private Optional<Thread> census = Optional.empty();

    public CensusLoop(Replica replica, FleetDirectory directory, InstanceReads instances, LongSupplier nanos) {
        this.replica = replica;
        this.directory = directory;
        this.instances = instances;
        this.nanos = nanos;
    }

    public void run(CountDownLatch end) {
        try {
            while (!end.await(ROUND_INTERVAL.toMillis(), TimeUnit.MILLISECONDS)) {
                withView(this::round);
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void withView(Consumer<StateView> action) {
        try {
            replica.view().ifPresent(view -> {
                try (view) {
                    action.accept(view);
                }
            });
        } catch (RuntimeException failure) {
            // Damaged tables are replaced in the background, and a stage without a census pauses by itself.
            LOG.debug("cannot take the census of the roll-outs", failure);
        }
    }

    private void round(StateView view) {
        if (!view.position().equals(observed)) {
            instances.observe(view);
            directory.observe(view);
            underWay = Rollouts.underWay(view);
            observed = view.position();
        }
        Replica.Status status = replica.status();
        if (readyNanos.isEmpty() && status.ready()) {
            readyNanos = OptionalLong.of(nanos.getAsLong());
            inherited = underWay;
        }
        latestByRollout.keySet().retainAll(underWay);
        if (underWay.isEmpty()
                || !status.leader()
                || census.filter(Thread::isAlive).isPresent()) {
            return;
        }
        long age = ClusterClock.ageMillis(view);
        List<Long> due =
                underWay.stream().filter(id -> needsCensus(view, id, age)).toList();
        if (!due.isEmpty()) {
            due.forEach(id -> latestByRollout.put(id, new Attempt(nanos.getAsLong(), age)));
            census = Optional.of(Thread.ofVirtual()
                    .name("parley-census")
                    .start(() -> withView(newest -> record(newest, due, status.epoch()))));
        }
    }

    private boolean needsCensus(MapView view, long id, long age) {
        long now = nanos.getAsLong();
        boolean isReconnecting = inherited.contains(id)
                && now - readyNanos.orElse(now) < TimeUnit.MILLISECONDS.toNanos(Sighting.GONE_AFTER_MILLIS);
        if (!Rollouts.hasTargets(view, id) || isReconnecting) {
            return false;
        }
        Rollout rollout = Rollouts.find(view, id).orElseThrow();
        Attempt latest = latestByRollout.computeIfAbsent(id, absent -> new Attempt(now, Rollouts.censusAge(view, id)));
        Duration interval = rollout.isDue(age) ? CENSUS_INTERVAL_WHEN_DUE : CENSUS_INTERVAL;
        return (rollout.isDue(age) && latest.age() < rollout.due()) || now - latest.nanos() >= interval.toNanos();
    }

    private void record(StateView view, List<Long> rollouts, long epoch) {
        LiveInstances fleet = directory.fleet(view);
        for (long id : rollouts) {
            Rollouts.find(view, id)
                    .filter(Rollout::isUnderWay)
                    .flatMap(
                            rollout -> TargetSurvey.update(view, view.position().revision(), rollout, fleet, epoch))
                    .ifPresent(command -> replica.submit(Submission.of(command), SUBMIT_TIMEOUT));
        }
    }
}
