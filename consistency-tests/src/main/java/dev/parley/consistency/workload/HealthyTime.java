package dev.parley.consistency.workload;

import dev.parley.consistency.checker.Rule;
import dev.parley.consistency.json.Json;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * Measures how long a healthy cluster takes for something that it must do by itself, such as an expiry or a failover.
 *
 * <p>Elapsed time cannot tell a cluster that has forgotten a lease from one that has no leader or no processor time. Time therefore counts
 * only while the cluster answers promptly and proves its health. The count starts again with each new leader, which gives leases a grace
 * period.
 */
final class HealthyTime {
    private static final Duration INTERVAL = Duration.ofMillis(200);
    private static final Duration PROMPT = Duration.ofSeconds(1);
    private static final Duration GIVE_UP_AFTER = Rule.DEADLINE.multipliedBy(4);

    private Duration counted = Duration.ZERO;
    private String term = "";

    /** One look at the cluster. */
    sealed interface Observation {
        Observation HAPPENED = new Happened();
        Observation UNHEALTHY = new Unhealthy();

        record Happened() implements Observation {}

        /** The cluster was healthy in the term of this leader, and the awaited event had not happened. */
        record Pending(String term) implements Observation {}

        /** The cluster was not healthy, or did not respond. */
        record Unhealthy() implements Observation {}

        /** The reason for the wait is gone. */
        record Moot() implements Observation {}

        /** Interprets a response that says whether the event has happened, and asks for the health only if it has not. */
        static Observation of(Optional<Boolean> hasHappened, Supplier<Observation> health) {
            return hasHappened
                    .map(happened -> happened ? HAPPENED : health.get())
                    .orElse(UNHEALTHY);
        }
    }

    /** A cluster is healthy if it has a leader and acknowledges a write to this key. */
    static Observation ofCluster(Store store, String key) {
        return store.leader()
                .filter(leader -> store.put(key, Json.of(1)).isDone())
                .<Observation>map(Observation.Pending::new)
                .orElse(Observation.UNHEALTHY);
    }

    /** For something that a node does on its own, a response is proof enough. */
    static Observation ofNode() {
        return new Observation.Pending("");
    }

    /** Returns the fields {@code happened} and {@code healthy_ms} for the history, at the latest after the {@link Rule#DEADLINE}. */
    static Map<String, Json> await(Supplier<Observation> look) {
        var time = new HealthyTime();
        long giveUp = System.nanoTime() + GIVE_UP_AFTER.toNanos();
        while (true) {
            long begun = System.nanoTime();
            Observation seen = look.get();
            if (seen instanceof Observation.Moot || begun - giveUp > 0) {
                return result(false, Duration.ZERO);
            }
            boolean isOverdue = seen instanceof Observation.Pending(String current)
                    && current.equals(time.term)
                    && time.counted.compareTo(Rule.DEADLINE) >= 0;
            if (seen instanceof Observation.Happened || isOverdue) {
                return result(!isOverdue, time.counted);
            }
            LockSupport.parkNanos(INTERVAL.toNanos());
            time.add(seen, Duration.ofNanos(System.nanoTime() - begun));
        }
    }

    /** Counts the time from one observation to the next, and returns the total. */
    Duration add(Observation seen, Duration elapsed) {
        if (seen instanceof Observation.Pending(String current)) {
            if (!current.equals(term)) {
                term = current;
                counted = Duration.ZERO;
            } else if (elapsed.compareTo(PROMPT) <= 0) {
                counted = counted.plus(elapsed);
            }
        }
        return counted;
    }

    private static Map<String, Json> result(boolean happened, Duration healthy) {
        Map<String, Json> fields = new LinkedHashMap<>();
        fields.put("happened", Json.of(happened));
        fields.put("healthy_ms", Json.of(healthy.toMillis()));
        return fields;
    }
}
