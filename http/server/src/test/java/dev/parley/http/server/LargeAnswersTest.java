package dev.parley.http.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.message.HeapShare;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Transactions that write a key and read half a megabyte, on a node that has memory for two such answers. */
final class LargeAnswersTest {
    private static final int SHARE_BYTES = 4 << 20;
    private static final String VALUE = "v".repeat(500_000);

    private final TestServer server = TestServer.startWithHeap(SHARE_BYTES);

    @BeforeEach
    void putLargeValue() {
        server.node().useNewestFormat();
        assertEquals(201, server.put("/v1/kv/large", VALUE).status());
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private HttpReply joinAndRead(int client, String timeout) {
        String body = """
                {"success": [{"put": {"key": "joined/%d", "value": "x"}}, {"get": {"key": "large"}}]}""";
        return server.post("/v1/txn?timeout=" + timeout, body.formatted(client));
    }

    @Test
    void manyAtOnceTakeTurnsAndAllGetTheirAnswers() throws Exception {
        List<Future<HttpReply>> replies = new ArrayList<>();
        try (ExecutorService clients = Executors.newCachedThreadPool()) {
            for (int i = 0; i < 20; i++) {
                int client = i;
                replies.add(clients.submit(() -> joinAndRead(client, "60s")));
            }
        }
        for (Future<HttpReply> reply : replies) {
            assertEquals(200, reply.get().status());
            assertTrue(reply.get().body().contains(VALUE));
        }
    }

    @Test
    void withoutMemoryForItsAnswerATransactionTimesOutWithoutWriting() {
        try (HeapShare.Part others = server.http().heap().part()) {
            others.takeUnchecked(SHARE_BYTES - (1 << 20));

            // A starved replica is too late to refuse, which gives 504. CostlyCommandsTest checks the refusal itself.
            int status = joinAndRead(1, "200ms").status();
            assertTrue(status == 503 || status == 504, "got " + status);
            assertEquals(201, server.put("/v1/kv/bystander", "x").status());
        }
        assertEquals(200, joinAndRead(2, "60s").status());
        assertEquals(404, server.get("/v1/kv/joined/1").status());
    }
}
