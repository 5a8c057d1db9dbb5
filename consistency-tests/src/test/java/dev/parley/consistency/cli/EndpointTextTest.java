package dev.parley.consistency.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.net.URI;
import java.util.Map;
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
        assertEquals(expected, new EndpointText(Map.of("PARLEY_CA_FILE", "")).convert(text));
    }

    @ParameterizedTest
    @ValueSource(strings = {"PARLEY_CA_FILE", "PARLEY_CERTIFICATE_FILE"})
    void aCaFileOrACertificateMakesHttpsTheDefaultScheme(String variable) {
        var endpoints = new EndpointText(Map.of(variable, "a.pem"));

        assertEquals(URI.create("https://n1:7070"), endpoints.convert("n1:7070"));
        assertEquals(URI.create("http://n1:7070"), endpoints.convert("http://n1:7070"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "n1:port", "n1 n2", "ftp://n1", "//n1/://", "://n1"})
    void otherTextIsRefused(String text) {
        assertThrows(TypeConversionException.class, () -> new EndpointText().convert(text));
    }
}
