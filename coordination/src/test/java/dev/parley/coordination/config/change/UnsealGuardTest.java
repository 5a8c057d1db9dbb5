package dev.parley.coordination.config.change;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.coordination.json.StrictJson;
import dev.parley.store.data.Bytes;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnsealGuardTest {
    private static Map<String, Bytes> entries(String cell) {
        String json = cell.replaceAll("S(\\d)", "\"parley-sealed:$1\"");
        return StrictJson.stored(Bytes.utf8(json))
                .propertyStream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, entry -> Bytes.utf8(entry.getValue().toString())));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        {"db/pw":S1}              | {"db/pw":"x"}                | true
        {"db/pw":S1}              | {"db/pw":1234}               | true
        {"db/pw":S1}              | {"DB_PW":"x"}                | true
        {"db/pw":S1}              | {"db":{"pw":"x"}}            | true
        {"db/pw":S1}              | {"db/pw":{"value":"x"}}      | true
        {"db":{"a":S1,"b":S2}}    | {"db":{"a":S1,"b":"x"}}      | true
        {"db":{"pw":S1}}          | {"db":{"old":S1,"pw":"x"}}   | true
        {"db":{"pw":S1,"u":"x"}}  | {"db":{"pw":"x","u":"x"}}    | true
        {"l":["a",S1]}            | {"l[1]":"x"}                 | true
        {"db/pw":S1}              | {"db/pw":S2,"db/user":"x"}   | false
        {"db":{"pw":S1,"u":"x"}}  | {"db":{"pw":S1,"u":"y"}}     | false
        {"db":{"pw":S1,"u":"x"}}  | {"db":{"u":"y"}}             | false
        {"l":["a",S1]}            | {"l":["a","b",S1]}           | false
        {"l":[S1,"a"]}            | {"l":["a"]}                  | false
        """)
    void onlyPlainTextInThePlaceOfASecretIsRefused(String stored, String writes, boolean isRefused) {
        assertEquals(
                isRefused,
                UnsealGuard.firstUnsealed(entries(stored), entries(writes)).isPresent());
    }
}
