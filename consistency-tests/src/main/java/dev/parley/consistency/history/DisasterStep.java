package dev.parley.consistency.history;

import java.time.Duration;
import java.util.Locale;

/** The steps of a fault that loses acknowledged writes. The fault records them in the history, and the checker derives the allowed losses. */
public enum DisasterStep {
    /** Every operation that has completed is on a disk that will survive. */
    DURABLE,
    /** No node is running, so the old history ends. The value lists the nodes that will return with that history. */
    FORK,
    /** The value is the last revision that {@code parley recover} has kept. */
    RECOVERED,
    /** The value is the last revision that the survivor has seen committed. Without this step, that is the last revision that was kept. */
    CONFIRMED,
    /** The nodes with the old history are running again, and can reach the other nodes. */
    CONTACT,
    /** The value lists the keys that could be extracted from the nodes with the old history after the contact. */
    EXTRACTED;

    /** How long nodes may disagree after {@link #CONTACT}. */
    public static final Duration GRACE_PERIOD = Duration.ofSeconds(10);

    /** Returns the name of the step's event in a history. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
