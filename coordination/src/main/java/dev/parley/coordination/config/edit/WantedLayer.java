package dev.parley.coordination.config.edit;

import com.google.common.collect.Maps;
import dev.parley.coordination.config.layer.KeyOrder;
import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.store.data.LayerPath;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * What parsed files define below one prefix.
 *
 * @param values by their paths relative to the prefix, of which none lies below another
 * @param objects the values below each of these paths become one entry, unless something is already stored there
 * @param isVerbatim whether the values are whole entries, each of which is compared only with the entry at exactly its path
 * @param prunes whether to delete the stored values that the files lack
 */
public record WantedLayer(
        String prefix,
        NavigableMap<String, FileValue> values,
        List<String> objects,
        boolean isVerbatim,
        boolean prunes,
        FileOrder order) {
    public WantedLayer(
            String prefix,
            NavigableMap<String, FileValue> values,
            List<String> objects,
            boolean isVerbatim,
            boolean prunes) {
        this(prefix, values, objects, isVerbatim, prunes, FileOrder.UNKNOWN);
    }

    public WantedLayer inOrder(FileOrder other) {
        return new WantedLayer(prefix, values, objects, isVerbatim, prunes, other);
    }

    /**
     * @param stored the entries by their paths relative to the prefix, including that of the layer's order
     * @param inheritsBoolean whether the weaker layers give a name a boolean
     * @throws PlanRefusal if the files cannot be applied without losing a value that must stay, or do not fit into one release
     */
    public LayerDiff compare(Map<String, JsonNode> stored, Predicate<String> inheritsBoolean) {
        boolean isLayer = LayerNames.isLayer(prefix);
        KeyOrder storedOrder =
                isLayer ? KeyOrder.of(stored.getOrDefault(KeyOrder.ENTRY, MissingNode.getInstance())) : KeyOrder.NONE;
        StoredLayer layer = isVerbatim
                ? StoredLayer.unsplit(Maps.filterKeys(stored, values::containsKey))
                : new StoredLayer(Maps.filterKeys(stored, entry -> !isOrder(entry))).withNewObjects(objects);
        return new LayerComparison(this, layer, storedOrder, inheritsBoolean).result();
    }

    /** Below a prefix such as {@code shop/} lie the orders of several layers. They are no values, so pruning must not delete them. */
    private boolean isOrder(String entry) {
        return entry.endsWith(KeyOrder.ENTRY)
                && LayerPath.of(prefix + entry)
                        .filter(path -> path.entry().equals(KeyOrder.ENTRY))
                        .isPresent();
    }
}
