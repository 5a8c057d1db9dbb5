package dev.parley.consistency.aging;

/** The cluster has responded wrongly, or has not reached a state that it must reach. */
final class BrokenByAge extends RuntimeException {
    private static final long serialVersionUID = 1;

    BrokenByAge(String message) {
        super(message, null, false, false);
    }

    static void require(boolean condition, String complaint) {
        if (!condition) {
            throw new BrokenByAge(complaint);
        }
    }

    static void requireEqual(String what, Object expected, Object actual) {
        require(expected.equals(actual), what + ": expected " + expected + ", but got " + actual);
    }
}
