package dev.parley.client.bind;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** The types of programs that were written for Jackson 2, which version 1.5 of the client used. */
class ProgramTypesTest {
    public static final class Chart {
        @JsonIgnore
        private String pin = "1234";

        private int xAxis = 3;

        public String getURL() {
            return "u";
        }

        public String getPIN() {
            return pin;
        }

        public int getxAxis() {
            return xAxis;
        }

        public void setxAxis(int value) {
            xAxis = value;
        }
    }

    @JsonNaming(PropertyNamingStrategies.SnakeCaseStrategy.class)
    record Old(int maxSize) {}

    @JsonNaming(PropertyNamingStrategies.SnakeCaseStrategy.class)
    @tools.jackson.databind.annotation.JsonNaming(
            tools.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy.class)
    record Both(int maxSize) {}

    private static String stored(Object value) {
        return new String(VerbatimJson.write(ValueEncoder.toJson(value)), UTF_8);
    }

    private static <T> T bind(String json, Class<T> type) {
        return ValueBinder.PASSING_NULL.bind(List.of(VerbatimJson.parse(json.getBytes(UTF_8))), type);
    }

    private static void assertRefused(String subject, Executable call) {
        String message = assertThrows(IllegalArgumentException.class, call).getMessage();
        assertTrue(message.contains(subject) && message.contains("belongs to Jackson 2"), message);
    }

    @Test
    void valuesAreStoredAsJackson2StoredThem() throws Exception {
        record Link(String URL, boolean isOpen) {}
        var jackson2 = new ObjectMapper();
        for (Object value : List.of(
                new Chart(),
                new Link("u", true),
                Map.of(ZonedDateTime.parse("2030-01-31T12:30+01:00[Europe/Paris]"), 1))) {
            assertEquals(jackson2.readTree(jackson2.writeValueAsString(value)), jackson2.readTree(stored(value)));
        }
        assertEquals(7, bind("{\"xAxis\":7}", Chart.class).getxAxis());
    }

    @Test
    void whatJackson3WouldIgnoreIsRefused() {
        record Member(
                @JsonSerialize(using = ToStringSerializer.class)
                long id) {}
        record Outer(List<Old> pools) {}
        record Tree(JsonNode rest) {}
        assertRefused("@JsonNaming on " + Old.class.getName(), () -> stored(new Old(1)));
        assertRefused("@JsonNaming", () -> bind("{\"max_size\":1}", Old.class));
        assertRefused("@JsonNaming", () -> bind("{\"pools\":[{\"max_size\":1}]}", Outer.class));
        assertRefused("@JsonNaming", () -> bind("{\"pools\":[]}", Outer.class));
        assertRefused("@JsonSerialize on id", () -> stored(new Member(1)));
        assertRefused("ObjectNode", () -> stored(new ObjectMapper().createObjectNode()));
        assertRefused("JsonNode", () -> bind("{\"rest\":{}}", Tree.class));
    }

    @Test
    void aTypeMayHaveTheAnnotationsOfBothVersions() {
        assertEquals("{\"max_size\":1}", stored(new Both(1)));
        assertEquals(new Both(1), bind("{\"max_size\":1}", Both.class));
    }
}
