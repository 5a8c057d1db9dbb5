package dev.parley.coordination.config.edit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.coordination.config.layer.ConfigLayer;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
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
}
