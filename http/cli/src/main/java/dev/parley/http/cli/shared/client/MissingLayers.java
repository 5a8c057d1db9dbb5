package dev.parley.http.cli.shared.client;

import com.google.common.base.Splitter;
import dev.parley.coordination.config.layer.LayerNames;
import java.util.List;

/**
 * What a read of an application has asked for and not found. A node refuses such a name only if it resembles a known one.
 *
 * @param lacksApplication whether none of the application's own layers has entries
 * @param profiles those that have no entries
 */
public record MissingLayers(boolean lacksApplication, List<String> profiles) {
    private static final String PROFILE = "profile:";

    public static MissingLayers of(NodeAnswer answer) {
        List<String> names = Splitter.on(',')
                .trimResults()
                .splitToList(answer.header("Parley-Missing").orElse(""));
        return new MissingLayers(
                names.contains("application"),
                names.stream()
                        .filter(name -> name.startsWith(PROFILE))
                        .map(name -> name.substring(PROFILE.length()))
                        .toList());
    }

    /** @param requested the profiles of the read */
    public List<String> warnings(String application, List<String> requested) {
        if (lacksApplication) {
            return List.of("the service " + application + " has no entries in " + LayerNames.BASE + " or "
                    + (requested.isEmpty() ? LayerNames.DEFAULT : String.join(" or ", requested)));
        }
        return profiles.stream()
                .map(profile -> "the environment " + profile + " has no entries for " + application)
                .toList();
    }
}
