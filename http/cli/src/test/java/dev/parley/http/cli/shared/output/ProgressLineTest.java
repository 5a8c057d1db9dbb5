package dev.parley.http.cli.shared.output;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.cli.shared.output.ProgressText.Unit;
import dev.parley.http.cli.shared.terminal.StandardOutput;
import dev.parley.http.cli.shared.terminal.StreamKind;
import dev.parley.http.cli.shared.terminal.Terminal;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProgressLineTest {
    private static final long SECOND = 1_000_000_000;

    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    private ProgressLine line(StreamKind kind, String term) {
        var in = new ByteArrayInputStream(new byte[0]);
        var out = new StandardOutput(OutputStream.nullOutputStream(), StreamKind.OTHER);
        return new ProgressLine(Terminal.of(in, StreamKind.OTHER, out, err, kind, Map.of("TERM", term)));
    }

    private String said() {
        return err.toString(StandardCharsets.UTF_8);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        BYTES   | 536870912 | 2147483648 | 4 | work [###---------] 25 %, 512 MiB of 2.0 GiB, 128 MiB/s, 12 s left
        BYTES   | 900       | 0          | 2 | work 900 B, 450 B/s
        KEYS    | 1000      | 601000     | 1 | work [------------] 0 %, 1000 of 601000 keys, 1000/s, 10 min left
        KEYS    | 20        | 10         | 1 | work [############] 100 %, 10 of 10 keys, 20/s, 0 s left
        SECONDS | 3         | 12         | 3 | work [###---------] 25 %, 3 s of 12 s, 9 s left
        SECONDS | 3         | 0          | 3 | work, 3 s
        BYTES   | -1        | 100        | 3 | work, 3 s
        BYTES   | 0         | 100        | 3 | work [------------] 0 %, 0 B of 100 B, 0 B/s
        """)
    void thereAreAmountShareRateAndTheTimeLeft(Unit unit, long done, long total, long seconds, String text) {
        assertEquals(text, ProgressText.of("work", unit, done, total, seconds * SECOND));
    }

    @Test
    void theLineIsWrittenAnewAndGoesInTheEnd() {
        try (ProgressLine line = line(StreamKind.TERMINAL, "xterm")) {
            line.keys("copied", () -> 10, () -> 5);
            await().until(() -> said().contains("\r\u001b[Kcopied [######------] 50 %, 5 of 10 keys, "));
            line.say("a line that stays");
            assertTrue(said().endsWith("\r\u001b[Ka line that stays\n"), said());
            line.show("x".repeat(100));
            assertTrue(said().endsWith("\r\u001b[K" + "x".repeat(79)), said());
        }
        assertTrue(said().endsWith("x\r\u001b[K"), said());
    }

    @ParameterizedTest
    @CsvSource({"TERMINAL, dumb", "PIPE, xterm", "OTHER, xterm"})
    void elsewhereOnlyWhatStaysIsPrinted(StreamKind kind, String term) {
        try (ProgressLine line = line(kind, term)) {
            line.keys("copied", () -> 10, () -> 5);
            line.show("passing");
            line.say("a line that stays");
        }
        assertEquals("a line that stays\n", said());
    }
}
