package dev.parley.http.cli.config.release;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.cli.fixture.CannedNode;
import dev.parley.http.cli.fixture.CommandRun;
import java.io.IOException;
import java.util.Map;
import java.util.StringJoiner;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class FallingDatesTest {
    private static final String TIME = "2025-01-01T11:50:00Z";

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "a slow clock dated the last change,  11:00:00 12:00:00 11:40:00,     3, true",
        "a fast clock dated an older change,  11:00:00 15:00:00 11:55:00,     1, true",
        "the dates rise,                      11:00:00 11:40:00 12:00:00,     2, false",
        "the dates fell before the time,      11:30:00 11:00:00 12:00:00,     2, false",
        "the clocks of two nodes differ,      11:00:00 12:00:00.300 12:00:00, 1, false"
    })
    void commandsWarnOnlyIfATimeIsAmbiguous(String name, String dates, int chosen, boolean isAmbiguous)
            throws IOException {
        Map<String, String> bodies =
                Map.of("/v1/config-history", history(dates.split(" ")), "/v1/config-plans", "{\"revision\":3}");
        try (var node = new CannedNode(bodies)) {
            CommandRun rollback = node.run("config rollback shop/ " + TIME + " --plan");
            rollback.output();
            assertTrue(rollback.errors().contains("is revision " + chosen), rollback::errors);
            assertEquals(isAmbiguous, rollback.errors().contains("a clock was wrong"), rollback::errors);

            CommandRun history = node.run("config history shop/ --since " + TIME);
            history.output();
            assertEquals(isAmbiguous, history.errors().contains("a clock was wrong"), history::errors);
        }
    }

    private static String history(String... oldestFirst) {
        var items = new StringJoiner(",", "{\"items\":[", "]}");
        for (int revision = oldestFirst.length; revision > 0; revision--) {
            items.add(
                    "{\"revision\":%d,\"at\":\"2025-01-01T%sZ\",\"type\":\"put\",\"path\":\"shop/prod/pool\",\"value\":1}"
                            .formatted(revision, oldestFirst[revision - 1]));
        }
        return items.toString();
    }
}
