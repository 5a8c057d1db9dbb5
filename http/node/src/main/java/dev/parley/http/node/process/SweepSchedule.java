package dev.parley.http.node.process;

import java.util.Optional;
import java.util.UUID;

/**
 * Decides in which rounds the {@link OutputSweeper} sweeps. A sweep reads every process, so it normally follows only a change of the
 * processes. Not thread-safe.
 */
final class SweepSchedule {
    /** An occasional sweep without a change repeats a deletion that failed, and finds output that was written after the removal. */
    static final int ROUNDS_BETWEEN_SWEEPS_MAX = 30;

    /** Two states with the same version have the same processes. */
    record Version(UUID store, long revision) {}

    private Optional<Version> last = Optional.empty();
    private long unchangedRounds;

    /** Called once in each round, with no version while the node does not know all processes. */
    boolean isDue(Optional<Version> current) {
        unchangedRounds = current.equals(last) ? unchangedRounds + 1 : 0;
        last = current;
        return current.isPresent() && unchangedRounds % ROUNDS_BETWEEN_SWEEPS_MAX == 0;
    }
}
