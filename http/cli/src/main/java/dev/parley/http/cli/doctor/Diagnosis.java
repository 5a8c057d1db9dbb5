package dev.parley.http.cli.doctor;

import java.util.Arrays;
import java.util.List;

/**
 * One thing that was looked at.
 *
 * @param steps the lines that say what to do; empty when nothing is
 */
public record Diagnosis(Level level, String what, List<String> steps) {
    /** How urgent it is. */
    public enum Level {
        OK,
        WARNING,
        ERROR
    }

    Diagnosis(Level level, String what, String... steps) {
        this(level, what, Arrays.stream(steps).filter(step -> !step.isEmpty()).toList());
    }

    /** All steps as one text, for programs. */
    public String remedy() {
        return String.join("\n", steps);
    }

    static Diagnosis ok(String what) {
        return new Diagnosis(Level.OK, what);
    }

    static Diagnosis warning(String what, String... steps) {
        return new Diagnosis(Level.WARNING, what, steps);
    }

    static Diagnosis error(String what, String... steps) {
        return new Diagnosis(Level.ERROR, what, steps);
    }
}
