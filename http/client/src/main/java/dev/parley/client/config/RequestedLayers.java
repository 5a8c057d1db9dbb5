package dev.parley.client.config;

import java.util.ArrayList;
import java.util.List;

/**
 * The application and profiles that a binding asks for. The layers of a response show whether one of them is empty or has been
 * deleted. Unlike the header {@code Parley-Missing}, the layers also come from the cache.
 */
public record RequestedLayers(String application, List<String> profiles) {
    public boolean hasApplication(BoundState state) {
        return state.layers().keySet().stream().anyMatch(prefix -> prefix.startsWith(application + "/"));
    }

    /** Names the application and each profile that has no entries. */
    public List<String> warnings(BoundState state) {
        List<String> warnings = new ArrayList<>();
        if (!hasApplication(state)) {
            warnings.add(
                    "the application " + application + " has no entries in _base or " + String.join(" or ", profiles));
        }
        for (String profile : profiles) {
            if (!List.of("default", "_base").contains(profile)
                    && state.layers().keySet().stream().noneMatch(prefix -> prefix.endsWith("/" + profile + "/"))) {
                warnings.add("the profile " + profile + " has no entries for " + application);
            }
        }
        return warnings;
    }
}
