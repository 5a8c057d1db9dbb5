package dev.parley.http.api.kv;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.http.server.HttpReply;
import dev.parley.http.server.TestServer;
import java.util.Base64;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each test has keys of its own. */
final class QuotaResourceTest {
    private static final TestServer SERVER = TestServer.start();

    @BeforeAll
    static void upgrade() {
        SERVER.node().useNewestFormat();
    }

    @AfterAll
    static void stop() {
        SERVER.close();
    }

    private static void assertExceeded(String quota, HttpReply reply) {
        assertEquals(409, reply.status(), reply::toString);
        assertEquals("quota-exceeded", reply.problem(), reply::toString);
        assertEquals(quota, reply.json().path("quota").asString());
        assertEquals("keys", reply.json().path("limit").asString());
        assertEquals(1, reply.json().path("max").asInt());
        assertEquals(1, reply.json().path("used").asInt());
    }

    @Test
    void aQuotaIsStoredShownWithItsUseChangedAndRemoved() {
        HttpReply stored = SERVER.put("/v1/quotas/a/*", "{\"keys\":3,\"bytes\":100}");
        assertEquals(201, stored.status(), stored::toString);
        assertEquals("/v1/quotas/a/*", stored.header("Location").orElseThrow());
        long revision = SERVER.revision();
        assertEquals("{\"name\":\"a/*\",\"keys\":3,\"bytes\":100,\"revision\":" + revision + "}", stored.body());
        SERVER.put("/v1/kv/a/1", "12345");

        String tag = stored.header("ETag").orElseThrow();
        HttpReply shown = SERVER.get("/v1/quotas/a/%2A", "If-None-Match: " + tag);
        String expected = "{\"name\":\"a/*\",\"keys\":3,\"bytes\":100,\"keys_used\":1,\"bytes_used\":8,\"revision\":"
                + revision + "}";
        assertEquals(expected, shown.body());
        assertEquals("\"" + revision + "\"", shown.header("ETag").orElseThrow());
        assertEquals(expected, SERVER.get("/v1/quotas").json().at("/quotas/0").toString());

        assertEquals(
                412,
                SERVER.put("/v1/quotas/a/*", "{\"keys\":4}", "If-None-Match: *").status());
        assertEquals(
                200,
                SERVER.put("/v1/quotas/a/*", "{\"keys\":4}", "If-Match: " + tag).status());
        assertEquals(false, SERVER.get("/v1/quotas/a/*").json().has("bytes"));
        assertEquals(204, SERVER.delete("/v1/quotas/a/*").status());
        assertEquals("no-such-quota", SERVER.delete("/v1/quotas/a/*").problem());
        assertEquals("no-such-quota", SERVER.get("/v1/quotas/a/*").problem());
    }

    @Test
    void whateverWouldAddAKeyIsRefusedAndDeletesPass() {
        SERVER.put("/v1/quotas/b/*", "{\"keys\":1}");
        SERVER.put("/v1/kv/b/gone", "x");
        long revision = SERVER.revision();
        SERVER.delete("/v1/kv/b/gone");
        SERVER.put("/v1/kv/b/1", "x");

        assertExceeded("b/*", SERVER.put("/v1/kv/b/2", "x"));
        String put = "{\"put\":{\"key\":\"b/2\",\"value\":\"x\"}}";
        assertExceeded("b/*", SERVER.post("/v1/txn", "{\"success\":[" + put + "]}"));
        HttpReply loaded = SERVER.post("/v1/bulk", put + "\n");
        assertEquals(200, loaded.status());
        assertEquals(true, loaded.body().contains("quota-exceeded"), loaded::body);
        String key = Base64.getEncoder().encodeToString("b/2".getBytes());
        HttpReply etcd = SERVER.post("/v3/kv/put", "{\"key\":\"" + key + "\",\"value\":\"eA==\"}");
        assertEquals(429, etcd.status(), etcd::toString);
        assertEquals(
                "The write would exceed the quota for b/*: 1 of 1 keys are in use.",
                etcd.json().path("message").asString());
        SERVER.put("/v1/quotas/b/*", "{\"keys\":0}");
        assertEquals(
                "quota-exceeded",
                SERVER.post("/v1/restore", "{\"prefix\":\"b/gone\",\"revision\":" + revision + "}")
                        .problem());
        assertEquals(204, SERVER.delete("/v1/kv/b/1").status());
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            /v1/quotas/c,   '{"keys":1}',             malformed-key
            /v1/quotas/c/*, '{}',                     malformed-field
            /v1/quotas/c/*, '{"keys":-1}',            malformed-field
            /v1/quotas/c/*, '{"keys":"many"}',        malformed-field
            /v1/quotas/c/*, '{"keys":1,"byte":1}',    unknown-field
            """)
    void whatIsMalformedIsRefused(String path, String body, String problem) {
        HttpReply refused = SERVER.put(path, body);
        assertEquals(problem, refused.problem(), refused::toString);
        assertEquals("not-applied", refused.json().path("outcome").asString());
    }
}
