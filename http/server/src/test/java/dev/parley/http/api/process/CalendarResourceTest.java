package dev.parley.http.api.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.server.HttpReply;
import dev.parley.http.server.TestServer;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

final class CalendarResourceTest {
    private static final String NIGHTLY = "schedule=30+2+*+*+*&zone=Europe/Berlin";

    private final AtomicLong clock = new AtomicLong(1_800_000_000_000L);
    private final TestServer store = TestServer.start();
    private final TestServer server = TestServer.start(store.node().replica(), clock, TestServer::destinations);

    @AfterEach
    void close() {
        server.close();
        store.close();
    }

    /** The latest and the next due time at a moment. */
    private String at(String now, String query) {
        clock.set(Instant.parse(now).toEpochMilli());
        HttpReply reply = server.get("/v1/calendar?" + query);
        assertEquals(200, reply.status(), reply::body);
        assertEquals(clock.get() / 1_000, reply.json().path("now").asLong());
        return time(reply.json().path("due")) + " " + time(reply.json().path("next"));
    }

    private static String time(JsonNode seconds) {
        return seconds.isNull()
                ? "none"
                : Instant.ofEpochSecond(seconds.asLong()).toString();
    }

    private static String from(String time) {
        return "&from=" + Instant.parse(time).getEpochSecond();
    }

    @Test
    void bothEndsOfTheIntervalAreIncluded() {
        String due = "2026-01-05T01:30:00Z";
        assertEquals(due + " 2026-01-06T01:30:00Z", at(due, NIGHTLY + from(due)));
        assertEquals("none " + due, at("2026-01-05T01:29:59.999Z", NIGHTLY + from(due)));
        assertEquals("none 2026-01-06T01:30:00Z", at("2026-01-05T12:00:00Z", NIGHTLY + from("2026-01-05T01:30:01Z")));
        assertEquals("none 2026-01-06T00:00:00Z", at(due, "schedule=@daily&timeout=5s"));
    }

    @Test
    void aFixedTimeIsDueOnceWhenTheClocksChange() {
        assertEquals(
                "2026-03-29T01:00:00Z 2026-03-30T00:30:00Z",
                at("2026-03-29T12:00:00Z", NIGHTLY + from("2026-03-28T12:00:00Z")));
        assertEquals("none 2026-10-26T01:30:00Z", at("2026-10-25T01:45:00Z", NIGHTLY + from("2026-10-25T00:30:01Z")));
    }

    @Test
    void anyDistanceIsCrossedWithoutVisitingItsTimes() {
        String now = "9000-01-01T00:00:00Z";
        assertEquals(now + " 9000-01-01T00:00:01Z", at(now, "schedule=*+*+*+*+*+*&zone=Europe/Berlin&from=0"));
        assertEquals(
                "2016-02-29T00:00:00Z 2044-02-29T00:00:00Z",
                at("2026-01-01T00:00:00Z", "schedule=0+0+0+29+2+MON&zone=Europe/London&from=0"));
        assertEquals("none 9000-01-02T00:00:00Z", at(now, "schedule=@daily" + from("9999-01-01T00:00:00Z")));
    }

    @Test
    void aRefusalNamesTheParameter() {
        Map.of(
                        "zone=UTC",
                        "schedule is required",
                        "schedule=",
                        "schedule must be a cron expression",
                        "schedule=daily",
                        "schedule must be a cron expression",
                        "schedule=" + "1,".repeat(200) + "1+*+*+*+*",
                        "longer than 256",
                        "schedule=0+0+30+2+*",
                        "never comes",
                        "schedule=@manual",
                        "never comes",
                        "schedule=0+*+2+*+3+SUNL&zone=Europe/Berlin",
                        "never comes",
                        "schedule=@daily&zone=Berlin",
                        "zone must be",
                        "schedule=@daily&zone=",
                        "zone must be",
                        "schedule=@daily&from=1800000000000",
                        "from must be")
                .forEach((query, expected) -> {
                    HttpReply reply = server.get("/v1/calendar?" + query);
                    assertEquals(400, reply.status(), query);
                    assertTrue(reply.body().contains(expected), reply::body);
                });
    }

    @Test
    void aRandomExpressionIsAnsweredOrRefused() {
        List<String> pieces = List.of("* 0 1 7 31 99999999999 - / , L W # ? MON FEB é".split(" "));
        Random random = new Random(129);
        int answered = 0;
        for (int round = 0; round < 600; round++) {
            StringBuilder expression = new StringBuilder();
            for (int field = random.nextInt(5, 7); field > 0; field--) {
                int count = random.nextInt(4) == 0 ? random.nextInt(1, 4) : 0;
                random.ints(count, 0, pieces.size()).forEach(index -> expression.append(pieces.get(index)));
                expression.append(count == 0 ? "* " : " ");
            }
            HttpReply reply = server.get(
                    "/v1/calendar?from=0&schedule=" + URLEncoder.encode(expression.toString(), StandardCharsets.UTF_8));
            assertTrue(reply.status() == 200 || reply.status() == 400, () -> expression + ": " + reply.body());
            answered += reply.status() == 200 ? 1 : 0;
        }
        assertTrue(answered > 50, "too few expressions were valid");
    }
}
