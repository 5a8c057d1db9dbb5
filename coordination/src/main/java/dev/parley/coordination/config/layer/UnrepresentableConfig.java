package dev.parley.coordination.config.layer;

/** The configuration cannot be written in the requested form. The message is a sentence that names paths, never values. */
public final class UnrepresentableConfig extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final boolean tooLarge;

    public UnrepresentableConfig(String sentence, boolean tooLarge) {
        super(sentence, null, false, false);
        this.tooLarge = tooLarge;
    }

    /** Whether size is the cause, rather than a name or a character that the form lacks. */
    public boolean isTooLarge() {
        return tooLarge;
    }

    public String sentence() {
        return String.valueOf(getMessage());
    }
}
