package dev.parley.consistency.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.net.URI;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.TypeConversionException;

final class EndpointTextTest {
    @ParameterizedTest
    @CsvSource({
        "127.0.0.1:7071, http://127.0.0.1:7071",
        "' localhost:7071', http://localhost:7071",
        "[::1]:7071, http://[::1]:7071",
        "HTTPS://n1:7070, https://n1:7070"
    })
    void theSchemeIsOptional(String text, URI expected) {
        assertEquals(expected, new EndpointText().convert(text));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "n1:port", "n1 n2", "ftp://n1", "//n1/://", "://n1"})
    void otherTextIsRefused(String text) {
        assertThrows(TypeConversionException.class, () -> new EndpointText().convert(text));
    }
}
