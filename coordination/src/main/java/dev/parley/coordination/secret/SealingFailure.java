package dev.parley.coordination.secret;

/** A secret cannot be sealed or opened. The message is a sentence that never contains the secret. */
public final class SealingFailure extends RuntimeException {
    private static final long serialVersionUID = 1;

    SealingFailure(String sentence) {
        super(sentence, null, false, false);
    }

    public String sentence() {
        return String.valueOf(getMessage());
    }
}
