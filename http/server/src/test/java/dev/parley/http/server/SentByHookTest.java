package dev.parley.http.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

/** A hook that reaches a node after all, through a proxy for example, does nothing there. */
final class SentByHookTest {
    private static final String SENT = "Parley-Sent-For: hook";

    @Test
    void aNodeRefusesWhatAHookSent() {
        try (TestServer server = TestServer.start()) {
            long before = server.revision();
            for (HttpReply reply : List.of(
                    server.put("/v1/kv/a", "1", SENT),
                    server.post("/v3/kv/put", "{\"key\":\"YQ==\"}", SENT),
                    server.post("/v1/members/self:drain", "", SENT),
                    server.get("/v1/members", SENT))) {
                assertEquals(403, reply.status(), reply::toString);
                assertEquals("sent-by-hook", reply.problem());
            }
            assertEquals(before, server.revision());
            assertEquals(201, server.put("/v1/kv/a", "1").status());
        }
    }
}
