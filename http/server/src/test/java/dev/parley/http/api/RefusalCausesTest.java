package dev.parley.http.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.server.HttpReply;
import dev.parley.http.server.TestServer;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** A refusal names its real cause, so that users know what to change and clients know whether to retry. */
class RefusalCausesTest {
    private static TestServer server;

    @BeforeAll
    static void start() {
        server = TestServer.start();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static void assertDetail(String expected, HttpReply reply) {
        assertTrue(reply.json().path("detail").asString().contains(expected), reply::toString);
    }

    @Test
    void aDurationGivenAsANumberGetsAnExample() {
        assertDetail("such as \"30s\"", server.post("/v1/leases", "{\"ttl\":30}"));
        assertDetail("such as \"30s\"", server.post("/v1/locks/a", "{\"owner\":\"me\",\"ttl\":30}"));
    }

    @Test
    void aSlashInANameIsNamedAsTheCause() {
        assertDetail("cannot contain a slash", server.post("/v1/ledgers/jobs/nightly", "{}"));
        assertDetail("A name must be 1 to 128", server.get("/v1/processes/jobs%2Fnightly"));
    }

    @Test
    void aDurationMayBeGivenInDays() {
        assertEquals(
                "24h",
                server.post("/v1/leases", "{\"ttl\":\"1d\"}").json().path("ttl").asString());
    }

    @Test
    void aValueOfTheWrongTypeIsNotBlamedOnUnicode() {
        assertDetail("must be a string, not a number", server.post("/v1/chat/rooms/r0/messages", "{\"text\":5}"));
    }

    @Test
    void oneRoomTooManyIsALimitAndNotOverload() {
        try (ExecutorService clients = Executors.newFixedThreadPool(16)) {
            IntStream.range(0, 1_000)
                    .forEach(room -> clients.execute(
                            () -> server.post("/v1/chat/rooms/r" + room + "/messages", "{\"text\":\"x\"}")));
        }

        HttpReply refused = server.post("/v1/chat/rooms/more/messages", "{\"text\":\"x\"}");

        assertEquals("limit-reached", refused.problem());
        assertDetail("1000 rooms", refused);
    }

    @Test
    void theEtcdApiNamesTheLimitOfALease() {
        String lease =
                server.post("/v1/leases", "{\"ttl\":\"1h\"}").json().get("id").asString();
        server.post(
                "/v1/bulk?timeout=60s",
                IntStream.range(0, 10_000)
                        .mapToObj(key ->
                                "{\"put\":{\"key\":\"l/" + key + "\",\"value\":\"\",\"lease\":\"" + lease + "\"}}\n")
                        .collect(Collectors.joining()));

        HttpReply refused = server.post("/v3/kv/put", "{\"key\":\"bHg=\",\"lease\":\"" + lease + "\"}");

        assertTrue(refused.body().contains("keys-per-lease"), refused::toString);
    }
}
