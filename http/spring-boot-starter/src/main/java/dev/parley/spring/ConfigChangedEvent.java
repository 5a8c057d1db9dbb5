package dev.parley.spring;

import java.util.Set;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/**
 * Is published after a change has reached the environment and the beans. If a synchronous listener throws, the change is rejected: the
 * previous values come back, with another event. A listener that puts a value into use says so with {@link PendingRestart#markApplied}.
 *
 * @param names of the properties that were added, changed or removed
 */
public record ConfigChangedEvent(Set<ConfigurationPropertyName> names) {
    public ConfigChangedEvent {
        names = Set.copyOf(names);
    }

    /** Whether this property, such as {@code db.max-size}, or one below it has changed, in any spelling. */
    public boolean affects(String name) {
        return names.stream().anyMatch(EnvironmentDiff.isAtOrBelow(name));
    }
}
