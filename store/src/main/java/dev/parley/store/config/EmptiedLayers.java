package dev.parley.store.config;

import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.LayerPath;
import dev.parley.store.data.MapView;
import dev.parley.store.view.ClusterState;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the layers that a change leaves without entries, which the incident permission does not allow. Every entry was absent at some early
 * revision, so the permission would otherwise allow deleting anything. For a path outside the layers, its parent counts as the layer.
 */
public final class EmptiedLayers {
    private EmptiedLayers() {}

    /** The prefixes of the layers from which the changes delete an entry. */
    public static Stream<String> deletedFrom(List<ConfigChange> changes) {
        return changes.stream()
                .filter(change -> change.json().isEmpty())
                .map(change -> layerOrParent(change.path().toString()))
                .distinct();
    }

    /** The prefix of a layer from which the changes delete, and which has no entries afterwards. */
    public static Optional<String> first(MapView view, long revision, List<ConfigChange> changes) {
        Set<Key> changed = changes.stream().map(ConfigChange::path).collect(Collectors.toSet());
        boolean keepsOrders = ClusterState.formatLevel(view) >= EntryCodec.LEVEL_OF_INTENDED_CONFIG;
        Predicate<Key> isValue = path -> !keepsOrders || !LayerPath.isKeyOrder(path);
        NavigableSet<String> written = changes.stream()
                .filter(change -> change.json().isPresent() && isValue.test(change.path()))
                .map(change -> change.path().toString())
                .collect(Collectors.toCollection(TreeSet::new));
        return deletedFrom(changes)
                .filter(layer -> Optional.ofNullable(written.ceiling(layer))
                        .filter(path -> path.startsWith(layer))
                        .isEmpty())
                .filter(layer -> !keepsAnEntry(view, revision, layer, isValue.and(path -> !changed.contains(path))))
                .findFirst();
    }

    private static boolean keepsAnEntry(MapView view, long revision, String layer, Predicate<Key> isKept) {
        boolean[] found = {false};
        view.scan(Keyspace.CONFIG, KeyRange.prefix(Bytes.utf8(layer)), revision, false, (path, live) -> {
            found[0] = isKept.test(path);
            return !found[0];
        });
        return found[0];
    }

    private static String layerOrParent(String path) {
        return LayerPath.split(path).map(LayerPath::layer).orElseGet(() -> path.substring(0, path.indexOf('/') + 1));
    }
}
