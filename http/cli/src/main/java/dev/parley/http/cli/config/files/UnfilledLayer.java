package dev.parley.http.cli.config.files;

import dev.parley.coordination.config.layer.LayerNames;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A stored layer that the files' applications read but that no file fills, usually because its file was deleted.
 *
 * @param isCovered whether the command names both the application and the profile. Other layers may belong to another repository, so they
 *     are only listed
 */
record UnfilledLayer(String prefix, boolean isCovered) {
    /**
     * @param stored the prefixes of all stored layers
     * @param listed the profiles of {@code --env}
     * @param isComplete whether the command read whole directories, rather than single files
     */
    static List<UnfilledLayer> among(List<String> stored, FileSet files, List<String> listed, boolean isComplete) {
        Set<String> filled = files.layers().stream().map(FileLayer::prefix).collect(Collectors.toSet());
        Set<String> applications = files.applications();
        Set<String> profiles = new HashSet<>(listed);
        // A directory that holds only the files of profiles is no evidence that the base files were deleted.
        if (isComplete) {
            filled.stream().filter(LayerNames::isLayer).forEach(prefix -> profiles.add(LayerNames.profileOf(prefix)));
        }
        List<UnfilledLayer> unfilled = new ArrayList<>();
        for (String prefix : stored) {
            String application = LayerNames.applicationOf(prefix);
            boolean hasApplication = applications.contains(application);
            boolean hasProfile = profiles.contains(LayerNames.profileOf(prefix));
            boolean isCovered = hasApplication && hasProfile;
            boolean isRelated = hasApplication || hasProfile && application.equals(LayerNames.SHARED);
            if (!filled.contains(prefix) && (isCovered || isComplete && isRelated)) {
                unfilled.add(new UnfilledLayer(prefix, isCovered));
            }
        }
        return unfilled;
    }

    String note() {
        return prefix + " is stored, but has no file; "
                + (isCovered
                        ? "--prune-layers deletes it"
                        : "--prune-layers deletes it only if the files name its service and --env lists its environment");
    }
}
