package dev.parley.coordination.process.host;

import dev.parley.coordination.process.Assignment.Intensity;
import dev.parley.coordination.process.InstanceExit;
import dev.parley.coordination.process.ProcessHost;
import dev.parley.store.command.RestartPolicy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Decides whether an instance that has exited is restarted, and after which pause. Pure and immutable.
 *
 * <p>The pause doubles with each restart, and starts over once the instance has run for a while. As long as the restart limit can still
 * be reached, the pause stays short enough to reach it, so an instance that exits at once fails after exactly the allowed number of
 * restarts. An instance that crashes too slowly for the limit gets ever longer pauses instead.
 *
 * @param recentNanos the times of the restart decisions within the limit's window, oldest first
 * @param total restarts so far
 * @param streak restarts since the instance last ran for a while
 * @param startNanos when the latest restart was due; meaningless before the first one
 */
public record Restarts(
        RestartPolicy policy, Intensity limit, List<Long> recentNanos, int total, int streak, long startNanos) {
    /** A run of this length, or of the limit's window if that is longer, ends a streak. */
    static final Duration STABLE_AFTER = ProcessHost.STABLE_AFTER;

    static final Duration FIRST_PAUSE = Duration.ofMillis(100);
    static final Duration LONGEST_PAUSE = Duration.ofSeconds(30);

    private static final int DOUBLINGS_MAX = 20;

    public Restarts {
        recentNanos = List.copyOf(recentNanos);
    }

    public static Restarts none(RestartPolicy policy, Intensity limit) {
        return new Restarts(policy, limit, List.of(), 0, 0, 0);
    }

    /** Counts the restarts of earlier placements toward the limit. @param ago how long ago each one happened, oldest first */
    Restarts inheriting(List<Duration> ago, long nowNanos) {
        List<Long> times = ago.stream().map(each -> nowNanos - each.toNanos()).toList();
        return new Restarts(policy, limit, times, total, streak, startNanos);
    }

    /** What is to be done. */
    public sealed interface Next {
        /** @param then to be asked the next time */
        record Again(Duration pause, Restarts then) implements Next {}

        record Finished() implements Next {}

        record Failed(String reason) implements Next {}
    }

    /** @param nowNanos monotonic, at the end of the instance */
    public Next ended(InstanceExit exit, long nowNanos) {
        return switch (exit) {
            case InstanceExit.Finished finished ->
                policy == RestartPolicy.PERMANENT ? again("exited on its own", nowNanos) : new Next.Finished();
            case InstanceExit.Failed(String reason) ->
                policy == RestartPolicy.TEMPORARY ? new Next.Failed(reason) : again(reason, nowNanos);
        };
    }

    private Next again(String reason, long nowNanos) {
        List<Long> within = new ArrayList<>(recentNanos.stream()
                .filter(then -> nowNanos - then < limit.within().toNanos())
                .toList());
        if (within.size() >= limit.restarts()) {
            return new Next.Failed(
                    limit.restarts() == 0
                            ? reason
                            : reason + "; reached the restart limit of " + limit.restarts() + " within "
                                    + limit.within().toMillis() + " ms");
        }
        boolean wasStable = nowNanos - startNanos
                >= Math.max(STABLE_AFTER.toNanos(), limit.within().toNanos());
        int before = wasStable ? 0 : streak;
        Duration pause = pause(before, before <= within.size());
        within.add(nowNanos);
        return new Next.Again(
                pause, new Restarts(policy, limit, within, total + 1, before + 1, nowNanos + pause.toNanos()));
    }

    private Duration pause(int before, boolean limitInReach) {
        long doubled = FIRST_PAUSE.toNanos() << Math.min(before, DOUBLINGS_MAX);
        long reaching = limitInReach ? limit.within().toNanos() / (2L * limit.restarts()) : Long.MAX_VALUE;
        return Duration.ofNanos(Math.min(Math.min(doubled, reaching), LONGEST_PAUSE.toNanos()));
    }
}
