package dev.parley.http.node.runtime;

/** A node could not start. The message is one sentence for a person; what was opened was closed again. */
public class StartFailure extends RuntimeException {
    private static final long serialVersionUID = 1;

    public StartFailure(String message) {
        super(message);
    }

    public StartFailure(String message, Throwable cause) {
        super(message, cause);
    }
}
