package dev.parley.http.cli.doctor;

/**
 * One thing that was looked at.
 *
 * @param remedy what to do; empty when nothing is
 */
public record Diagnosis(Level level, String what, String remedy) {
    /** How urgent it is. */
    public enum Level {
        OK,
        WARNING,
        ERROR
    }

    static Diagnosis ok(String what) {
        return new Diagnosis(Level.OK, what, "");
    }

    static Diagnosis warning(String what, String remedy) {
        return new Diagnosis(Level.WARNING, what, remedy);
    }

    static Diagnosis error(String what, String remedy) {
        return new Diagnosis(Level.ERROR, what, remedy);
    }
}
