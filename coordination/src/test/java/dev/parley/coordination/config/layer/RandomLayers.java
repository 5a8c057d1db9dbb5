package dev.parley.coordination.config.layer;

import dev.parley.store.data.Bytes;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** Makes layers of mostly harmless entries, among which some conflict with others in any of the known ways. */
record RandomLayers(Random random) {
    private static final List<String> USUAL_PATHS = List.of(
            "db/url", "db/max-size", "db/pool1", "db/pool11", "db-name", "hosts", "level", "port", "regions.eu.port");
    private static final List<String> ODD_PATHS = List.of(
            "db",
            "db.url",
            "DB_URL",
            "db/maxSize",
            "db/pool1/size",
            "db/pool/1",
            "db.other",
            "hosts[0]",
            "hosts[1]/port",
            "hosts/0",
            "hosts/name",
            "hosts0",
            "HOSTS_0",
            "HOSTS_1_PORT",
            "Level",
            "level/root",
            "level.root",
            "regions",
            "regions/eu/port",
            "nginx/allow",
            "nginx/deny",
            "-",
            "0",
            "maße",
            "MASSE",
            "a~1b",
            "a_b");
    private static final List<String> USUAL_VALUES = List.of("1", "500", "\"u\"", "\"500\"", "true", "[1,2]");
    private static final List<String> ODD_VALUES = List.of(
            "null",
            " null",
            "{}",
            "[]",
            "\"\"",
            "{\"url\":3}",
            " {\"root\":{}}",
            "[{\"port\":500,\"Port\":1}]",
            "[{\"a.b\":1,\"a\":{\"b\":2}}]",
            "\"\\u0000\"");

    String path() {
        return pick(random.nextInt(7) == 0 ? ODD_PATHS : USUAL_PATHS);
    }

    Bytes value() {
        return Bytes.utf8(pick(random.nextInt(15) == 0 ? ODD_VALUES : USUAL_VALUES));
    }

    ConfigLayer layer(String profile) {
        Map<String, Bytes> entries = new LinkedHashMap<>();
        for (int i = random.nextInt(5); i > 0; i--) {
            entries.put(path(), value());
        }
        return new ConfigLayer(LayerNames.prefix("shop", profile), entries);
    }

    private String pick(List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
