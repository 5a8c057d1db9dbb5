package dev.parley.coordination.config.fleet;

import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.data.MapView;
import java.util.List;
import java.util.Map;

/**
 * The live instances of the cluster.
 *
 * @param isComplete false if the instances of a node are missing, and may not have moved to another node yet
 * @param missing what the nodes that have responded lack
 */
public record LiveInstances(
        Map<String, List<Sighting>> byApplication, boolean isComplete, List<MissingInstances> missing) {
    public LiveInstances(Map<String, List<Sighting>> byApplication, boolean isComplete) {
        this(byApplication, isComplete, List.of());
    }

    /** Whether all instances that the changes can reach are known, so that one team's excess of instances holds up no other team. */
    public boolean isCompleteFor(MapView view, long revision, List<ConfigChange> changes) {
        return isComplete && missing.stream().noneMatch(some -> some.concerns(view, revision, changes));
    }

    List<Sighting> of(String application) {
        return byApplication.getOrDefault(application, List.of()).stream()
                .filter(sighting -> !sighting.hasGone())
                .toList();
    }
}
