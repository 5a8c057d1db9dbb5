package dev.parley.store.state;

import dev.parley.store.command.LogEntry;

/**
 * Decides which large outcomes of an entry stay in memory until the entry ends. Every node computes every outcome, but only a node whose
 * client still waits has a use for a large one. The decision is local to a node, and never affects the state.
 */
@FunctionalInterface
public interface Recipients {
    /** Outcomes up to this size are always kept. Even the most commands that fit into a batch then hold only a few megabytes. */
    int SMALL_BYTES = 4 << 10;

    /** For a replay, in which no client waits. */
    Recipients NOBODY = (batch, position, bytes) -> false;

    /** For callers that apply a few commands, and want all of their outcomes. */
    Recipients EVERYBODY = (batch, position, bytes) -> true;

    /**
     * Returns whether somebody waits for the outcome, and has taken memory for it.
     *
     * @param position of the submission in its batch, from 0
     * @param bytes see {@link dev.parley.store.command.OutcomeSize}
     */
    boolean claim(LogEntry.Batch batch, int position, long bytes);
}
