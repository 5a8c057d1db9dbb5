package dev.parley.coordination.json;

import java.util.Optional;

/** A text is not JSON, or exceeds a limit of {@link StrictJson}. It has no stack trace, because the fault lies in the input. */
public final class MalformedJson extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final transient Optional<String> pointer;

    MalformedJson(String sentence) {
        this(Optional.empty(), sentence);
    }

    MalformedJson(String pointer, String sentence) {
        this(Optional.of(pointer), sentence);
    }

    private MalformedJson(Optional<String> pointer, String sentence) {
        super(sentence, null, false, false);
        this.pointer = pointer;
    }

    /** The faulty value, if the syntax of the text is correct. */
    public Optional<String> pointer() {
        return pointer;
    }

    public String sentence() {
        return String.valueOf(getMessage());
    }
}
