package dev.parley.http.api.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.gossip.chat.ClusterKnowledge;
import dev.parley.http.server.HttpReply;
import dev.parley.http.server.ShortTimeout;
import dev.parley.http.server.TestServer;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** What an operator sees of a node that began empty, and has not copied the chat yet. */
final class ChatCopyApiTest implements ClusterKnowledge {

    private volatile boolean knowsMembers;

    @Override
    public boolean knowsMembers() {
        return knowsMembers;
    }

    @Override
    public boolean hasJoined() {
        return true;
    }

    @Test
    void readinessHealthAndAReplacementWaitForTheCopy() {
        try (var server = TestServer.start(TestServer.gossiped("n1", this))) {
            HttpReply unready = server.get("/readyz");
            assertEquals(503, unready.status());
            assertEquals("chat", unready.json().at("/missing/0").asString());
            JsonNode health = server.get("/v1/health").json();
            assertEquals("degraded", health.get("status").asString());
            assertTrue(health.at("/findings/0/what").asString().contains("being copied"));
            HttpReply refused =
                    ShortTimeout.untilDecided(timeout -> server.post("/v1/members/n2:replace?by=n1&" + timeout, ""));
            assertEquals(409, refused.status());
            assertTrue(refused.body().contains("being copied"), refused.body());

            knowsMembers = true;

            assertEquals(200, server.get("/readyz").status());
            assertFalse(server.get("/v1/health").json().has("findings"));
        }
    }
}
