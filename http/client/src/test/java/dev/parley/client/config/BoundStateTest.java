package dev.parley.client.config;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.client.bind.VerbatimJson;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class BoundStateTest {
    private static BoundState deep(String innermost) {
        String json = "{\"a\":".repeat(510) + innermost + "}".repeat(510);
        return new BoundState(
                1, List.of(VerbatimJson.parse(json.getBytes(StandardCharsets.UTF_8))), Map.of(), Set.of());
    }

    @Test
    void theDeepestValuesAreComparedWithTheirOrder() {
        BoundState state = deep("{\"x\":1,\"y\":1.10}");

        assertTrue(state.hasValuesOf(deep("{\"x\":1,\"y\":1.10}")));
        assertFalse(state.hasValuesOf(deep("{\"y\":1.10,\"x\":1}")));
    }
}
