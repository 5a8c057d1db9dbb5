package dev.parley.http.cli.config.files;

import com.google.common.collect.Maps;
import dev.parley.coordination.config.layer.Ambiguities;
import dev.parley.coordination.config.layer.ConfigLayer;
import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.ControlCharacters;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Computes the entries that a set of files stands for, and finds the stored entries that no file can express. */
final class LayerEdit {
    private LayerEdit() {}

    /** @return the new value of each entry by its full path; a missing node stands for a deletion */
    static Map<String, JsonNode> writes(FileLayer files, Map<String, JsonNode> stored) {
        Map<String, JsonNode> writes = new TreeMap<>();
        FileDiff.between(files, stored, false)
                .writes()
                .forEach((entry, value) -> writes.put(files.prefix() + entry, value));
        return writes;
    }

    /** Describes the names that a layer defines twice. */
    static List<String> ambiguities(Map<String, JsonNode> entries) {
        return Maps.filterKeys(ExportManifest.byPrefix(entries), LayerNames::isLayer).entrySet().stream()
                .map(layer -> new ConfigLayer(
                        layer.getKey(), Maps.transformValues(layer.getValue(), value -> Bytes.utf8(value.toString()))))
                .flatMap(
                        layer -> Stream.concat(Ambiguities.of(layer).stream(), Ambiguities.ofVariables(layer).stream()))
                .map(ControlCharacters::escape)
                .toList();
    }
}
