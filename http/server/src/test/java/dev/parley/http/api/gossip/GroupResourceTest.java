package dev.parley.http.api.gossip;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.message.Answer;
import dev.parley.http.server.HttpReply;
import dev.parley.http.server.SseClient;
import dev.parley.http.server.TestServer;
import dev.parley.store.data.Bytes;
import dev.parley.store.memory.MemoryAccount;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

class GroupResourceTest {
    private static TestServer server;

    @BeforeAll
    static void start() {
        server = TestServer.start();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @Test
    void aMemberJoinsIsKeptAliveShownAndLeaves() {
        HttpReply joined = server.put("/v1/groups/g/members/ann?ttl=30s", "{ \"age\": 7 }");
        assertEquals(201, joined.status(), joined::toString);
        assertEquals("/v1/groups/g/members/ann", joined.header("Location").orElseThrow());
        assertFalse(joined.header("Parley-Revision").isPresent(), "groups are not of the agreed plane");
        assertEquals(200, server.put("/v1/groups/g/members/ann", "{\"age\":8}").status());
        server.put("/v1/groups/g/members/bob", "");
        JsonNode shown = server.get("/v1/groups/g?scope=local").json();
        assertEquals("g", shown.get("group").asString());
        assertEquals(2, shown.get("members").size());
        JsonNode ann = shown.at("/members/0");
        assertEquals("ann", ann.get("member").asString());
        assertEquals("n1", ann.get("node").asString());
        assertEquals(8, ann.at("/data/age").asInt());
        assertTrue(ann.get("joined_at").asString().matches("\\d{4}-.*T.*Z"));
        assertTrue(shown.at("/members/1/data").isNull());
        assertEquals(204, server.delete("/v1/groups/g/members/ann").status());
        assertEquals(204, server.delete("/v1/groups/g/members/ann").status());
        assertEquals(1, server.get("/v1/groups/g").json().get("members").size());
    }

    @Test
    void aBareRenewalKeepsTheDataAndTheTtl() {
        GossipServices gossip = TestServer.gossipedAlone();
        try (TestServer own = TestServer.start(gossip)) {
            String path = "/v1/groups/kept/members/ann";
            own.put(path + "?ttl=1h", "{\"cores\":4}");
            assertEquals(4, own.put(path, "").json().at("/data/cores").asInt());
            assertEquals(
                    3_600_000, gossip.groups().find("kept", "ann").orElseThrow().ttlMillis());

            assertTrue(own.put(path + "?ttl=5m", "null").json().get("data").isNull());
            assertEquals(
                    300_000, gossip.groups().find("kept", "ann").orElseThrow().ttlMillis());

            own.put(path, "7");
            own.delete(path);
            assertTrue(own.put(path, "").json().get("data").isNull());
            assertEquals(
                    30_000, gossip.groups().find("kept", "ann").orElseThrow().ttlMillis());
        }
    }

    @Test
    void anUnknownGroupIsEmpty() {
        HttpReply reply = server.get("/v1/groups/nobody");
        assertEquals(200, reply.status());
        assertEquals("{\"group\":\"nobody\",\"members\":[]}", reply.body());
    }

    /** Nobody has to sweep. */
    @Test
    void aMemberThatIsNotKeptAliveLeavesByItself() {
        server.put("/v1/groups/brief/members/ann?ttl=1s", "");
        Awaitility.await()
                .until(() ->
                        server.get("/v1/groups/brief").json().get("members").isEmpty());
    }

    @Test
    void whatHappensInAGroupIsAStream() {
        try (SseClient events = SseClient.open(server, "/v1/groups/stream/events")) {
            server.put("/v1/groups/stream/members/ann", "");
            HttpReply sent = server.post("/v1/groups/stream:broadcast", "{\"data\":{\"text\":\"hi\\nyou\"}}");
            assertEquals(202, sent.status());
            assertEquals("{\"recipients\":1}", sent.body());
            server.delete("/v1/groups/stream/members/ann");
            SseClient.Message joined = events.next();
            assertEquals("joined", joined.name());
            assertEquals("ann", joined.data().get("member").asString());
            SseClient.Message message = events.next();
            assertEquals("message", message.name());
            assertEquals("hi\nyou", message.data().at("/data/text").asString());
            assertEquals("left", events.next().name());
        }
    }

    @Test
    void whatIsMalformedIsRefusedByName() {
        assertEquals("ttl", field(server.put("/v1/groups/g/members/x?ttl=30", "")));
        assertEquals("ttl", field(server.put("/v1/groups/g/members/x?ttl=500ms", "")));
        assertEquals("scope", field(server.get("/v1/groups/g?scope=some")));
        assertEquals("scop", field(server.get("/v1/groups/g?scop=all")));
        assertEquals(400, server.put("/v1/groups/g/members/-x", "").status());
        assertEquals(400, server.get("/v1/groups/%20").status());
        assertEquals(400, server.put("/v1/groups/g/members/x", "{").status());
        assertEquals(
                413,
                server.put("/v1/groups/g/members/x", "\"" + "x".repeat(4_096) + "\"")
                        .status());
        assertEquals(
                415,
                server.put("/v1/groups/g/members/x", "{}", "Content-Type: text/plain")
                        .status());
        assertEquals("/data", field(server.post("/v1/groups/g:broadcast", "{}")));
        assertEquals("/dta", field(server.post("/v1/groups/g:broadcast", "{\"dta\":1}")));
        HttpReply method = server.post("/v1/groups/g/members/x", "");
        assertEquals(405, method.status());
        assertEquals("DELETE, PUT, OPTIONS", method.header("Allow").orElseThrow());
        assertEquals(404, server.get("/v1/groups/g/x/y").status());
        assertEquals(0, server.http().faults());
    }

    private static String field(HttpReply reply) {
        assertEquals(400, reply.status(), reply::toString);
        return reply.json().get("field").asString();
    }

    @Test
    void aListenerIsToldThatItLagsWhenItsUnreadMessagesExceedItsMemory() throws IOException {
        GossipServices gossip = TestServer.gossipedAlone();
        AtomicInteger rounds = new AtomicInteger();
        MemoryAccount memory = MemoryAccount.limitedTo(100_000);
        ByteArrayOutputStream sent = new ByteArrayOutputStream();
        GroupResource resource = new GroupResource(gossip.groups(), () -> 0, () -> rounds.incrementAndGet() > 1);
        try (Answer.Stream events = resource.new Events("g", memory)) {
            for (int i = 0; i < 5; i++) {
                gossip.groups().broadcast("g", Bytes.utf8('"' + "x".repeat(40_000) + '"'));
            }
            events.writeTo(sent);
        } finally {
            TestServer.close(gossip);
        }

        assertEquals(
                List.of("event: message", "event: message", "event: lagged"),
                sent.toString(StandardCharsets.UTF_8)
                        .lines()
                        .filter(line -> line.startsWith("event:"))
                        .toList());
        assertTrue(memory.take(100_000), "messages that were sent hold no memory");
    }

    @Test
    void groupsAreListedInPagesWhileTheyHaveMembers() {
        List.of("zz-a/members/1", "zz-a/members/2", "zz-b/members/1", "zz-c/members/1")
                .forEach(member -> server.put("/v1/groups/" + member + "?ttl=1h", ""));
        server.delete("/v1/groups/zz-b/members/1");

        assertEquals(
                "{\"more\":true,\"next\":\"zz-a\",\"items\":[{\"group\":\"zz-a\",\"size\":2}]}",
                server.get("/v1/groups?after=zz&limit=1").body());
        assertEquals(
                "{\"more\":false,\"next\":null,\"items\":[{\"group\":\"zz-c\",\"size\":1}]}",
                server.get("/v1/groups?after=zz-a&limit=1").body());
        assertEquals(400, server.get("/v1/groups?limit=0").status());
    }
}
