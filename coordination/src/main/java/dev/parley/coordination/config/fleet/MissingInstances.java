package dev.parley.coordination.config.fleet;

import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Rights;
import dev.parley.store.access.Verb;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.MapView;
import dev.parley.store.view.Access;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Says that a node has lost or left out some live instances of one user. Nodes exchange this record as JSON.
 *
 * @param user empty while access control is not enforced
 * @param prefixes of the paths that those instances read
 */
public record MissingInstances(String user, List<String> prefixes) {
    /** Whether one of the instances could get a changed value. */
    boolean concerns(MapView view, long revision, List<ConfigChange> changes) {
        if (user.isEmpty() || Access.state(view).mode() != Access.Mode.ENFORCE) {
            return true;
        }
        Rights rights = Access.rights(view, user, revision);
        List<Bytes> read = prefixes.stream().map(Bytes::utf8).toList();
        return changes.stream()
                .map(ConfigChange::path)
                .filter(path -> read.stream().anyMatch(path.bytes()::startsWith))
                .anyMatch(path -> rights.missing(Need.of(Verb.READ, AccessKind.CONFIG, path))
                        .isEmpty());
    }

    /**
     * The prefixes of the paths that an instance reads.
     *
     * @param path what a client without layers reads
     */
    public static Set<String> prefixesOf(List<String> applications, String path) {
        return applications.contains(Sighting.NO_APPLICATION)
                ? Set.of(path)
                : Stream.concat(applications.stream(), Stream.of(LayerNames.SHARED))
                        .map(application -> application + "/")
                        .collect(Collectors.toSet());
    }
}
