package dev.parley.http.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.client.ParleyClient;
import dev.parley.client.PropertyLayers;
import dev.parley.client.PropertyLayers.Property;
import dev.parley.http.server.TestServer;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class PropertyLayersTest {
    private static final List<String> PATHS = List.of(
            "db/hosts",
            "db.hosts",
            "db.hosts[0]",
            "db.hosts[1]/port",
            "db.hosts.a",
            "db/[~1a~0]",
            "db.hosts[a]",
            "db/-1",
            "db[-1]",
            "db/0.5");
    private static final List<String> VALUES = List.of(
            "7",
            "true",
            "\"é\"",
            "null",
            "[]",
            "{}",
            "[1,[2],{\"port\":null}]",
            "{\"a\":[3],\"[0]\":4}",
            "{\"-1\":{},\"0.5\":5}",
            "[{},{\"a\":{}},{\"a\":{},\"-1\":6}]");

    @AutoClose
    private final TestServer server = TestServer.start();

    private List<Property> read(String application) {
        try (var binding = ParleyClient.of("127.0.0.1:" + server.port())
                .app(application, "prod")
                .bindLayers(layers -> {}, () -> true)) {
            PropertyLayers.Layer layer = binding.get().layers().getFirst();
            assertEquals(application + "/prod/", layer.prefix());
            return layer.properties();
        }
    }

    @Test
    void randomLayersHaveTheSamePropertiesAsInSpringsProtocol() {
        for (int seed = 0; seed < 25; seed++) {
            var random = new Random(seed);
            String application = "app" + seed;
            for (int i = 0; i < 5; i++) {
                String path = PATHS.get(random.nextInt(PATHS.size()))
                        .replace("[", "%5B")
                        .replace("]", "%5D");
                server.put("/v1/config/" + application + "/prod/" + path, VALUES.get(random.nextInt(VALUES.size())));
            }
            Map<String, String> expected = new TreeMap<>();
            server.get("/spring/" + application + "/prod")
                    .json()
                    .at("/propertySources/0/source")
                    .forEachEntry((name, value) -> expected.put(name, value.asString("")));
            Map<String, String> actual = new TreeMap<>();
            read(application)
                    .forEach(property ->
                            actual.put(property.name(), property.value().toString()));
            assertEquals(expected, actual, "seed " + seed);
        }
    }

    @Test
    void integersKeepTheirTypeAndOtherNumbersKeepTheirDigits() {
        server.put("/v1/config/orders/prod/values", "[20, 1.10, 1e3, true]");
        assertEquals(
                List.of(20, "1.10", "1e3", true),
                read("orders").stream().map(Property::value).toList());
    }
}
