package dev.parley.coordination.config.layer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.data.Bytes;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
@Tag("shift-2")
final class ContestedNamesTest {
    private static final List<String> PATHS = List.of(
            "db",
            "db/pool",
            "db.pool",
            "DB_POOL",
            "db_pool",
            "db/pool/size",
            "max-size",
            "maxSize",
            "MAX_SIZE",
            "hosts",
            "hosts[0]",
            "hosts[1]",
            "hosts[0]/port",
            "HOSTS_0",
            "HOSTS_1",
            "Hosts",
            "1a",
            "_1A",
            "-",
            "url",
            "port",
            "level",
            "nginx/allow",
            "nginx/deny",
            "maße",
            "MASSE",
            "a~1b",
            "a_b");
    private static final List<String> VALUES = List.of(
            "1",
            "2",
            "\"1\"",
            "true",
            "null",
            "{}",
            "[]",
            "[1,2]",
            " [3]",
            "[{\"a.b\":1,\"a\":{\"b\":2}}]",
            "{\"pool\":3}",
            "\"\\u0000\"");

    @Test
    void checkingOnlyTheContestedNamesFindsWhatCheckingAllOfThemFinds() {
        int withFindings = 0;
        int narrowed = 0;
        for (int seed = 0; seed < 20_000; seed++) {
            var random = new Random(seed);
            List<ConfigLayer> layers = new ArrayList<>();
            for (int rank = 0; rank < 3; rank++) {
                Map<String, Bytes> entries = new LinkedHashMap<>();
                for (int i = random.nextInt(4); i > 0; i--) {
                    entries.put(pick(random, PATHS), Bytes.utf8(pick(random, VALUES)));
                }
                layers.add(new ConfigLayer("a/p" + rank + "/", entries));
            }
            MergedConfig config = MergedConfig.of(layers);
            DeliveryCheck expected = DeliveryCheck.ofAllNames(config);

            assertEquals(expected, DeliveryCheck.of(config), "seed " + seed);
            withFindings += expected.problems().isEmpty() && expected.warnings().isEmpty() ? 0 : 1;
            narrowed += ContestedNames.in(config.definitions())
                            .filter(names -> names.size() < config.properties().size())
                            .isPresent()
                    ? 1
                    : 0;
        }
        assertTrue(
                withFindings > 5_000 && narrowed > 5_000, withFindings + " with findings, " + narrowed + " narrowed");
    }

    private static String pick(Random random, List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
