package dev.parley.http.api.cluster.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.http.message.JsonWriter;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

final class LastHourTest {
    private static final long BEGAN = 1_000_000;

    private static JsonNode json(LastHour hour) throws IOException {
        JsonWriter json = new JsonWriter(64);
        hour.writeTo(json.object());
        return new ObjectMapper().readTree(json.end().toBytes());
    }

    @Test
    void aSampleIsWhatHappenedSinceTheLastOne() throws IOException {
        LastHour hour = new LastHour(new LastHour.Reading(BEGAN, 10, 1_000, 0, 0, 0));
        hour.add(new LastHour.Reading(BEGAN + 5_000, 10, 1_000, 500, 7, 1));
        hour.add(new LastHour.Reading(BEGAN + 10_000, 14, 1_800, 503, 8, 2));
        JsonNode seen = json(hour);
        assertEquals("[0,4]", seen.get("requests").toString());
        assertEquals("[0,200]", seen.get("latency_micros").toString());
        assertEquals("[0,3]", seen.get("revisions").toString(), "tables that were opened are no writes");
        assertEquals("[7,8]", seen.get("log_bytes").toString());
        assertEquals("1970-01-01T00:16:50.000Z", seen.get("until").asString());
    }

    @Test
    void whatIsOlderThanAnHourIsForgotten() throws IOException {
        LastHour hour = new LastHour(new LastHour.Reading(BEGAN, 0, 0, 1, 0, 0));
        for (int i = 1; i <= LastHour.SAMPLES_MAX + 3; i++) {
            hour.add(new LastHour.Reading(BEGAN + i, 0, 0, 1, i, 0));
        }
        JsonNode log = json(hour).get("log_bytes");
        assertEquals(LastHour.SAMPLES_MAX, log.size());
        assertEquals(4, log.get(0).asLong());
    }
}
