package dev.parley.coordination.config.change;

import dev.parley.coordination.config.queue.ChangedPaths;
import dev.parley.store.command.Command;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.command.Outcome;
import dev.parley.store.config.ChangeFootprint;
import dev.parley.store.data.MapView;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Computes and checks a change of the configuration. {@link ChangeAttempts} calls it again whenever another change came first. */
public interface ChangeComputation {
    ChangeFootprint footprint(MapView view);

    ChangedPaths paths();

    /**
     * Returns the command for the node's newest state, or empty if there is nothing to submit. The command must name the revision that was
     * read, so that the state machine can guard it.
     *
     * @throws RefusedChange if the change is refused
     */
    Optional<Command> compute();

    /** Whether the refusal is owed to a condition that {@link #compute} has added, and so calls for another attempt. */
    default boolean isOvertakenBy(Outcome refusal) {
        return false;
    }

    /** The entries that stay in memory while the change waits. */
    List<ConfigChange> retained();

    /** A computation that always has a command, and whose footprint does not depend on the state. */
    static ChangeComputation of(
            ChangeFootprint footprint, ChangedPaths paths, List<ConfigChange> retained, Supplier<Command> command) {
        return new ChangeComputation() {
            @Override
            public ChangeFootprint footprint(MapView view) {
                return footprint;
            }

            @Override
            public ChangedPaths paths() {
                return paths;
            }

            @Override
            public Optional<Command> compute() {
                return Optional.of(command.get());
            }

            @Override
            public List<ConfigChange> retained() {
                return retained;
            }
        };
    }
}
