package dev.parley.coordination.config;

import dev.parley.coordination.json.ExactNumbers;
import dev.parley.coordination.json.JsonLimits;
import dev.parley.store.config.SchemaScope;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectReader;

/** Finds the values of an entry that the schema of a prefix covers under another spelling: the entry itself, or members of an object. */
final class CoveredValues {
    private static final ObjectReader READER =
            ExactNumbers.mapper(JsonLimits.factory().build()).build().reader();

    private CoveredValues() {}

    static List<JsonNode> of(SchemaScope scope, String path, Bytes json) {
        List<JsonNode> covered = new ArrayList<>();
        if (scope.endsInLayerOf(path)) {
            collect(scope, path, parse(json), covered);
        }
        return covered;
    }

    static JsonNode parse(Bytes json) {
        return READER.readTree(json.unsafeArray());
    }

    private static void collect(SchemaScope scope, String path, JsonNode value, List<JsonNode> covered) {
        if (scope.matchesSpelling(path)) {
            covered.add(value);
        } else if (path.length() < Key.SIZE_BYTES_MAX) {
            value.properties()
                    .forEach(member -> collect(scope, path + "/" + member.getKey(), member.getValue(), covered));
        }
    }
}
