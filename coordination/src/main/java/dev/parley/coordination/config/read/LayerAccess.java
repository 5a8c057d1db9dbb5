package dev.parley.coordination.config.read;

import dev.parley.coordination.config.layer.ConfigLayer;
import dev.parley.coordination.secret.SealedText;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.LayerPath;
import dev.parley.store.rollout.PathTrail;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** What it takes to read the layers of a service and their secrets: the permissions, and names that are not mistyped. */
public final class LayerAccess {
    private LayerAccess() {}

    /**
     * The permissions that keep a user from reading these layers. An empty layer needs none, so that a team need not be granted every
     * layer that its service might have one day.
     *
     * @param layers their prefixes
     */
    public static List<Need> lacking(StateSnapshot read, List<String> layers, Predicate<Need> may) {
        List<Need> lacking = new ArrayList<>();
        for (String layer : layers) {
            Need need = toRead(layer);
            if (!may.test(need) && !isEmpty(read, range(layer))) {
                lacking.add(need);
            }
        }
        return lacking;
    }

    public static Need toRead(String layer) {
        return Need.of(Verb.READ, AccessKind.CONFIG, range(layer));
    }

    public static List<Need> toRead(List<ConfigLayer> found) {
        return found.stream().map(layer -> toRead(layer.prefix())).toList();
    }

    /** Only the layers that have sealed values need a permission to be opened. */
    public static List<Need> toOpen(List<ConfigLayer> found) {
        return found.stream()
                .filter(layer -> layer.entries().values().stream().anyMatch(SealedText::needsOpening))
                .map(layer -> HistoryRedactor.toOpen(layer.prefix()))
                .toList();
    }

    /** An earlier version of an entry may be a password in plain text, so the permission to show it does not depend on its value. */
    public static Optional<Need> toShow(Key path) {
        return LayerPath.split(path).map(LayerPath::layer).map(HistoryRedactor::toOpen);
    }

    /** Whether the {@link HistoryRedactor} may withhold values of these layers from the user. */
    public static boolean needsRedaction(StateSnapshot read, List<ConfigLayer> found, Predicate<Need> may) {
        return read.isHistorical()
                && !found.stream().allMatch(layer -> may.test(HistoryRedactor.toOpen(layer.prefix())));
    }

    /**
     * Whether {@link KnownNames} may refuse the read. A client that has values is running, and must keep getting changes. The names of an
     * earlier revision are not judged.
     */
    public static boolean judgesNames(StateSnapshot read, boolean hasValues) {
        return !hasValues && !read.isHistorical();
    }

    /** A layer that a roll-out is changing counts as not empty, or a user without permission could have a say in that roll-out. */
    private static boolean isEmpty(StateSnapshot read, KeyRange layer) {
        boolean[] empty = {true};
        long newest = read.view().position().revision();
        read.view()
                .scan(
                        Keyspace.CONFIG_TRAIL,
                        layer,
                        newest,
                        false,
                        (path, trail) ->
                                empty[0] = PathTrail.of(trail).running().isEmpty());
        if (empty[0]) {
            read.scan(Keyspace.CONFIG, layer, false, (path, entry) -> empty[0] = LayerPath.isKeyOrder(path));
        }
        return empty[0];
    }

    private static KeyRange range(String layer) {
        return KeyRange.prefix(Bytes.utf8(layer));
    }
}
