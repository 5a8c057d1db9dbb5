package dev.parley.consistency.json;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class JsonParserTest {
    private static final String SAMPLE = "{\"b\":[1,-2.5,9223372036854775808,true,null],\"a\":{\"\":\"\\ud800\\n\"}}";

    @Test
    void valuesKeepTheirOrderAndPrecision() {
        assertEquals(SAMPLE, JsonParser.parse(SAMPLE).text());
        assertEquals(Json.of(100), JsonParser.parse(" 1.0e2\r\n"));
        assertEquals(Json.of(2), JsonParser.parse("{\"a\":1,\"a\":2}").get("a"));
    }

    @Test
    void objectsOfAnySizeEqualThoseThatWereNotParsed() {
        Map<String, Json> members = new LinkedHashMap<>();
        for (int i = 40; i > 0; i--) {
            var built = new Json.Obj(members);
            Json parsed = JsonParser.parse(built.text());

            assertEquals(built, parsed);
            assertEquals(parsed, built);
            assertEquals(built.hashCode(), parsed.hashCode());
            assertEquals(built.text(), parsed.text());
            members.put("name" + i, i % 2 == 0 ? Json.NULL : Json.of("text" + i));
        }
    }

    @Test
    void anythingButOneValueIsRefusedWithItsPosition() {
        for (String text :
                List.of("", "1 2", "[1,", "[1,]", "{a:1}", "01", "NaN", "1e99999999999", "[".repeat(100_000))) {
            var refused = assertThrows(JsonSyntaxException.class, () -> JsonParser.parse(text), text);
            assertTrue(refused.getMessage().matches("(?s).* at character \\d+"), refused::getMessage);
        }
    }

    @Test
    void damagedTextIsRefusedOrSurvivesARoundTrip() {
        var random = new Random(1);
        for (int i = 0; i < 2_000; i++) {
            var text = new StringBuilder(SAMPLE);
            text.setCharAt(random.nextInt(text.length()), (char) random.nextInt(128));
            Json value;
            try {
                value = JsonParser.parse(text.toString());
            } catch (JsonSyntaxException refused) {
                continue;
            }
            assertEquals(value, JsonParser.parse(value.text()), text::toString);
        }
    }
}
