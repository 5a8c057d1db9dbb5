package dev.parley.http.cli.config.files;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.google.common.collect.Maps;
import dev.parley.http.appconfig.ConfigLayer;
import dev.parley.http.appconfig.LayerNames;
import dev.parley.http.appconfig.MergedConfig;
import dev.parley.http.appconfig.Property;
import dev.parley.http.appconfig.UnrepresentableConfig;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.store.data.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Sets values in a layer as applying a file would: existing entries keep their spelling and shape, and a list is replaced as a whole. */
public final class LayerEdit {
    private LayerEdit() {}

    /**
     * @param origin what messages call the source of the values
     * @param values scalars and lists by their path relative to the layer
     * @return the new value of each entry by its full path; a missing node stands for a deletion
     */
    public static Map<String, JsonNode> writes(ConfigLayer layer, String origin, Map<String, JsonNode> values) {
        Map<String, JsonNode> stored =
                Maps.transformValues(layer.entries(), json -> Endpoint.readJson(json.unsafeArray()));
        return writes(FileLayer.of(layer.prefix(), origin, values), stored);
    }

    static Map<String, JsonNode> writes(FileLayer files, Map<String, JsonNode> stored) {
        Map<String, JsonNode> writes = new TreeMap<>();
        new LayerDiff(files, files.compared(stored), false)
                .writes()
                .forEach(write ->
                        writes.put(files.prefix() + write.path(), write.value().orElseGet(MissingNode::getInstance)));
        return writes;
    }

    /** Describes the names that a layer defines twice. The newer entry wins, and a copy of the layer would not keep that order. */
    public static List<String> ambiguities(Map<String, JsonNode> entries) {
        List<String> ambiguities = new ArrayList<>();
        Maps.filterKeys(ExportManifest.byPrefix(entries), LayerNames::isLayer).forEach((prefix, values) -> {
            var layer = new ConfigLayer(prefix, Maps.transformValues(values, value -> Bytes.utf8(value.toString())));
            try {
                for (Property property : MergedConfig.of(List.of(layer)).properties()) {
                    property.hidden()
                            .forEach(
                                    other -> ambiguities.add(
                                            PlanReport.shown(property.source().path()) + " and "
                                                    + PlanReport.shown(other.path())
                                                    + " define the same name, so a copy may end up with either value; delete one of them"));
                }
            } catch (UnrepresentableConfig tooLarge) {
                // No application can read such a layer, so the order of its entries does not matter.
            }
        });
        return ambiguities;
    }
}
