package dev.parley.coordination.gossip;

import java.util.List;
import java.util.Set;

/**
 * Decides in which rounds a node repeats a message about its state: in every round while that state is changing, and rarely once it has
 * settled. One thread uses it.
 */
public final class RepeatSchedule {
    private static final int ROUNDS_UNTIL_SETTLED = 6;

    private final int roundsPerRepeat;
    private List<Object> last = List.of();
    private long unchangedRounds;

    /** @param roundsPerRepeat how many rounds lie between two messages about a settled state */
    public RepeatSchedule(int roundsPerRepeat) {
        this.roundsPerRepeat = roundsPerRepeat;
    }

    /**
     * Call it once in each round.
     *
     * @param state is compared with the previous round's by {@code equals}
     * @param reachable the peers that receive the message, because one that has just arrived knows nothing yet
     */
    public boolean isDue(Object state, Set<String> reachable) {
        List<Object> now = List.of(state, reachable);
        unchangedRounds = now.equals(last) ? unchangedRounds + 1 : 0;
        last = now;
        return unchangedRounds < ROUNDS_UNTIL_SETTLED || unchangedRounds % roundsPerRepeat == 0;
    }
}
