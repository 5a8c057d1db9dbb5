package dev.parley.http.api.gossip;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.gossip.chat.ChatPosition;
import dev.parley.http.api.access.RightsMatrix;
import dev.parley.http.server.HttpReply;
import dev.parley.http.server.SseClient;
import dev.parley.http.server.TestServer;
import dev.parley.store.chat.Author;
import dev.parley.store.chat.ChatId;
import dev.parley.store.chat.Coverage;
import dev.parley.store.chat.ReadPosition;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

class ChatResourceTest {
    private static TestServer server;

    @BeforeAll
    static void start() {
        server = TestServer.start();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static JsonNode post(String room, String text) {
        HttpReply reply =
                server.post("/v1/chat/rooms/" + room + "/messages", "{\"user\":\"ann\",\"text\":\"" + text + "\"}");
        assertEquals(201, reply.status(), reply::toString);
        assertFalse(reply.header("Parley-Revision").isPresent());
        assertEquals(
                "/v1/chat/rooms/" + room + "/messages", reply.header("Location").orElse(""));
        return reply.json();
    }

    private static List<String> texts(HttpReply reply) {
        assertEquals(200, reply.status(), reply::toString);
        List<String> texts = new ArrayList<>();
        reply.json()
                .get("messages")
                .forEach(message -> texts.add(message.get("text").asString()));
        return texts;
    }

    /** A message says who, what and when. */
    @Test
    @DisplayName("a message has a user, a text and a time, and says where it stands")
    void aMessageIsPostedAndRead() {
        JsonNode first = post("talk", "hello");
        assertEquals(first.get("stamp").asString() + "-n1", first.get("id").asString());
        assertEquals("talk", first.get("room").asString());
        assertEquals("ann", first.get("user").asString());
        assertEquals(1, first.get("sequence").asInt());
        assertEquals(1, first.get("durable_on").asInt());
        assertTrue(first.get("at").asString().endsWith("Z"));
        JsonNode second = post("talk", "again");
        post("talk", "and again");
        String base = "/v1/chat/rooms/talk/messages";
        assertEquals(List.of("hello", "again", "and again"), texts(server.get(base)));
        assertEquals(List.of("again", "and again"), texts(server.get(base + "?limit=2")));
        assertTrue(server.get(base + "?limit=2").json().get("more").asBoolean());
        assertEquals(
                List.of("hello"),
                texts(server.get(base + "?before=" + second.get("id").asString())));
        assertEquals(
                List.of("and again"),
                texts(server.get(base + "?after=" + second.get("id").asString())));
        String position = server.get(base).json().get("position").asString();
        assertEquals(List.of(), texts(server.get(base + "?after=" + position)));
        post("talk", "later");
        assertEquals(List.of("later"), texts(server.get(base + "?after=" + position)));
        JsonNode room = server.get("/v1/chat/rooms").json().get("rooms").findParent("room");
        assertEquals(
                true, server.get("/v1/chat/rooms").body().contains("\"room\":\"talk\",\"messages\":4"), room::toString);
    }

    @Test
    void whoReadsOnBehindAMessageIsShownEveryPage() {
        String after = post("pages", "0").get("id").asString();
        for (int i = 1; i <= 5; i++) {
            post("pages", Integer.toString(i));
        }
        List<String> read = new ArrayList<>();
        for (int page = 0; page < 3; page++) {
            HttpReply reply = server.get("/v1/chat/rooms/pages/messages?limit=2&after=" + after);
            read.addAll(texts(reply));
            after = reply.json().get("position").asString();
        }
        assertEquals(List.of("1", "2", "3", "4", "5"), read);
        post("pages", "6");
        assertEquals(List.of("6"), texts(server.get("/v1/chat/rooms/pages/messages?after=" + after)));
    }

    @Test
    void anUnknownRoomIsEmptyAndNotListed() {
        assertEquals(List.of(), texts(server.get("/v1/chat/rooms/nowhere/messages")));
        assertEquals(
                "{\"room\":\"nowhere\",\"users\":[]}",
                server.get("/v1/chat/rooms/nowhere/presence").body());
        assertFalse(server.get("/v1/chat/rooms").body().contains("nowhere"));
    }

    @Test
    void aStreamBeginsNowAndResumesBehindAPosition() {
        post("stream", "before");
        String last;
        try (SseClient events = SseClient.open(server, "/v1/chat/rooms/stream/events")) {
            post("stream", "one");
            SseClient.Message message = events.next();
            assertEquals("message", message.name());
            assertEquals("one", message.data().get("text").asString());
            last = message.id();
        }
        post("stream", "two");
        try (SseClient events = SseClient.open(server, "/v1/chat/rooms/stream/events", "Last-Event-ID: " + last)) {
            assertEquals("two", events.next().data().get("text").asString());
            post("stream", "three");
            assertEquals("three", events.next().data().get("text").asString());
        }
    }

    @Test
    void aStreamThatBreaksBeforeItsFirstMessageResumesFromItsFirstId() throws IOException {
        post("quiet", "before");
        String first;
        try (SseClient events = SseClient.open(server, "/v1/chat/rooms/quiet/events")) {
            first = events.firstId();
        }
        assertFalse(first.isEmpty());
        post("quiet", "during the break");

        try (SseClient events = SseClient.open(server, "/v1/chat/rooms/quiet/events", "Last-Event-ID: " + first)) {
            assertEquals("during the break", events.next().data().get("text").asString());
        }
    }

    @Test
    void aStreamThatBreaksWhileItCatchesUpResumesAfterItsLastEvent() {
        String last = server.get("/v1/chat/rooms/broken/messages")
                .json()
                .get("position")
                .asString();
        List<String> texts = List.of("one", "two", "three");
        texts.forEach(text -> post("broken", text));

        for (String text : texts) {
            try (SseClient events = SseClient.open(server, "/v1/chat/rooms/broken/events", "Last-Event-ID: " + last)) {
                SseClient.Message message = events.next();
                assertEquals(text, message.data().get("text").asString());
                last = message.id();
            }
        }
    }

    @Test
    void aStreamAndAListingReportAMessageThatAPositionHasSkipped() {
        long stamp = post("gap", "skipped").get("stamp").asLong();
        post("gap", "next");
        String position = new ChatPosition.Seen(
                        new ReadPosition(new ChatId(stamp, new Author("z", 0)), new Coverage(), 0, 0))
                .text();

        assertTrue(server.get("/v1/chat/rooms/gap/messages?after=" + position)
                .json()
                .get("gap")
                .asBoolean());
        try (SseClient events = SseClient.open(server, "/v1/chat/rooms/gap/events?after=" + position)) {
            assertEquals("gap", events.next().name());
            assertEquals("next", events.next().data().get("text").asString());
        }
    }

    @Test
    void aMessageRecordsWhoseCredentialsSentIt() {
        try (var secured = TestServer.start()) {
            secured.node().useNewestFormat();
            var users = new RightsMatrix(secured);
            users.prepareFor("root");
            secured.post(
                    "/v1/chat/rooms/app1/messages",
                    "{\"user\":\"ann\",\"text\":\"x\"}",
                    "Authorization: Bearer " + users.token("app_inside"));

            JsonNode message = users.done("root", "GET /v1/chat/rooms/app1/messages")
                    .json()
                    .at("/messages/0");
            assertEquals("ann", message.path("user").asString());
            assertEquals("app_inside", message.path("authenticated_user").asString());
        }
    }

    @Test
    void whatIsMalformedIsRefusedByName() {
        String base = "/v1/chat/rooms/bad/messages";
        assertEquals("/text", field(server.post(base, "{\"user\":\"ann\"}")));
        assertEquals("/text", field(server.post(base, "{\"text\":\" \"}")));
        assertEquals("/user", field(server.post(base, "{\"text\":\"x\",\"user\":\"\"}")));
        assertEquals("/user", field(server.post(base, "{\"text\":\"x\",\"user\":\"" + "u".repeat(65) + "\"}")));
        assertEquals("/usr", field(server.post(base, "{\"text\":\"x\",\"usr\":\"ann\"}")));
        assertEquals("acks", field(server.post(base + "?acks=some", "{\"text\":\"x\"}")));
        assertEquals("before", field(server.get(base + "?before=x")));
        assertEquals("before", field(server.get(base + "?before=1-n1&after=1-n1")));
        assertEquals("after", field(server.get(base + "?after=x")));
        assertEquals("limit", field(server.get(base + "?limit=1001")));
        assertEquals("Upgrade", field(server.get("/v1/chat/rooms/bad/ws")));
        assertEquals("user", field(server.get("/v1/chat/rooms/bad/ws?user=%0A")));
        assertEquals(
                413,
                server.post(base, "{\"text\":\"" + "x".repeat(8_193) + "\"}").status());
        assertEquals(400, server.get("/v1/chat/rooms/a%2Fb/messages").status());
        assertEquals(405, server.delete(base).status());
        assertEquals(0, server.http().faults());
    }

    private static String field(HttpReply reply) {
        assertEquals(400, reply.status(), reply::toString);
        return reply.json().get("field").asString();
    }

    @Test
    void thePageIsServedAndLetsNothingElseIn() {
        HttpReply page = server.get("/chat");
        assertEquals(200, page.status());
        assertEquals("text/html; charset=utf-8", page.header("Content-Type").orElseThrow());
        assertTrue(page.header("Content-Security-Policy").orElseThrow().startsWith("default-src 'none'"));
        assertTrue(page.body().contains("role=\"log\""));
        assertFalse(page.body().contains("innerHTML"), "what others write is never taken for markup");
    }
}
