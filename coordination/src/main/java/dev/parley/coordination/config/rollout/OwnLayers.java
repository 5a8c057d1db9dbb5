package dev.parley.coordination.config.rollout;

import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.coordination.config.layer.StoredLayers;
import dev.parley.coordination.config.read.LayerAccess;
import dev.parley.coordination.config.read.StateSnapshot;
import dev.parley.store.access.Need;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.Limits;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the layers of a reporting client that other teams do not share. The client's reason for a rejection can quote their values, but
 * reaches everybody who reads a shared layer. The report therefore records these layers, and the text is shown only to those who may read
 * all of them, or who may write the changed paths.
 */
public final class OwnLayers {
    private static final KeyRange SHARED = range(LayerNames.SHARED + "/");
    private static final List<String> EVERYTHING = List.of("");

    private OwnLayers() {}

    /**
     * @param may tests the reporter's permissions
     * @param layers the prefixes of all layers that an instance reads
     */
    public static List<String> among(Predicate<Need> may, StateSnapshot read, List<String> layers) {
        List<String> own = own(may, layers);
        // Reading an empty layer needs no permission, so the members of a team may have none for it.
        List<String> filled =
                own.stream().filter(layer -> hasValues(read, layer)).toList();
        return bounded(filled.isEmpty() ? own : filled);
    }

    /**
     * For a report that names no service. If it concerns a shared layer, every other layer that the reporter may read counts as its own.
     *
     * @param reported the paths that the report is about
     */
    public static List<String> presumed(Predicate<Need> may, StateSnapshot read, Stream<KeyRange> reported) {
        if (reported.noneMatch(SHARED::overlaps)) {
            return List.of();
        }
        if (mayRead(may, EVERYTHING)) {
            return EVERYTHING;
        }
        return StoredLayers.list(KeyRange.ALL, (part, visitor) -> read.scan(Keyspace.CONFIG, part, false, visitor))
                .map(layers -> own(may, layers))
                // A reporter with permissions for single paths has no whole layer, but values of its own all the same.
                .filter(own -> !own.isEmpty())
                .map(OwnLayers::bounded)
                .orElse(EVERYTHING);
    }

    public static boolean mayRead(Predicate<Need> may, List<String> layers) {
        return layers.stream().allMatch(layer -> may.test(LayerAccess.toRead(layer)));
    }

    private static List<String> own(Predicate<Need> may, List<String> layers) {
        return layers.stream()
                .filter(layer -> !SHARED.overlaps(range(layer)) && mayRead(may, List.of(layer)))
                .toList();
    }

    private static boolean hasValues(StateSnapshot read, String layer) {
        boolean[] found = {false};
        for (Keyspace keyspace : List.of(Keyspace.CONFIG, Keyspace.CONFIG_TRAIL)) {
            read.scan(keyspace, range(layer), false, (path, stored) -> {
                found[0] = true;
                return false;
            });
        }
        return found[0];
    }

    private static List<String> bounded(List<String> layers) {
        return layers.size() <= Limits.LABELS_MAX ? layers : EVERYTHING;
    }

    private static KeyRange range(String prefix) {
        return KeyRange.prefix(Bytes.utf8(prefix));
    }
}
