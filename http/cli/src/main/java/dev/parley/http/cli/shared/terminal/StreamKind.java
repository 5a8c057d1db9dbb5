package dev.parley.http.cli.shared.terminal;

import java.io.Console;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** What is at the other end of a standard stream. Java tells only whether input and output are both a terminal. */
public enum StreamKind {
    TERMINAL,
    /** Another process. */
    PIPE,
    /** A file, or what cannot be told. */
    OTHER;

    // The file types of stat(2), which have the same values on every Unix.
    private static final int S_IFMT = 0xf000;
    private static final int S_IFIFO = 0x1000;
    private static final int S_IFREG = 0x8000;
    private static final int S_IFSOCK = 0xc000;

    /** @param descriptor 0 is standard input, 1 standard output */
    public static StreamKind of(int descriptor) {
        try {
            return ofTarget(Files.readSymbolicLink(Path.of("/proc/self/fd/" + descriptor))
                    .toString());
        } catch (IOException noProcFileSystem) {
            return ofFile(Path.of("/dev/fd/" + descriptor));
        }
    }

    static StreamKind ofFile(Path file) {
        return switch (fileType(file)) {
            case S_IFIFO, S_IFSOCK -> PIPE;
            case S_IFREG -> OTHER;
            default -> hasConsole() ? TERMINAL : OTHER;
        };
    }

    private static int fileType(Path file) {
        try {
            return (Integer) Files.getAttribute(file, "unix:mode") & S_IFMT;
        } catch (IOException | UnsupportedOperationException notUnix) {
            return 0;
        }
    }

    private static boolean hasConsole() {
        Console console = System.console();
        return console != null && console.isTerminal();
    }

    static StreamKind ofTarget(String target) {
        if (target.startsWith("pipe:") || target.startsWith("socket:")) {
            return PIPE;
        }
        boolean isTerminal = target.matches("/dev/(pts/\\d+|tty.*|console)");
        return isTerminal ? TERMINAL : OTHER;
    }
}
