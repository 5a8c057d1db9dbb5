package dev.parley.http.audit;

import java.util.Optional;

/** Finds the first place in a file where a line does not follow the one before it, by the numbers in the lines. */
final class LineOrder {
    private long position;
    private long strange;

    /**
     * Looks at the next line.
     *
     * @param number in the line; empty when no node wrote it like this. What happened to such a line, the next one shows
     * @return what is wrong
     */
    Optional<String> next(Optional<Long> number) {
        position++;
        if (number.isEmpty()) {
            strange = strange == 0 ? position : strange;
            return Optional.empty();
        }
        long missing = number.get() - position;
        if (strange > 0) {
            boolean isInserted = number.get() == strange;
            return Optional.of("line " + strange + " was " + (isInserted ? "inserted" : "changed"));
        }
        if (missing == 0) {
            return Optional.empty();
        }
        return Optional.of(
                missing < 0
                        ? "line " + position + " was inserted"
                        : (missing == 1 ? "a line is" : missing + " lines are") + " missing before line " + position);
    }

    /** Whether the last line is none that a node wrote. */
    boolean isStrange() {
        return strange > 0;
    }

    /** What is wrong when no line follows. */
    Optional<String> end() {
        return strange > 0 ? Optional.of("line " + strange + " was changed") : Optional.empty();
    }
}
