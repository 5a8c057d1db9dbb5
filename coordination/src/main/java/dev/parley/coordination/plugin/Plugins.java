package dev.parley.coordination.plugin;

import dev.parley.coordination.config.ConfigValidator;
import dev.parley.coordination.hook.EventListener;
import dev.parley.coordination.process.Kind;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * The extensions that a node loaded when it started.
 *
 * @param statuses one for each extension that was loaded, and one for each failure
 */
public record Plugins(
        List<Kind> kinds,
        List<ConfigValidator> validators,
        List<EventListener> listeners,
        List<PluginStatus> statuses) {
    public static final Plugins NONE = new Plugins(List.of(), List.of(), List.of(), List.of());

    private static final Duration LOAD_TIMEOUT = Duration.ofSeconds(20);

    public Plugins {
        kinds = List.copyOf(kinds);
        validators = List.copyOf(validators);
        listeners = List.copyOf(listeners);
        statuses = List.copyOf(statuses);
    }

    /** Loads the JARs in a directory. A failure is logged and listed in the result, and affects no other extension. */
    public static Plugins load(Path directory) {
        return new PluginLoader(LOAD_TIMEOUT).load(directory.toAbsolutePath());
    }

    public long failures() {
        return statuses.stream().filter(status -> status.error().isPresent()).count();
    }
}
