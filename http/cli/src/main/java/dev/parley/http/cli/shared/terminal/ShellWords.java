package dev.parley.http.cli.shared.terminal;

/** Writes the arguments of advised commands so that a user can paste them into a shell. */
public final class ShellWords {
    private ShellWords() {}

    public static String quote(String word) {
        return word.matches("[\\w./-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
    }
}
