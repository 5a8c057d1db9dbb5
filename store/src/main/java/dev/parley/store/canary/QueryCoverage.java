package dev.parley.store.canary;

import dev.parley.store.data.MapView;
import dev.parley.store.data.StateMap;
import dev.parley.store.rollout.QueryResult;
import dev.parley.store.view.RolloutPart;
import java.util.Optional;

/**
 * Measures for how much longer a health query must pass before a stage may end. Time counts only between two passing results, so errors
 * and evaluations that never took place both extend the stage. All times are ages of the cluster's clock, in milliseconds.
 *
 * @param countedUntil the time of the last passing result, or else the start of the measurement
 * @param misses the results since then, where a failing one counts twice because it is never tolerated
 * @param firstMissAge the time of the first of those results
 */
public record QueryCoverage(long missingMillis, long countedUntil, int misses, long firstMissAge) {
    /** How often the leader evaluates a query, and so for how long one passing result vouches. */
    public static final long INTERVAL_MILLIS = 10_000;

    /** The time between two passing results if one evaluation between them is lost, plus the timeout of a query. */
    private static final long GAP_MILLIS_TOLERATED = 2 * INTERVAL_MILLIS + 5_000;

    public static QueryCoverage begin(long millis, long age) {
        return new QueryCoverage(millis, age, 0, 0);
    }

    /** Requires the query to pass for this long from {@code age} on, because a new canary has to be watched too. */
    public QueryCoverage atLeast(long millis, long age) {
        long uncounted = Math.clamp(age - countedUntil, 0, GAP_MILLIS_TOLERATED);
        return new QueryCoverage(Math.max(missingMillis, millis + uncounted), countedUntil, misses, firstMissAge);
    }

    public QueryCoverage after(QueryResult result, long age) {
        if (age < countedUntil) {
            return this;
        }
        if (result.kind() != QueryResult.Kind.PASSING) {
            int weight = result.kind() == QueryResult.Kind.FAILING ? 2 : 1;
            return new QueryCoverage(
                    missingMillis, countedUntil, Math.min(2, misses + weight), misses == 0 ? age : firstMissAge);
        }
        long gap = age - countedUntil;
        long vouched = Math.min(INTERVAL_MILLIS, misses == 0 ? gap : firstMissAge - countedUntil);
        long passed = misses <= 1 && gap <= GAP_MILLIS_TOLERATED ? gap : vouched;
        return begin(Math.max(0, missingMillis - passed), age);
    }

    /** Empty if the roll-out has no health query, or no targets. */
    public static Optional<QueryCoverage> of(MapView view, long rollout) {
        return RolloutPart.HEALTH
                .read(view, rollout)
                .map(in -> new QueryCoverage(in.i64(), in.i64(), in.u8(), in.i64()));
    }

    public void store(StateMap map, long rollout) {
        RolloutPart.HEALTH.write(
                map,
                rollout,
                out -> out.i64(missingMillis).i64(countedUntil).u8(misses).i64(firstMissAge));
    }
}
