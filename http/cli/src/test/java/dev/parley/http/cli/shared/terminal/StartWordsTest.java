package dev.parley.http.cli.shared.terminal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class StartWordsTest {
    private static final byte[] COMMAND_LINE =
            "java\0-jar\0parley.jar\0put\0größe\0\0".getBytes(StandardCharsets.UTF_8);

    private static Optional<List<String>> typed(byte[] commandLine, String... read) {
        return StartWords.arguments(commandLine, StandardCharsets.US_ASCII, read);
    }

    @Test
    void whatTheLocaleReplacedComesBackAsTyped() {
        assertEquals(
                Optional.of(List.of("put", "größe", "")),
                typed(COMMAND_LINE, "put", "gr\uFFFD\uFFFD\uFFFD\uFFFDe", ""));
        assertEquals(
                Map.of("PARLEY_NODE_LABELS", "ort=Köln", "EMPTY", ""),
                StartWords.environment("PARLEY_NODE_LABELS=ort=Köln\0EMPTY=\0".getBytes(StandardCharsets.UTF_8)));
    }

    @Test
    void otherWordsThanThoseOfTheProcessAndOtherBytesThanUtf8AreRefused() {
        assertEquals(Optional.empty(), typed(COMMAND_LINE, "get", "gr\uFFFD\uFFFD\uFFFD\uFFFDe", ""));
        assertEquals(Optional.empty(), typed(new byte[] {'a', 0}, "a", "\uFFFD"));
        assertEquals(Optional.empty(), typed(new byte[] {(byte) 0xE4, 0}, "\uFFFD"));
    }

    @Test
    void aStreamIsATerminalAPipeOrSomethingElse() {
        assertEquals(StreamKind.TERMINAL, StreamKind.ofTarget("/dev/pts/3"));
        assertEquals(StreamKind.PIPE, StreamKind.ofTarget("pipe:[4711]"));
        assertEquals(StreamKind.OTHER, StreamKind.ofTarget("/dev/full"));
    }
}
