package dev.parley.http.cli.run;

/** How a running program gets a new configuration. */
enum UpdateMode {
    /** The program is restarted with new variables or a new file. */
    RESTART,

    /** The file is replaced, and a command or a signal makes the program read it. */
    RELOAD_FILE,

    /** A command makes the program read from Parley by itself, so {@code run} cannot give it a former configuration. */
    RELOAD_FROM_PARLEY
}
