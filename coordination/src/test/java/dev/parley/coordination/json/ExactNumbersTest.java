package dev.parley.coordination.json;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.core.json.JsonFactory;

class ExactNumbersTest {
    @ParameterizedTest
    @ValueSource(strings = {"1e9999999999", "[-1E-9999999999]", "{\"a\":0.1e-2147483647}"})
    void anExponentOutOfRangeIsMalformedJson(String json) {
        var mapper = ExactNumbers.mapper(new JsonFactory()).build();
        assertEquals(
                "Malformed numeric value: the exponent is out of range",
                assertThrows(StreamReadException.class, () -> mapper.readTree(json))
                        .getOriginalMessage());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "-0.0",
                "-0e5",
                "0.00",
                "1.10",
                "0.0000005",
                "5e-7",
                "1e400",
                "-0.1E-400",
                "9007199254740993",
                "0.1234567890123456789012345"
            })
    void aNumberIsWrittenAgainAsItWas(String number) {
        var mapper = ExactNumbers.mapper(new JsonFactory()).build();
        assertEquals("[" + number + "]", mapper.readTree("[" + number + "]").toString());
        byte[] object = ("{\"n\":" + number + "}").getBytes(StandardCharsets.UTF_8);
        assertEquals("{\"n\":" + number + "}", mapper.readTree(object).toString());
        assertEquals(0, new BigDecimal(number).compareTo(mapper.readTree(number).decimalValue()));
    }
}
