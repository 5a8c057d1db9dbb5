package dev.parley.http.cli.shared.child;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * What Linux knows about a process and {@link ProcessHandle} does not show.
 *
 * @param hasTerminal whether the process has a controlling terminal, and can therefore open {@code /dev/tty}
 */
record ProcessStat(boolean isZombie, boolean isSuspended, boolean hasTerminal) {
    /** Whether this system shows its processes in {@code /proc}. */
    static final boolean IS_AVAILABLE = of(ProcessHandle.current()).isPresent();

    /** Returns empty if the process no longer exists, or if the system does not show it. */
    static Optional<ProcessStat> of(ProcessHandle process) {
        try {
            String line = Files.readString(Path.of("/proc/" + process.pid() + "/stat"), StandardCharsets.ISO_8859_1);
            // The name is followed by the state, the parent, the group, the session and the terminal.
            String[] fields = line.substring(line.lastIndexOf(')') + 1).strip().split(" ", 6);
            return fields.length < 6
                    ? Optional.empty()
                    : Optional.of(
                            new ProcessStat(fields[0].equals("Z"), fields[0].equals("T"), !fields[4].equals("0")));
        } catch (IOException gone) {
            return Optional.empty();
        }
    }
}
