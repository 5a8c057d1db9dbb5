package dev.parley.http.api.cluster;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.gossip.chat.ClusterKnowledge;
import dev.parley.http.server.HttpReply;
import dev.parley.http.server.TestServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.junit.jupiter.api.Test;

/** What clients and operators see of a node whose chat writer has ended. */
final class BrokenChatApiTest implements ClusterKnowledge {
    private static final String GAUGE = "parley_writes_refused{reason=\"chat-broken\"} ";

    private volatile boolean isFailing;

    /** The writer asks this once a second, so the exception stands for a failed write. */
    @Override
    public boolean knowsMembers() {
        if (isFailing && Thread.currentThread().getName().equals("chat-history")) {
            throw new UncheckedIOException(new IOException("Input/output error"));
        }
        return true;
    }

    @Override
    public boolean hasJoined() {
        return true;
    }

    @Test
    void postsGetTheTrueReasonAndTheGaugeShowsIt() {
        try (var server = TestServer.start(TestServer.gossiped("n1", this))) {
            assertEquals(201, post(server).status());
            assertTrue(server.get("/metrics").body().contains(GAUGE + "0"));

            isFailing = true;

            await().until(() -> server.get("/metrics").body().contains(GAUGE + "1"));
            HttpReply refused = post(server);
            assertEquals(503, refused.status());
            assertEquals("urn:parley:problem:broken", refused.json().get("type").asString());
            assertTrue(server.get("/v1/diagnosis")
                    .json()
                    .findValuesAsString("kind")
                    .contains("chat-broken"));
        }
    }

    private static HttpReply post(TestServer server) {
        return server.post("/v1/chat/rooms/lobby/messages", "{\"text\":\"hello\"}");
    }
}
