package dev.parley.consistency.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.consistency.json.Json;
import dev.parley.consistency.json.JsonParser;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HistoryReaderTest {
    private static final String INVOKE =
            "{\"index\":0,\"process\":1,\"type\":\"invoke\",\"f\":\"write\",\"key\":\"a\",\"value\":1}";

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{",
                "[]",
                "7",
                "{\"type\":\"ok\",\"f\":\"read\"}",
                "{\"process\":true,\"type\":\"ok\",\"f\":\"read\"}",
                "{\"process\":1,\"type\":\"done\",\"f\":\"read\"}",
                "{\"process\":1,\"type\":\"ok\"}",
                "{\"process\":1,\"type\":\"ok\",\"f\":\"read\"} x",
                "{\"process\":01,\"type\":\"ok\",\"f\":\"read\"}"
            })
    void aLineThatIsNotAnEventIsNamedInTheError(String line) {
        MalformedHistoryException error = assertThrows(
                MalformedHistoryException.class, () -> HistoryReader.parse("h.jsonl", INVOKE + "\n\n" + line + "\n"));
        assertTrue(error.getMessage().startsWith("h.jsonl:3: "), error.getMessage());
    }

    @Test
    void unknownFieldsAndBlankLinesAreIgnored() {
        History history = HistoryReader.parse(
                "h",
                INVOKE
                        + "\n\n{\"process\":\"nemesis\",\"type\":\"info\",\"f\":\"kill\",\"value\":[\"n1\"],\"x\":{}}\n"
                        + "{\"process\":1,\"type\":\"ok\",\"f\":\"write\",\"node\":\"n2\"}\n");
        assertEquals(3, history.events().size());
        assertEquals(1, history.faults().size());
    }

    @Test
    void valuesAreComparedByContent() {
        HistoryEvent event = HistoryReader.parse(
                        "h",
                        "{\"process\":1,\"type\":\"invoke\",\"f\":\"write\",\"key\":7,"
                                + "\"value\":{\"b\":[1.0,\"x\",null],\"a\":1e2}}")
                .events()
                .getFirst();
        assertEquals("7", event.key());
        assertEquals(JsonParser.parse("{\"a\":100,\"b\":[1,\"x\",null]}"), event.value());
        assertEquals(Json.of(100), event.value().get("a"));
    }
}
