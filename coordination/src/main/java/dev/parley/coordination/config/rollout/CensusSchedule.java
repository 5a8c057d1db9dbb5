package dev.parley.coordination.config.rollout;

import dev.parley.coordination.config.fleet.Sighting;
import dev.parley.store.data.MapView;
import dev.parley.store.view.ClusterClock;
import dev.parley.store.view.Rollout;
import dev.parley.store.view.Rollouts;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Decides when a roll-out needs a census: periodically, so that a target which arrives or loses its canary gets one, and at the end of each
 * stage, which waits for it. Not thread-safe.
 */
public final class CensusSchedule {
    private static final Duration CENSUS_INTERVAL = Duration.ofSeconds(10);

    /** While a stage is waiting to end, it may be waiting for the news that a canary has gone. */
    private static final Duration CENSUS_INTERVAL_WHEN_DUE = Duration.ofSeconds(2);

    private record Attempt(long nanos, long age) {}

    private final LongSupplier nanos;
    private final Map<Long, Attempt> latestByRollout = new HashMap<>();

    /** The roll-outs that were under way when this node started, whose instances may still be reconnecting. */
    private List<Long> inherited = List.of();

    private OptionalLong readyNanos = OptionalLong.empty();

    public CensusSchedule(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** Every node calls this regularly, whether or not it leads. */
    public void observe(List<Long> underWay, boolean isReady) {
        if (readyNanos.isEmpty() && isReady) {
            readyNanos = OptionalLong.of(nanos.getAsLong());
            inherited = underWay;
        }
        latestByRollout.keySet().retainAll(underWay);
    }

    /** Returns the roll-outs whose census is due, and counts it as attempted. */
    public List<Long> takeDue(MapView view, List<Long> underWay) {
        long age = ClusterClock.ageMillis(view);
        List<Long> due =
                underWay.stream().filter(id -> needsCensus(view, id, age)).toList();
        due.forEach(id -> latestByRollout.put(id, new Attempt(nanos.getAsLong(), age)));
        return due;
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
}
