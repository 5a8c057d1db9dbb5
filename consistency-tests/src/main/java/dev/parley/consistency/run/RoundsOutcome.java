package dev.parley.consistency.run;

import java.util.List;

/**
 * The outcome of a soak that performs its own rounds.
 *
 * @param rounds how many rounds were completed
 * @param readyAfterMillis how long each start of a node took
 */
public record RoundsOutcome(RunOutcome outcome, int rounds, List<Long> readyAfterMillis) {}
