package dev.parley.http.cli.run;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The validated options of {@link RunProgramCommand}.
 *
 * @param client a name and its labels, with commas
 * @param signal a name without SIG
 * @param clusterWait how long a start without a cache keeps trying to reach a node
 * @param isOneOff whether the command reads the stable values without a name, and reports nothing
 */
record RunOptions(
        String application,
        List<String> profiles,
        String client,
        List<String> program,
        Optional<Path> file,
        Optional<String> check,
        Optional<String> reload,
        Optional<String> signal,
        boolean restartOnRemoval,
        Optional<String> ready,
        Duration readyTimeout,
        Duration settle,
        Duration splay,
        Optional<Integer> maxRestarting,
        Duration stopTimeout,
        Optional<Path> cache,
        Duration clusterWait,
        boolean once,
        boolean isOneOff) {

    /** With {@code --once} or {@code --reload}, the file's reader may be another process, which outlives {@code run}. */
    boolean deletesSecretFile() {
        return file.isPresent() && !once && reload.isEmpty();
    }

    UpdateMode mode() {
        if (reload.isEmpty() && signal.isEmpty()) {
            return UpdateMode.RESTART;
        }
        return file.isPresent() ? UpdateMode.RELOAD_FILE : UpdateMode.RELOAD_FROM_PARLEY;
    }
}
