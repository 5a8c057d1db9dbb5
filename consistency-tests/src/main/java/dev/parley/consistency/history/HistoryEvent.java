package dev.parley.consistency.history;

import dev.parley.consistency.json.Json;

/**
 * One line of a history: the invocation or the completion of an operation, or a fault.
 *
 * @param position place among the events, from 0; positions are in the order of real time
 * @param line line of the source, from 1
 * @param process name of the client, or {@link #NEMESIS}
 * @param f name of the operation
 * @param key the object of the operation; empty when the history has only one
 * @param value the argument or the result
 * @param timeNanos nanoseconds since the run began, or -1 when it is unknown
 * @param fields everything on the line
 */
public record HistoryEvent(
        int position,
        int line,
        String process,
        Type type,
        String f,
        String key,
        Json value,
        long timeNanos,
        Json.Obj fields) {

    /** The process of fault events. */
    public static final String NEMESIS = "nemesis";

    /** The kinds of events, named as in Jepsen. */
    public enum Type {
        INVOKE,
        /** The operation happened. */
        OK,
        /** The operation did not happen and never will. */
        FAIL,
        /** The operation may take effect at any time after its invocation, or never. */
        INFO
    }

    public boolean isFault() {
        return process.equals(NEMESIS);
    }
}
