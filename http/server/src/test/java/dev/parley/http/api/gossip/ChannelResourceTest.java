package dev.parley.http.api.gossip;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.gossip.channel.Channels;
import dev.parley.http.server.HttpReply;
import dev.parley.http.server.SseClient;
import dev.parley.http.server.TestServer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

class ChannelResourceTest {
    private static TestServer server;

    @BeforeAll
    static void start() {
        server = TestServer.start();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static String publish(String topic, String data) {
        HttpReply reply = server.post("/v1/channels/" + topic + "/messages", "{\"data\":" + data + "}");
        assertEquals(202, reply.status(), reply::toString);
        assertFalse(reply.header("Parley-Revision").isPresent());
        return reply.json().get("id").asString();
    }

    private static List<String> data(HttpReply reply) {
        List<String> data = new ArrayList<>();
        reply.json()
                .get("messages")
                .forEach(message -> data.add(message.get("data").toString()));
        return data;
    }

    @Test
    void messagesAreReadInOrderAndFromAnyOfThemOn() {
        List<String> ids = List.of(publish("t", "1"), publish("t", "{ \"a\": [ 2 ] }"), publish("t", "1e400"));
        HttpReply all = server.get("/v1/channels/t/messages");
        assertEquals(
                List.of("1", "{\"a\":[2]}", "1e400"),
                List.of(
                        all.json().at("/messages/0/data").toString(),
                        all.json().at("/messages/1/data").toString(),
                        all.body().replaceAll("(?s).*\"data\":(1e400).*", "$1")));
        assertEquals(ids.get(0), all.json().at("/messages/0/id").asString());
        assertEquals("n1", all.json().at("/messages/0/node").asString());
        assertEquals(
                2,
                data(server.get("/v1/channels/t/messages?after=" + ids.get(0))).size());
        HttpReply page = server.get("/v1/channels/t/messages?limit=2");
        assertEquals(2, data(page).size());
        String next = page.json().get("next").asString();
        assertEquals(
                1, data(server.get("/v1/channels/t/messages?after=" + next)).size());
        assertEquals(
                "{\"messages\":[],\"next\":\"\"}",
                server.get("/v1/channels/empty/messages").body());
    }

    @Test
    void aStreamBeginsNowAndResumesBehindTheLastOne() {
        publish("live", "0");
        String last;
        try (SseClient events = SseClient.open(server, "/v1/channels/live/messages", "Accept: text/event-stream")) {
            publish("live", "1");
            SseClient.Message message = events.next();
            assertEquals(1, message.data().get("data").asInt());
            last = message.id();
        }
        publish("live", "2");
        publish("live", "3");
        try (SseClient events = SseClient.open(
                server, "/v1/channels/live/messages", "Accept: text/event-stream", "Last-Event-ID: " + last)) {
            assertEquals(2, events.next().data().get("data").asInt());
            assertEquals(3, events.next().data().get("data").asInt());
        }
        JsonNode all = server.get("/v1/channels/live/messages", "Accept: application/json")
                .json();
        assertEquals(4, all.get("messages").size());
    }

    @Test
    void dataIsMeasuredAsItIsKept() {
        int most = Channels.DATA_BYTES_MAX;
        publish("large", "\"" + "x".repeat(most - 2) + "\"");
        HttpReply reply = server.post("/v1/channels/large/messages", "{\"data\":\"" + "x".repeat(most - 1) + "\"}");
        assertEquals(413, reply.status(), reply::toString);
        assertEquals("/data", reply.json().get("field").asString());
        assertEquals(1, data(server.get("/v1/channels/large/messages")).size());
    }

    @Test
    void whatIsMalformedIsRefusedByName() {
        assertEquals(
                "after",
                server.get("/v1/channels/t/messages?after=zzz")
                        .json()
                        .get("field")
                        .asString());
        assertEquals(
                "limit",
                server.get("/v1/channels/t/messages?limit=0")
                        .json()
                        .get("field")
                        .asString());
        assertEquals(
                "Last-Event-ID",
                server.get("/v1/channels/t/messages", "Last-Event-ID: ?")
                        .json()
                        .get("field")
                        .asString());
        assertEquals(
                400,
                server.post("/v1/channels/t/messages", "{\"data\":1,\"data\":2}")
                        .status());
        assertEquals(
                "/data",
                server.post("/v1/channels/t/messages", "{}").json().get("field").asString());
        assertEquals(
                400, server.post("/v1/channels/t%2Fx/messages", "{\"data\":1}").status());
        assertEquals(
                413,
                server.post("/v1/channels/t/messages", "{\"data\":\"" + "x".repeat(70_000) + "\"}")
                        .status());
        assertEquals(405, server.delete("/v1/channels/t/messages").status());
        assertEquals(0, server.http().faults());
    }

    @Test
    void aStreamResumesFromItsFirstIdOrLearnsOfTheGap() throws IOException {
        String path = "/v1/channels/quiet/messages";
        String first;
        try (SseClient events = SseClient.open(server, path, "Accept: text/event-stream")) {
            first = events.firstId();
        }
        assertFalse(first.isEmpty());
        publish("quiet", "1");
        try (SseClient events = SseClient.open(server, path, "Accept: text/event-stream", "Last-Event-ID: " + first)) {
            assertEquals(1, events.next().data().get("data").asInt());
        }

        for (int i = 0; i < 130; i++) {
            publish("quiet", '"' + "x".repeat(Channels.DATA_BYTES_MAX - 2) + '"');
        }

        assertTrue(
                server.get(path + "?limit=1&after=" + first).json().path("gap").asBoolean());
        assertFalse(server.get(path + "?limit=1").json().has("gap"));
        try (SseClient events = SseClient.open(server, path, "Accept: text/event-stream", "Last-Event-ID: " + first)) {
            SseClient.Message gap = events.next();
            assertEquals("gap", gap.name());
            assertTrue(events.next().data().has("data"));
            assertFalse(server.get(path + "?limit=1&after=" + gap.id()).json().has("gap"));
        }
    }
}
