package dev.parley.http.node.directory;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.backup.Restore;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class RestoreChoiceTest {
    private static void check(String content) {
        List<String> hooks = content.equals("hooks") ? List.of("chat") : List.of();
        List<String> processes = content.equals("processes") ? List.of("report") : List.of();
        RestoreChoice.requireNoneNeeded(
                new Restore.Summary(null, content.equals("tokens"), hooks, processes, 0), "orders");
    }

    @ParameterizedTest
    @ValueSource(strings = {"hooks", "processes", "tokens"})
    void eachKindOfContentNeedsAChoice(String content) {
        String message =
                assertThrows(RestoreChoice.Missing.class, () -> check(content)).getMessage();

        assertTrue(message.contains("the backup has " + content + ". "), message);
    }

    @Test
    void plainDataNeedsNone() {
        assertDoesNotThrow(() -> check("keys"));
    }
}
