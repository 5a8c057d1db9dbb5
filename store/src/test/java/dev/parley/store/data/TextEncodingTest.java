package dev.parley.store.data;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.Charset;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class TextEncodingTest {
    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE"})
    void aStoredValueKeepsItsMeaningInEveryEncodingThatWasEverAccepted(String charset) {
        for (String json : List.of("7", "\"\u0100\"", "{\"a\":\"größe 😀\"}")) {
            for (String mark : List.of("", "\uFEFF")) {
                Bytes stored = Bytes.wrap((mark + json).getBytes(Charset.forName(charset)));
                assertEquals(json, TextEncoding.repaired(stored).utf8());
            }
        }
    }
}
