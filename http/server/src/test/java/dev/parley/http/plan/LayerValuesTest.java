package dev.parley.http.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.parley.http.appconfig.ConfigLayer;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which stored entries change together with a written one. */
final class LayerValuesTest {
    private static final String LAYER = "a/prod/";

    private static String followers(Map<String, Bytes> stored, String entry, String json) {
        var change = new ConfigChange(Key.of(LAYER + entry), Optional.of(Bytes.utf8(json)));
        return LayerEditor.followers(new ConfigLayer(LAYER, stored), List.of(change)).stream()
                .map(follower -> follower.path().toString().substring(LAYER.length()))
                .collect(Collectors.joining(" "));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        DB_POOL=1 db_pool=1                       | db/pool     | 9   | DB_POOL db_pool
        DB_POOL="1" db/pool=1                     | db/pool     | 9   | DB_POOL
        DB_MAXSIZE=1 db/max-size=1                | db/maxSize  | 9   | DB_MAXSIZE db/max-size
        s3/base-url=1                             | s3/baseURL  | 9   | s3/base-url
        # Different values show that two spellings are separate settings.
        DB_POOL=2 db/pool=1                       | db/pool     | 9   | ''
        m/a-b=1 m/a_b=2                           | m/aB        | 9   | ''
        max-size=1 maxSize=2                      | MAX_SIZE    | 9   | max-size
        my-hosts[0]=1 myHosts=[2]                 | myHosts     | [9] | ''
        my-hosts[0]=1 myHosts=[1]                 | myHosts     | [9] | my-hosts[0]
        DB_KEY="SEALEDa" db/key="SEALEDb"         | db/key      | 9   | DB_KEY
        m/a-b="SEALEDa" m/aB="SEALEDb"            | m/aB        | 9   | ''
        # A variable that could stand for either of two keys
        m/aB3x=1 m/Ab3X=1                         | M_AB3X      | 9   | ''
        M_AB3X=1 m/Ab3X=1                         | m/aB3x      | 9   | ''
        # Only indexes and variables are elements of a list.
        shop-0=1 shop-1=2                         | shop        | [9] | ''
        shop-1-12[0]=1                            | shop-11-2   | [9] | ''
        l=[{"s-1-12":1}]                          | l[0].s-11-2 | 9   | ''
        """)
    void onlySpellingsOfOneSettingFollow(String entries, String entry, String json, String expected) {
        Map<String, Bytes> stored = new LinkedHashMap<>();
        for (String each : entries.replace("SEALED", "parley-sealed:1:").split(" ", -1)) {
            String[] pathAndValue = each.split("=", 2);
            stored.put(pathAndValue[0], Bytes.utf8(pathAndValue[1]));
        }
        assertEquals(expected, followers(stored, entry, json));
    }

    @Test
    @Tag("extended")
    void theConsoleDecidesAsTheNodeDoes(@TempDir Path directory) throws Exception {
        List<String> families = List.of(
                "m.max-size m.maxSize m.max_size m.maxsize m.MAX_SIZE m.max.size M_MAX_SIZE M_MAXSIZE m_max_size",
                "max-size maxSize MAX_SIZE max_size MAXSIZE",
                "s-1-12 s-11-2 s_1_12 S_1_12 s+1-12 s112",
                "m.aB3x m.Ab3X m.ab3x M_AB3X m[aB3x] m[a-b3x]",
                "größe grüße Größe GR_SSE");
        List<String> values = List.of("1", "1", "1", "2", "parley-sealed:1:a", "parley-sealed:1:b");
        var random = new Random(1);
        var script =
                new StringBuilder(Files.readString(Path.of("src/main/resources/console/pages/changes/spellings.js")));
        List<String> expected = new ArrayList<>();
        for (int round = 0; round < 1_000; round++) {
            String[] names = families.get(round % families.size()).split(" ", -1);
            ObjectNode layer = JsonNodeFactory.instance.objectNode();
            random.ints(1 + random.nextInt(3), 0, names.length)
                    .forEach(i -> layer.put(names[i], values.get(random.nextInt(values.size()))));
            Map<String, Bytes> stored = new LinkedHashMap<>();
            layer.forEachEntry((key, value) -> stored.put(key, Bytes.utf8(value.toString())));
            String name = names[random.nextInt(names.length)];
            expected.add(name + " in " + layer + ": " + followers(stored, name, "9"));
            script.append(
                    "console.log('%1$s in %2$s:', spellingsInStep('%1$s', new Map(Object.entries(%2$s))).sort().join(' '));"
                            .formatted(name, layer));
        }
        Path file = Files.writeString(directory.resolve("cases.mjs"), script);
        Process node = new ProcessBuilder("node", file.toString())
                .redirectErrorStream(true)
                .start();
        String output = new String(node.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertEquals(0, node.waitFor(), output);
        assertIterableEquals(expected, output.lines().toList());
    }
}
