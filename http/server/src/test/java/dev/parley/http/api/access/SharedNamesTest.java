package dev.parley.http.api.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.server.HttpReply;
import dev.parley.http.server.ProcessNode;
import dev.parley.http.server.TestServer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** What clients see when locks, semaphores, elections and processes use the same names. */
final class SharedNamesTest {
    private static final String LOCK = "{\"owner\":\"me\",\"ttl\":\"1h\"}";

    private ProcessNode node;
    private TestServer server;

    @BeforeEach
    void start(@TempDir Path output) {
        node = new ProcessNode(output);
        server = node.server();
        node.run();
        // A new cluster takes a moment to reach the newest format level.
        ProcessNode.await(
                () -> server.put("/v1/elections/none/holders/1/returned", "").status() == 409);
    }

    @AfterEach
    void close() {
        node.close();
    }

    private long campaign(String election, String candidate) {
        HttpReply elected =
                server.post("/v1/elections/" + election, "{\"candidate\":\"" + candidate + "\",\"ttl\":\"1h\"}");
        assertEquals(201, elected.status(), elected::body);
        return elected.json().path("token").asLong();
    }

    private JsonNode register(String process, String waitFor) {
        String body = "{\"name\":\"" + process + "\",\"kind\":\"cron\",\"wait_for\":\"" + waitFor + "\"}";
        HttpReply registered = server.post("/v1/singletons", body);
        assertEquals(201, registered.status(), registered::body);
        return registered.json();
    }

    private static void assertHeldAs(int status, String kind, HttpReply reply) {
        assertEquals(status, reply.status(), reply::body);
        assertEquals(kind, reply.json().path("held_as").asString(), reply::body);
    }

    private static List<String> names(HttpReply page) {
        return page.json()
                .path("items")
                .valueStream()
                .map(item -> item.path("name").asString())
                .toList();
    }

    @Test
    void everyAnswerToAnotherKindSaysHowTheNameIsHeld() {
        long token = campaign("job", "a");
        String waiting = "{\"owner\":\"me\",\"ttl\":\"1h\",\"wait\":\"%s\"}";

        assertHeldAs(409, "election", server.post("/v1/locks/job", LOCK, "Idempotency-Key: once"));
        assertHeldAs(409, "election", server.post("/v1/locks/job", waiting.formatted("50ms")));
        assertHeldAs(200, "election", server.get("/v1/semaphores/job"));
        assertHeldAs(200, "", server.get("/v1/elections/job"));
        HttpReply queued = server.post("/v1/locks/job", waiting.formatted("5m"), "Prefer: respond-async, wait=1");
        assertHeldAs(202, "election", queued);
        assertTrue(queued.json().path("detail").asString().contains("held as an election"), queued::body);
        assertEquals(
                "election",
                server.get("/v1/locks").json().at("/items/0/held_as").asString());

        server.delete("/v1/elections/job/holders/" + token);
        assertHeldAs(200, "lock", server.get("/v1/elections/job"));
        assertHeldAs(409, "election", server.post("/v1/locks/job", LOCK, "Idempotency-Key: once"));
    }

    @Test
    void aRefusalShowsNothingOfTheOtherKindButItsName() {
        campaign("job", "hidden-candidate");
        String writer = new EnforcedServer(server).user("writer", "write lock job");

        HttpReply refused = server.post("/v1/locks/job", LOCK, writer);
        assertHeldAs(409, "election", refused);
        assertFalse(refused.body().contains("hidden-candidate"), refused::body);
    }

    @Test
    void aProcessSaysWhyItWaitsAndStartsWhenTheLockIsReleased() {
        long token = server.post("/v1/locks/job", LOCK).json().path("token").asLong();
        JsonNode pending = register("job", "registered");
        assertEquals("pending", pending.path("state").asString());
        assertEquals("lock", pending.path("held_as").asString());
        assertEquals(
                "the process cannot start while the lock job is held",
                pending.path("reason").asString());

        server.delete("/v1/locks/job/holders/" + token);
        ProcessNode.await(() ->
                server.get("/v1/processes/job").json().path("state").asString().equals("running"));
        assertHeldAs(409, "process", server.post("/v1/locks/job", LOCK));
    }

    @Test
    void aProgramIsExemptByItsFenceOrByItsToken() {
        long placement = register("job", "running").path("token").asLong();
        String token = ProcessTokenTest.bearer("job", placement);
        String other = ProcessTokenTest.bearer(
                "other", register("other", "running").path("token").asLong());
        String shared = "{\"owner\":\"me\",\"ttl\":\"1h\",\"mode\":\"shared\"}";

        assertEquals(
                201,
                server.post("/v1/locks/job", shared, "Parley-Fence: process/job:" + placement)
                        .status());
        assertEquals(201, server.post("/v1/locks/job", shared, token).status());
        assertHeldAs(409, "process", server.post("/v1/locks/job", shared, token + "0"));
        assertHeldAs(409, "process", server.post("/v1/locks/job", shared, other));
    }

