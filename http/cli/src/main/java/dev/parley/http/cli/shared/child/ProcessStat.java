package dev.parley.http.cli.shared.child;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * What Linux knows about a process and {@link ProcessHandle} does not show.
 *
 * @param isInForeground whether the process is in the group that gets SIGINT when Ctrl-C is pressed on its terminal
 */
public record ProcessStat(boolean isZombie, boolean isInForeground) {
    /** Returns empty if the process no longer exists. */
    public static Optional<ProcessStat> of(ProcessHandle process) {
        try {
            String line = Files.readString(Path.of("/proc/" + process.pid() + "/stat"), StandardCharsets.ISO_8859_1);
            // The name is followed by the state, the parent, the group, the session, the terminal and its group.
            String[] fields = line.substring(line.lastIndexOf(')') + 1).strip().split(" ", 7);
            return fields.length < 7
                    ? Optional.empty()
                    : Optional.of(new ProcessStat(fields[0].equals("Z"), fields[2].equals(fields[5])));
        } catch (IOException gone) {
            return Optional.empty();
        }
    }
}
