package dev.parley.http.api.kv;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.server.HttpReply;
import dev.parley.http.server.TestServer;
import java.util.List;
import org.junit.jupiter.api.Test;

final class HexadecimalLeaseIdTest {
    @Test
    void everyRequestExplainsHowToConvertAnIdFromEtcdctl() {
        String id = "694d77aa9e38260f";
        try (TestServer server = TestServer.start()) {
            for (HttpReply reply : List.of(
                    server.get("/v1/leases/" + id),
                    server.delete("/v1/leases/" + id),
                    server.post("/v1/leases/" + id + ":keepalive", ""),
                    server.put("/v1/kv/a?lease=" + id, "x"),
                    server.post("/v1/locks/a", "{\"owner\":\"a\",\"lease\":\"" + id + "\"}"))) {
                assertTrue(reply.json().path("detail").asString().contains("hexadecimal id from etcdctl"), reply::body);
            }
        }
    }
}
