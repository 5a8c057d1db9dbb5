package dev.parley.store.canary;

import dev.parley.store.rollout.Pick;
import java.util.List;
import java.util.SortedMap;

/** What becomes of a stage whose time is over. */
public sealed interface StageDecision {
    StageDecision WAIT = new Wait();
    StageDecision PASS = new Pass();

    /** Evidence is still expected. */
    record Wait() implements StageDecision {}

    record Pass() implements StageDecision {}

    /** @param picks the canaries that get the value now, by client name */
    record Extend(long millis, SortedMap<String, Pick> picks) implements StageDecision {}

    /** @param excused the causes that a person accepts for this stage by continuing */
    record Pause(PauseCause cause, String reason, List<PauseCause> excused) implements StageDecision {}

    record Stop(String reason) implements StageDecision {}
}
