package dev.parley.consistency.fault;

import dev.parley.consistency.history.DisasterStep;
import dev.parley.consistency.history.History;
import dev.parley.consistency.json.Json;

/** Gives a fault access to the history while clients are working. */
public interface FaultJournal {

    /** Returns the events that have been recorded so far. */
    History history();

    void record(DisasterStep step, Json value);
}
