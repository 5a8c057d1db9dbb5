package dev.parley.http.node.config;

import dev.parley.coordination.process.command.AllowedCommand;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * What processes on this node may do.
 *
 * @param user as whom programs run, {@code user} or {@code user:group}; empty: as the node
 * @param guardTimeout how long this node may stand still before the guards of its programs kill them, with the session that is
 *     configured
 * @param sessionTimeout that is configured
 * @param shutdownTimeout how long processes may take to stop when the node shuts down
 * @param callbackHosts {@code host} or {@code host:port} that may be called
 * @param outputFileBytesMax of what a process says
 */
public record ProcessSettings(
        List<AllowedCommand> commands,
        Optional<String> user,
        Duration guardTimeout,
        Duration sessionTimeout,
        Duration shutdownTimeout,
        List<String> callbackHosts,
        long outputFileBytesMax,
        int outputFilesMax) {
    private static final Duration GUARD_TIMEOUT_MIN = Duration.ofMillis(100);

    /**
     * The guard's time by the session that ZooKeeper granted, whose limits may be narrower than what was asked for: the guard must
     * be done before another node takes over.
     */
    public Duration guardTimeout(Duration granted) {
        if (granted.compareTo(sessionTimeout) >= 0) {
            return guardTimeout;
        }
        Duration shorter = guardTimeout.multipliedBy(granted.toMillis()).dividedBy(sessionTimeout.toMillis());
        return shorter.compareTo(GUARD_TIMEOUT_MIN) > 0 ? shorter : GUARD_TIMEOUT_MIN;
    }

    /** Without {@link Duration#dividedBy}, which is the first to need decimals in a start, and takes a thirtieth of it. */
    private static Duration part(Duration whole, int of) {
        return Duration.ofNanos(whole.toNanos() / of);
    }

    static ProcessSettings from(ConfigSources sources, Duration sessionTimeout) {
        List<AllowedCommand> commands = CommandSetting.all(sources.list(Setting.PROCESSES_COMMANDS));
        if (commands.stream().map(AllowedCommand::name).distinct().count() != commands.size()) {
            throw sources.broken(Setting.PROCESSES_COMMANDS, "a list of commands with unique names");
        }
        // A node that stands still loses its session; by then its programs must be gone.
        Duration longest = part(sessionTimeout, 2).minusMillis(1);
        Duration patience = sources.isGiven(Setting.PROCESSES_GUARD_TIMEOUT)
                ? sources.duration(Setting.PROCESSES_GUARD_TIMEOUT, Duration.ofMillis(100), longest)
                : part(sessionTimeout, 3);
        int files = sources.number(Setting.PROCESSES_OUTPUT_FILES);
        if (files > 1_000) {
            throw sources.broken(Setting.PROCESSES_OUTPUT_FILES, "from 1 to 1000");
        }
        return new ProcessSettings(
                commands,
                sources.text(Setting.PROCESSES_USER),
                patience,
                sessionTimeout,
                sources.duration(Setting.PROCESSES_SHUTDOWN_TIMEOUT, Duration.ofSeconds(1), Duration.ofHours(1)),
                sources.list(Setting.PROCESSES_CALLBACK_HOSTS),
                sources.bytes(Setting.PROCESSES_OUTPUT_FILE_BYTES_MAX, 1 << 10, 1 << 30),
                files);
    }
}
