package dev.parley.coordination.config.layer;

/**
 * Bounds the work of spelling out objects and lists. Every member repeats the name of its parent, so one stored megabyte could otherwise
 * expand to gigabytes.
 */
public final class ExpansionBudget {
    static final int NAMES_MAX = 100_000;
    static final int CHARS_MAX = 8 << 20;

    private int names;
    private long chars;

    /** @throws UnrepresentableConfig when this name exceeds the budget */
    public void charge(String name) {
        names++;
        chars += name.length();
        if (names > NAMES_MAX || chars > CHARS_MAX) {
            throw new UnrepresentableConfig(
                    "When its objects and lists are flattened, this configuration has more than " + NAMES_MAX
                            + " names, or names of more than " + CHARS_MAX + " characters in total.",
                    true);
        }
    }
}
