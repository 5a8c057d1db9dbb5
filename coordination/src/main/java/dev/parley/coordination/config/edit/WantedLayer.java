package dev.parley.coordination.config.edit;

import com.google.common.collect.Maps;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;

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
        boolean prunes) {
    /**
     * @param stored the entries by their paths relative to the prefix
     * @param inheritsBoolean whether the weaker layers give a name a boolean
     * @throws PlanRefusal if the files cannot be applied without losing a value that must stay, or do not fit into one release
     */
    public LayerDiff compare(Map<String, JsonNode> stored, Predicate<String> inheritsBoolean) {
        StoredLayer layer = isVerbatim
                ? StoredLayer.unsplit(Maps.filterKeys(stored, values::containsKey))
                : new StoredLayer(stored).withNewObjects(objects);
        return new LayerComparison(this, layer, inheritsBoolean).result();
    }
}
