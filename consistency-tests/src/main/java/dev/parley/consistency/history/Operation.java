package dev.parley.consistency.history;

import dev.parley.consistency.json.Json;
import java.util.List;
import java.util.OptionalLong;

/**
 * An operation of one client: an invocation with its completion, as far as the history has both.
 *
 * @param id place among the operations, from 0, in the order of their first event
 * @param key the object of the operation; empty when the history has only one
 * @param input the argument of the invocation
 * @param output the result; it means something only when the outcome is {@link Outcome#OK}
 * @param invoked position of the invocation; without one, the earliest that it can have had, or {@link #UNKNOWN_START}
 * @param completed position of the completion, or {@link #NEVER} when the operation may still take effect
 * @param invokedLine line of the invocation, or 0
 * @param completedLine line of the completion, or 0
 * @param invokedNanos time of the invocation since the run began, or -1
 * @param completedNanos time of the completion since the run began, or -1
 * @param result all fields of the completion
 */
public record Operation(
        int id,
        String process,
        String f,
        String key,
        Json input,
        Outcome outcome,
        Json output,
        int invoked,
        int completed,
        int invokedLine,
        int completedLine,
        long invokedNanos,
        long completedNanos,
        Json.Obj result) {

    /**
     * The history has no invocation and no earlier event of the process, so the operation may have begun at any time.
     */
    public static final int UNKNOWN_START = -1;

    /** The operation stays open until the end of time. */
    public static final int NEVER = Integer.MAX_VALUE;

    /** Whether an operation took effect. */
    public enum Outcome {
        OK,
        FAILED,
        UNKNOWN
    }

    /** Whether the operation took effect. */
    public boolean ok() {
        return outcome == Outcome.OK;
    }

    /** Whether the operation had no effect and never will. */
    public boolean failed() {
        return outcome == Outcome.FAILED;
    }

    /** Whether the operation may take effect at any time after its invocation, or never. */
    public boolean unknown() {
        return outcome == Outcome.UNKNOWN;
    }

    /**
     * The value that the operation should write: its input, or its output when the history repeats the value only
     * there.
     */
    public Json argument() {
        return input.isNull() && ok() ? output : input;
    }

    /** Returns how long the client waited for the outcome. There is no such time if the suite found out the outcome at the end of the run. */
    public OptionalLong latencyNanos() {
        return invokedNanos < 0 || completedNanos < 0 || result.get("resolved").isTrue()
                ? OptionalLong.empty()
                : OptionalLong.of(completedNanos - invokedNanos);
    }

    /** The line that stands for the operation in messages: that of its completion, or else of its invocation. */
    public int line() {
        return completedLine > 0 ? completedLine : invokedLine;
    }

    /** The items of a result that is a list, such as the elements that a read found in a set. */
    public List<Json> outputItems() {
        if (output instanceof Json.Array(List<Json> items)) {
            return items;
        }
        throw malformed("the value of a " + f + " must be a list, not " + output.text());
    }

    /**
     * Returns a number in the argument or result of this operation, or {@code otherwise} if it is missing. A default in place of another
     * type would turn a mistake in the format into a verdict.
     *
     * @throws MalformedHistoryException if the field is not a whole number
     */
    public long number(Json object, String field, long otherwise) {
        Json value = object.get(field);
        if (!value.isNull() && !(value instanceof Json.Int)) {
            throw malformed("the field " + field + " must be a whole number, not " + value.text());
        }
        return value.asLong(otherwise);
    }

    /** Returns a number in the {@link #output}, or 0 if it is missing. */
    public long outputNumber(String field) {
        return number(output, field, 0);
    }

    /** The expected and the new value of a compare-and-set. */
    public List<Json> exchange() {
        if (argument().items().size() == 2) {
            return argument().items();
        }
        throw malformed(
                "the value of a cas must be [from, to], not " + argument().text());
    }

    /** The error for a checker to throw when it cannot read this operation. */
    public MalformedHistoryException malformed(String problem) {
        return new MalformedHistoryException("line " + line() + ": " + problem);
    }

    /** The error for a checker to throw when its model has no operation of this name. */
    public MalformedHistoryException unknownTo(String model) {
        return malformed("the model " + model + " has no operation " + f);
    }
}
