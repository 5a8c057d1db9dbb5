package dev.parley.store.view;

import dev.parley.store.data.Bounds;
import dev.parley.store.data.MapView;
import dev.parley.store.data.SystemKeys;
import dev.parley.store.view.Processes.Placement;
import dev.parley.store.view.Processes.Process;
import java.util.List;
import java.util.Optional;

/**
 * How a process stands toward the locks, semaphores and elections of its name. It claims the name for as long as it is meant to run or
 * may still be running, so it keeps the name while it moves, between retries, and between the runs of a cron job.
 *
 * @param turn the requests with an earlier {@linkplain dev.parley.store.data.Asks turn} are served before a waiting process
 */
public record ProcessClaim(State state, long turn) {
    public static final ProcessClaim NONE = new ProcessClaim(State.NONE, 0);

    public enum State {
        /** There is no process, or it has stopped, finished or failed for good. */
        NONE,
        /** The process is meant to run, but no instance is placed. */
        WAITING,
        /** An instance may be running, even if the process was stopped or removed. */
        PLACED
    }

    public static ProcessClaim of(MapView view, String name) {
        if (!Bounds.isName(name)) {
            return NONE;
        }
        Optional<Process> process = Processes.find(view, name);
        long turn = SystemKeys.number(view, SystemKeys.processTurn(name), -1);
        // A removed process has a turn until its instances are gone, so most requests for a lock need no scan of
        // placements.
        if (process.isEmpty() && turn < 0) {
            return NONE;
        }
        List<Placement> placements = Processes.placements(view, name);
        if (placements.stream().anyMatch(placement -> !placement.stage().isOver())) {
            return new ProcessClaim(State.PLACED, 0);
        }
        return process.filter(found -> needsInstance(found, placements)).isPresent()
                ? new ProcessClaim(State.WAITING, Math.max(turn, 0))
                : NONE;
    }

    private static boolean needsInstance(Process process, List<Placement> ended) {
        return process.run()
                && (ended.size() < Math.max(1, process.specification().instances())
                        || ended.stream().anyMatch(Placement::awaitsRetry));
    }

    boolean precedes(long otherTurn) {
        return state != State.NONE && turn < otherTurn;
    }
}
