package dev.parley.stories;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PipedOutputTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            <number>  pool = 21  ann | 7  pool = 21  ann  (was 20) | true
            <number>  pool = 21  ann | 7  pool = 21 (was 20)  ann  | false
            <number>  pool = 21      | 7  pool = 21 (was 20)       | false
            NAME  STATE              | NAME      STATE  AGE        | true
            NAME  STATE              | NAME  AGE  STATE            | false
            NAME  STATE              | NAME STATE                  | false
            <number>                 | 7 (stored)                  | false
            {"a":"<number>"}         | {"b":1,"a":2}               | true
            {"a":"<number>"}         | {"b":1}                     | false
            """)
    void fieldsMayOnlyBeAppended(String expected, String actual, boolean isCompatible) {
        assertEquals(isCompatible, PipedOutput.matches(expected, actual));
    }

    @Test
    void furtherLinesNeedAMark() {
        assertFalse(PipedOutput.matches(List.of("a"), List.of("a", "b")));
        assertTrue(PipedOutput.matches(List.of("a", "c", PipedOutput.MORE_LINES), List.of("a", "b", "c", "d")));
        assertFalse(PipedOutput.matches(List.of("a", "c", PipedOutput.MORE_LINES), List.of("a", "b")));
    }
}
