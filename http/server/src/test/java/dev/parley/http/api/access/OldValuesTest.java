package dev.parley.http.api.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** The old values in the history of the configuration. Requests are written with single quotes in place of double quotes. */
final class OldValuesTest {
    private static final String PATH = "orders/prod/pool";
    private static final String HISTORY = "GET /v1/config-history?path=" + PATH;

    private final EnforcedServer server = new EnforcedServer();

    @AfterEach
    void stop() {
        server.close();
    }

    private JsonNode done(String request) {
        return server.done(request.replace('\'', '"'));
    }

    private long set(String value) {
        return done("PUT /v1/config/" + PATH + " " + value).path("revision").asLong();
    }

    private void rollOut(String change, String end) {
        String id = done("POST /v1/config-rollouts {'changes':[{'path':'" + PATH + "'," + change
                        + "}],'stages':[{'labels':'zone=a','for':'1h'}]}")
                .path("id")
                .asString();
        done("POST /v1/config-rollouts/" + id + ":" + end);
    }

    private List<String> history() {
        return done(HISTORY)
                .path("items")
                .valueStream()
                .map(item -> Stream.of("type", "previous", "value", "reverted", "old_values_omitted")
                        .map(field -> item.path(field).asString("-"))
                        .collect(Collectors.joining(" ")))
                .toList()
                .reversed();
    }

    @Test
    void everyItemHasItsOldValueWhereverTheHistoryIsCompacted() {
        set("1");
        set("2");
        rollOut("'value':3", "abort");
        rollOut("'delete':true", "abort");
        rollOut("'value':4", "finish");
        done("DELETE /v1/config/" + PATH);
        long newest = set("5");
        List<String> expected = List.of(
                "put - 1 - -",
                "put 1 2 - -",
                "rollout 2 3 - -",
                "rollout 2 - 3 -",
                "rollout 2 - - -",
                "rollout 2 - - -",
                "rollout 2 4 - -",
                "put 2 4 - -",
                "delete 4 - - -",
                "put - 5 - -");
        assertEquals(expected, history());
        for (long revision = 1; revision <= newest; revision++) {
            done("POST /v1/compact {'revision':" + revision + "}");
            assertEquals(expected, history(), "compacted at " + revision);
        }
    }

    @Test
    void plainTextThatWasSealedLaterIsWithheldAsAnOldValueToo() {
        String reader = server.user("reader", "read config *");
        set("'planted-stable'");
        rollOut("'value':'planted-staged'", "abort");
        long sealed = set(done("POST /v1/config-seals {'layer':'orders/prod/','value':'x'}")
                .path("sealed")
                .toString());

        for (long compacted : List.of(1L, sealed)) {
            done("POST /v1/compact {'revision':" + compacted + "}");
            JsonNode seen = server.send(HISTORY, reader).json();
            assertTrue(
                    seen.at("/items/0").has("previous") && seen.at("/items/1").has("reverted"), seen::toString);
            assertFalse(seen.toString().contains("planted"), seen::toString);
            assertEquals("planted-stable", done(HISTORY).at("/items/0/previous").asString());
        }
    }

    @Test
    @Tag("slow")
    void aLargeDeletionOmitsTheOldValuesThatDoNotFit() {
        List<String> paths =
                Stream.iterate(0, i -> i + 1).limit(12).map(i -> "big/" + i).toList();
        paths.forEach(path -> done("PUT /v1/config/" + path + " '" + "x".repeat(900_000) + "'"));
        done(paths.stream()
                .map(path -> "{'path':'" + path + "','delete':true}")
                .collect(Collectors.joining(",", "POST /v1/config-releases {'changes':[", "]}")));

        JsonNode items = done("GET /v1/config-history?prefix=big/").path("items");
        assertEquals(paths.size(), items.size());
        assertTrue(items.get(0).has("previous"));
        assertTrue(items.get(paths.size() - 1).path("old_values_omitted").asBoolean());
    }
}
