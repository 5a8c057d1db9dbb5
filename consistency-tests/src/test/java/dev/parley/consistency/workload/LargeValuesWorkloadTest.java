package dev.parley.consistency.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.consistency.json.Json;
import org.junit.jupiter.api.Test;

class LargeValuesWorkloadTest {
    @Test
    void onlyAnIntactValueIsRecordedAsItsNumber() {
        Json value = LargeValuesWorkload.valueOf(6);
        assertTrue(value.text().length() > 512 * 1024);
        assertEquals(Json.of(6), LargeValuesWorkload.numberOf(Store.value(value.text())));

        Json truncated = Store.value(value.text().substring(0, 65_536));
        Json mixed = Json.array(Json.of(13), value.items().getLast());
        assertEquals(Json.of("corrupt"), LargeValuesWorkload.numberOf(truncated));
        assertEquals(Json.of("corrupt"), LargeValuesWorkload.numberOf(mixed));
    }
}
