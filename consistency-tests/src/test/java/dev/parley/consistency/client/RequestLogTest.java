package dev.parley.consistency.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.consistency.json.Json;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RequestLogTest {
    private final RequestLog log = new RequestLog();

    private void send(String line, String response) {
        log.begin("n1", line, Map.of(), "")
                .complete(new Reply.Answer(200, Map.of(), response.getBytes(StandardCharsets.UTF_8)));
    }

    private List<String> column(String field) {
        return log.upToViolation().items().stream()
                .map(request -> request.get(field).plainText())
                .toList();
    }

    @Test
    void pollsDoNotPushTheRestOfTheScriptOut() {
        send("PUT /a", "");
        for (int poll = 0; poll < 200; poll++) {
            send("GET /a", "");
        }

        assertEquals(List.of("1", "2", "200", "201"), column("number"));
    }

    @Test
    void aLongScriptKeepsItsBeginningAndItsEnd() {
        for (int key = 1; key <= 500; key++) {
            send("GET /" + key, "x".repeat(10_000));
        }

        List<String> requests = column("request");
        assertEquals(RequestLog.REQUESTS_MAX, requests.size());
        assertEquals(List.of("GET /1", "GET /500"), List.of(requests.getFirst(), requests.getLast()));
        assertTrue(log.upToViolation().text().length() < 60_000);
    }

    @Test
    void theLatestResponseIsDecisiveAndAWaitingRequestStaysOpen() {
        send("PUT /a", "");
        log.begin("n2", "POST /lock", Map.of("If-Match", "3"), "{}");

        assertEquals(List.of("true", "false"), column("decisive"));
        Json waiting = log.upToViolation().items().getLast();
        assertEquals(Json.NULL, waiting.get("received"));
        assertEquals(Json.of("If-Match: 3\n{}"), waiting.get("content"));
    }
}
