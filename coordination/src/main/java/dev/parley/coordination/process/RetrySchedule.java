package dev.parley.coordination.process;

import dev.parley.store.command.PlacementCommand;
import dev.parley.store.view.Processes.Placement;
import dev.parley.store.view.Processes.Stage;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides when the leader retries failed instances, and when a retried one has recovered. It does no I/O, and is for one thread.
 *
 * <p>An instance waits for one second after its first failure, and twice as long after each further one, up to 30 seconds. The time runs on
 * the leader's monotonic clock from when it first sees the failure, so wall clocks do not matter.
 *
 * <p>Retries go out in rounds, once a second. While retries fail, a round has only {@value #ROUND_MIN}, so the cost to the cluster does not
 * depend on how many processes are broken. While they succeed, each round doubles, as in TCP's slow start. Half of a round goes to the
 * processes whose trouble began most recently, so that a crowd of broken ones cannot delay them. The other half goes to those that have
 * waited longest, so that none starves.
 */
final class RetrySchedule {
    static final int ROUND_MIN = 2;
    private static final int ROUND_MAX = 128;
    private static final Duration ROUND_EVERY = Duration.ofSeconds(1);
    private static final long DELAY_SECONDS_MAX = 30;

    /** Each round makes the leader plan for all failing processes, so this many rounds are merged when a crowd of them keeps failing. */
    static final int MERGED_ROUNDS = 4;

    /** An instance that has failed recently, and the command that retries it or, if it is running, confirms its recovery. */
    record Candidate(Placement placement, Optional<PlacementCommand> command) {}

    private record Waiting(Candidate candidate, long dueNanos, long troubleRevision) {}

    private Map<Long, Waiting> byRevision = Map.of();
    private long nextRoundNanos;
    private boolean retryFailed;

    boolean isRoundDue(long nowNanos) {
        return !byRevision.isEmpty() && nowNanos - nextRoundNanos >= 0;
    }

    /** Takes note of the current candidates, and returns the commands whose time has come. */
    List<PlacementCommand> due(List<Candidate> candidates, long nowNanos) {
        if (byRevision.isEmpty()) {
            nextRoundNanos = nowNanos;
        }
        observe(candidates, nowNanos);
        if (!isRoundDue(nowNanos)) {
            return List.of();
        }
        long rounds = retryFailed && byRevision.size() > ROUND_MIN * DELAY_SECONDS_MAX ? MERGED_ROUNDS : 1;
        nextRoundNanos = nowNanos + rounds * ROUND_EVERY.toNanos();
        long size = retryFailed
                ? rounds * ROUND_MIN
                : Math.min(ROUND_MAX, ROUND_MIN + inStage(Stage.RUNNING).count());
        retryFailed = false;

        Predicate<Waiting> isDue = waiting -> nowNanos - waiting.dueNanos() >= 0;
        Stream<Waiting> newest = inStage(Stage.FAILED)
                .filter(isDue)
                .sorted(Comparator.comparingLong(Waiting::troubleRevision).reversed())
                .limit(size / 2);
        Stream<Waiting> overdue = inStage(Stage.FAILED)
                .filter(isDue)
                .sorted(Comparator.comparingLong(waiting -> waiting.dueNanos() - nowNanos));
        Stream<Waiting> retried = Stream.concat(newest, overdue).distinct().limit(size);
        Stream<Waiting> recovered = inStage(Stage.RUNNING).filter(isDue).limit(ROUND_MAX);
        return Stream.concat(retried, recovered)
                .map(waiting -> waiting.candidate().command().orElseThrow())
                .toList();
    }

    private Stream<Waiting> inStage(Stage stage) {
        return byRevision.values().stream()
                .filter(waiting -> waiting.candidate().placement().stage() == stage
                        && waiting.candidate().command().isPresent());
    }

    private void observe(List<Candidate> candidates, long nowNanos) {
        Map<String, Long> troubles = new HashMap<>();
        byRevision
                .values()
                .forEach(waiting -> troubles.put(waiting.candidate().placement().name(), waiting.troubleRevision()));
        Map<Long, Waiting> current = new HashMap<>();
        for (Candidate candidate : candidates) {
            Placement placement = candidate.placement();
            Waiting known = byRevision.get(placement.revision());
            retryFailed |= known == null && placement.awaitsRetry() && placement.failures() > 1;
            long due = known == null ? nowNanos + delay(placement).toNanos() : known.dueNanos();
            current.put(
                    placement.revision(),
                    new Waiting(candidate, due, troubles.getOrDefault(placement.name(), placement.revision())));
        }
        byRevision = current;
    }

    private static Duration delay(Placement placement) {
        return placement.awaitsRetry()
                ? Duration.ofSeconds(
                        Math.min(DELAY_SECONDS_MAX, 1L << Math.min(placement.failures() - 1, Integer.SIZE)))
                : ProcessHost.STABLE_AFTER;
    }
}