    @Test
    void withAccessControlTheTokenOfAProgramExemptsItButThatOfItsUserDoesNot() {
        String shared = "{\"owner\":\"me\",\"ttl\":\"1h\",\"mode\":\"shared\"}";
        String user = new EnforcedServer(server).user("app", "write process own", "write lock own");
        HttpReply own = server.post("/v1/singletons", "{\"name\":\"own\",\"kind\":\"cron\"}", user);
        assertHeldAs(409, "process", server.post("/v1/locks/own", shared, user));
        String program = ProcessTokenTest.bearer("own", own.json().path("token").asLong());
        assertEquals(201, server.post("/v1/locks/own", shared, program).status());
    }

    @Test
    void onlyTheCurrentTermCanBeMarkedAsReturned() {
        String term = "/v1/elections/job/holders/" + campaign("job", "a");
        assertFalse(server.get("/v1/elections/job").json().path("leader").has("returned"));
        assertEquals(204, server.put(term + "/returned", "").status());
        assertEquals(204, server.put(term + "/returned", "").status());
        assertEquals(400, server.put(term + "/returned", "{\"returned\":false}").status());
        assertTrue(server.get("/v1/elections/job").json().at("/leader/returned").asBoolean());
        assertTrue(server.get("/v1/elections")
                .json()
                .at("/items/0/leader/returned")
                .asBoolean());
        assertTrue(server.get("/v1/singletons/job").json().path("returned").asBoolean());

        server.delete(term);
        campaign("job", "b");
        assertEquals("not-holder", server.put(term + "/returned", "").problem());
        assertFalse(server.get("/v1/elections/job").json().path("leader").has("returned"));
    }

    @Test
    void bothSortsOfSingletonAreFoundAndListedOnceInEveryPageSize() {
        long token = campaign("b%2F7", "web-1");
        List.of("c", "e").forEach(election -> campaign(election, "web-1"));
        List.of("a", "c", "d").forEach(process -> register(process, "registered"));
        server.put("/v1/processes/many", "{\"kind\":\"heartbeat\",\"arguments\":{\"key\":\"k\"},\"redundancy\":2}");

        JsonNode library = server.get("/v1/singletons/b%2F7").json();
        assertEquals(token, library.path("token").asLong());
        assertEquals("running", library.path("state").asString());
        assertEquals("web-1", library.path("candidate").asString());
        assertHeldAs(200, "election", server.get("/v1/singletons/c"));
        server.post("/v1/processes/c:stop", "");
        assertEquals(
                "election", server.get("/v1/singletons/c").json().path("kind").asString());
        assertEquals(
                "election",
                server.get("/v1/singletons").json().at("/items/2/kind").asString());
        assertEquals("no-such-process", server.get("/v1/singletons/none").problem());
        assertTrue(server.get("/v1/processes/e").body().contains("parley election show e"));
        for (int limit = 1; limit <= 6; limit++) {
            List<String> listed = new ArrayList<>();
            HttpReply page = server.get("/v1/singletons?limit=" + limit);
            while (listed.addAll(names(page)) && page.json().path("more").asBoolean()) {
                page = server.get("/v1/singletons?limit=" + limit + "&after="
                        + page.json().path("next").asString());
            }
            assertEquals(List.of("a", "b/7", "c", "d", "e"), listed);
        }
    }

    @Test
    void aUserSeesOnlyTheSortOfSingletonThatTheUserMayRead() {
        campaign("library", "web-1");
        var enforced = new EnforcedServer(server);
        enforced.done("PUT /v1/processes/process {\"kind\":\"cron\"}");
        String locks = enforced.user("locks", "read lock *");
        String processes = enforced.user("processes", "read process *");

        assertEquals(List.of("library"), names(server.get("/v1/singletons", locks)));
        assertEquals(List.of("process"), names(server.get("/v1/singletons", processes)));
        assertTrue(server.get("/v1/singletons", locks).json().path("filtered").asBoolean());
        assertTrue(
                server.get("/v1/singletons", processes).json().path("filtered").asBoolean());
        assertEquals(200, server.get("/v1/singletons/library", locks).status());
        assertEquals(404, server.get("/v1/singletons/process", locks).status());
        assertEquals(404, server.get("/v1/singletons/library", processes).status());
        assertFalse(server.get("/v1/processes/library", processes).body().contains("election"));
    }
}
