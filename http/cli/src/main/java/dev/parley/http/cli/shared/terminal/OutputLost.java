package dev.parley.http.cli.shared.terminal;

/** Ends a command whose output does not arrive. Why is said when the command has ended. */
public final class OutputLost extends RuntimeException {
    private static final long serialVersionUID = 1;
}
