package dev.parley.coordination.config.layer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.coordination.json.StrictJson;
import dev.parley.store.data.Bytes;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class JsonEqualityTest {
    @ParameterizedTest
    @CsvSource({
        "[1.1], [1.10], true",
        "1.1, 1.2, false",
        "100e2147483647, 100e2147483647, true",
        "100e2147483647, 1.0, false"
    })
    void decimalsAreComparedWithoutTheirTrailingZeros(String left, String right, boolean isSame) {
        assertEquals(
                isSame,
                JsonEquality.sameIgnoringScale(StrictJson.read(Bytes.utf8(left)), StrictJson.read(Bytes.utf8(right))));
    }
}
