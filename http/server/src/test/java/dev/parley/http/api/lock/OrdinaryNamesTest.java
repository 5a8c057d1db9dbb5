package dev.parley.http.api.lock;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.message.LockPaths;
import dev.parley.http.server.HttpReply;
import dev.parley.http.server.TestServer;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.data.Bytes;
import dev.parley.store.replica.SingleNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Locks with names such as {@code orders/7}, over HTTP. */
final class OrdinaryNamesTest {
    private static final String WISH = "{\"owner\":\"me\",\"ttl\":\"1h\"}";

    /** Several of these would be one name if a layer decoded twice, or split a stored key at the wrong slash. */
    private static final List<String> NAMES = List.of(
            "orders",
            "orders/",
            "orders/7",
            "orders%2F7",
            "orders/guards",
            "orders/../x",
            "/orders",
            "order:7",
            "a+b@c.d",
            "a b;c,d?e#f\\g\"",
            "election/orders",
            "bücher",
            "Ｚ",
            "😀".repeat(128));

    private final TestServer server = TestServer.start();

    @BeforeEach
    void upgrade() {
        server.node().useNewestFormat();
    }

    @AfterEach
    void close() {
        server.close();
    }

    private static HttpReply expect(int status, HttpReply reply) {
        assertEquals(status, reply.status(), reply::toString);
        return reply;
    }

    private static String path(String name) {
        return "/v1/locks/" + LockPaths.encode(name);
    }

    private List<String> listed(String... headers) {
        List<String> names = new ArrayList<>();
        JsonNode page;
        do {
            String after = names.isEmpty() ? "" : LockPaths.encode(names.getLast());
            page = expect(200, server.get("/v1/locks?limit=1&after=" + after, headers))
                    .json();
            page.path("items").forEach(lock -> names.add(lock.path("name").asString()));
        } while (page.path("more").asBoolean());
        return names;
    }

    @Test
    void eachNameIsALockOfItsOwnWithItsOwnGuards() {
        List<String> releases = new ArrayList<>();
        for (String name : NAMES) {
            String wish = WISH.replace("me", "€".repeat(128));
            HttpReply grant = expect(201, server.post(path(name), wish));
            assertEquals(name, grant.json().path("name").asString());
            expect(409, server.post(path(name), WISH));
            String lease = "/v1/leases/" + grant.json().path("lease").asString();
            assertEquals("lock/" + name, server.get(lease).json().at("/locks/0").asString());

            String prefix = "p" + releases.size() + "/";
            HttpReply guard = expect(201, server.put(path(name) + "/guards/g", "{\"prefix\":\"" + prefix + "\"}"));
            assertEquals(path(name) + "/guards/g", guard.header("Location").orElseThrow());
            JsonNode refusal = expect(428, server.put("/v1/kv/" + prefix, "x")).json();
            assertEquals(name, refusal.path("lock").asString());
            String fence = "Parley-Fence: " + LockPaths.encode(name) + ":";
            assertTrue(refusal.path("detail").asString().contains(fence), refusal::toString);
            expect(201, server.put("/v1/kv/" + prefix, "x", fence + grant.json().path("token")));
            releases.add(grant.header("Location").orElseThrow());
        }
        assertEquals(NAMES.stream().sorted(Comparator.comparing(Bytes::utf8)).toList(), listed());
        for (String name : NAMES) {
            assertEquals(
                    1, server.get(path(name) + "/guards").json().path("guards").size(), name);
            expect(204, server.delete(path(name) + "/guards/g"));
        }
        releases.forEach(release -> expect(204, server.delete(release)));
        assertEquals(List.of(), listed());
    }

    @Test
    void whatPeopleTypeReachesTheLockThatTheyMean() {
        for (String name : List.of("order:7", "user:ann", "a+b@c.d", "a;v=1", "bücher")) {
            JsonNode grant = expect(201, server.post("/v1/locks/" + name, WISH)).json();
            assertEquals(name, grant.path("name").asString());
            expect(409, server.post(path(name), WISH));
            expect(
                    204,
                    server.delete(
                            "/v1/locks/" + name + "/holders/" + grant.path("token"),
                            "Parley-Fence: " + name + ":" + grant.path("token")));
        }
    }

    @Test
    void whatCouldMeanSomethingElseIsRefusedWithItsSpelling() {
        assertAdvice(404, "/v1/locks/orders%2F7\"", server.post("/v1/locks/orders/7", WISH));
        assertAdvice(404, "/v1/locks/orders%2F\"", server.post("/v1/locks/orders/", WISH));
        assertAdvice(404, "/v1/semaphores/a%2Fb%2Fc/holders/3", server.delete("/v1/semaphores/a/b/c/holders/3"));
        assertAdvice(404, "/v1/elections/a%2Fb/watch", server.get("/v1/elections/a/b/watch"));
        assertAdvice(400, "nightly%3Arelease", server.post("/v1/locks/nightly:release", WISH));
        assertAdvice(404, "DELETE on <name>/holders", server.post("/v1/locks/nightly/release", WISH));
        assertAdvice(400, "UTF-8", server.post("/v1/locks/a%FF", WISH));
        assertEquals(List.of(), listed());
        expect(201, server.post("/v1/locks/nightly%3Arelease", WISH));
    }

    private static void assertAdvice(int status, String advice, HttpReply reply) {
        assertTrue(expect(status, reply).body().contains(advice), reply::toString);
    }

    @Test
    void aPermissionCoversThePlainName() {
        expect(201, server.post(path("orders-7"), WISH));
        server.put("/v1/access/roles/app", """
                {"permissions":["write lock orders/*","read lock orders/*","write lock a b@c.d"]}""");
        server.put("/v1/access/users/app", "{\"roles\":[\"app\"]}");
        server.put("/v1/access/users/ann", "{\"roles\":[\"root\"]}");
        server.post("/v1/access/tokens", "{\"user\":\"ann\"}");
        JsonNode token = server.post("/v1/access/tokens", "{\"user\":\"app\"}").json();
        String app = "Authorization: Bearer " + token.path("token").asString();
        expect(204, server.put("/v1/access", "{\"mode\":\"enforce\"}"));

        List.of("orders/7", "orders/7/lines", "a b@c.d")
                .forEach(name -> expect(201, server.post(path(name), WISH, app)));
        for (String name : List.of("orders", "orders-7", "orders%2F7", "a b@c.d/e")) {
            assertAdvice(403, "write lock " + name, server.post(path(name), WISH, app));
        }
        assertEquals(List.of("orders/7", "orders/7/lines"), listed(app));
    }

    @Test
    void suchNamesWaitForTheUpgrade() {
        try (SingleNode node = SingleNode.atLevel(EntryCodec.LEVEL_OF_ONE_HOLDER - 1);
                TestServer older = TestServer.start(node.replica(), System::nanoTime)) {
            expect(201, older.post("/v1/locks/orders-7", WISH));
            expect(503, older.post("/v1/locks/orders%2F7", WISH));
            expect(503, older.delete("/v1/locks/orders%2F7/holders/1"));
            expect(503, older.put("/v1/elections/order:7/holders/1/value", "x"));
            expect(503, older.put("/v1/locks/order:7/guards/g", "{\"prefix\":\"p\"}"));
            expect(503, older.delete("/v1/locks/order:7/guards/g"));
            expect(409, older.put("/v1/kv/a", "x", "Parley-Fence: order:7:1"));
        }
    }
}
