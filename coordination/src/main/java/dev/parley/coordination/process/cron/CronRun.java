package dev.parley.coordination.process.cron;

import dev.parley.store.data.Limits;
import dev.parley.store.data.MapView;
import dev.parley.store.view.Processes;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A remembered run of a cron process, as clients see it.
 *
 * @param at when it was due
 * @param state {@code started}, {@code done}, {@code failed}, {@code skipped} or {@code missed}; a run that was cut off stays started until the
 *     next instance ends it
 * @param attempt from 1, or 0 if the run was missed
 * @param missed runs just before this one that were left out, because they would have started too late
 * @param node where it was started last
 * @param result what came of it, for people; empty while it is started
 * @param manual whether a user asked for it
 */
public record CronRun(Instant at, String state, int attempt, int missed, String node, String result, boolean manual) {
    /** All that are remembered of a process, newest first; none for a process of another kind. */
    public static List<CronRun> of(MapView view, String process) {
        return Processes.records(view, process, Tick.PREFIX, Limits.RECORDS_PER_PROCESS_MAX).reversed().stream()
                .map(item -> Tick.decode(item.version().value().toArray()))
                .flatMap(Optional::stream)
                .map(CronRun::of)
                .toList();
    }

    private static CronRun of(Tick tick) {
        String state =
                switch (tick.state()) {
                    case CLAIMED -> "started";
                    case DONE, FAILED, SKIPPED ->
                        tick.isMissed() ? "missed" : tick.state().text();
                };
        return new CronRun(
                tick.at(), state, tick.attempt(), tick.missed(), tick.node(), tick.result(), tick.isManual());
    }
}
