package dev.parley.http.fleet;

import java.util.List;
import java.util.Map;

/**
 * The live instances of the cluster.
 *
 * @param isComplete false if the instances of a node are missing, and may not have moved to another node yet
 */
public record LiveInstances(Map<String, List<Sighting>> byApplication, boolean isComplete) {
    List<Sighting> of(String application) {
        return byApplication.getOrDefault(application, List.of()).stream()
                .filter(sighting -> !sighting.hasGone())
                .toList();
    }
}
