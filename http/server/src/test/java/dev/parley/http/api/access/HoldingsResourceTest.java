package dev.parley.http.api.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import dev.parley.http.server.HttpReply;
import dev.parley.http.server.ProcessNode;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.LeaseCommand;
import dev.parley.store.command.MemberCommand;
import dev.parley.store.command.Submission;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

final class HoldingsResourceTest {
    private static final String HOLDINGS = "/v1/access/users/bob/holdings";
    private static final String[] BOB = {
        "read key bob/*",
        "write key bob/*",
        "read lock bob*",
        "write lock bob*",
        "write group bob*",
        "write process bob*",
        "manage hook bob*",
        "read cluster"
    };

    private final EnforcedServer enforced = new EnforcedServer();
    private final String bob = enforced.user("bob", BOB);

    @AfterEach
    void close() {
        enforced.close();
    }

    private JsonNode done(String request, String user) {
        HttpReply reply = enforced.send(request, user);
        assertEquals(2, reply.status() / 100, () -> request + ": " + reply.body());
        return reply.json();
    }

    private List<String> holdings(String reader) {
        return done("GET " + HOLDINGS, reader)
                .path("holdings")
                .valueStream()
                .map(entry -> entry.path("owner").asString() + ": " + entry.path("count") + " "
                        + entry.path("kind").asString())
                .toList();
    }

    private long release(String query) {
        return enforced.done("DELETE " + HOLDINGS + "?" + query)
                .path("released")
                .asLong();
    }

    private void takeOneOfEach(String name, String user) {
        done("PUT /v1/kv/bob/" + name + "?ttl=1h value", user);
        done("PUT /v1/groups/bob/members/" + name + "?ttl=1h", user);
        done("PUT /v1/hooks/bob-" + name + " {\"event\":\"node_left\",\"url\":\"http://127.0.0.1:8099/\"}", user);
    }

    @Test
    void whatADeletedUserLeftCanBeEndedWithoutTouchingItsSuccessor() {
        takeOneOfEach("old", bob);
        done("POST /v1/locks/bob {\"owner\":\"a\",\"ttl\":\"1h\"}", bob);
        enforced.done("DELETE /v1/access/users/bob");
        assertFalse(enforced.done("GET " + HOLDINGS).path("exists").asBoolean());
        String successor = enforced.user("bob", BOB);
        takeOneOfEach("new", successor);
        List<String> own = List.of("bob: 1 leases", "bob: 1 tokens", "bob: 1 hooks", "bob: 1 group-members");
        assertEquals(own, holdings(successor));
        assertEquals(
                List.of("bob (deleted): 2 leases", "bob (deleted): 1 hooks", "bob (deleted): 1 group-members"),
                holdings(enforced.root()).stream()
                        .filter(entry -> !own.contains(entry))
                        .toList());
        JsonNode leases = enforced.done("GET /v1/leases?owner=bob").path("items");
        assertEquals(List.of("bob (deleted)", "bob (deleted)", "bob"), leases.findValuesAsString("owner"));
        assertEquals("bob/old", leases.at("/0/keys/0").asString());
        assertEquals("lock/bob", leases.at("/1/locks/0").asString());

        assertEquals(2, release("kind=leases&deleted=true"));
        assertEquals(1, release("kind=hooks&deleted=true"));
        assertEquals(1, release("kind=group-members&deleted=true"));
        assertEquals(0, release("kind=tokens&deleted=true"));
        assertEquals(own, holdings(enforced.root()));
        assertEquals(404, enforced.send("GET /v1/kv/bob/old", successor).status());
        assertEquals(200, enforced.send("GET /v1/kv/bob/new", successor).status());
        done("POST /v1/locks/bob {\"owner\":\"b\",\"ttl\":\"1h\"}", enforced.root());

        List.of("leases", "hooks", "group-members", "tokens").forEach(kind -> assertEquals(1, release("kind=" + kind)));
        assertEquals(List.of(), holdings(enforced.root()));
        assertEquals(1, enforced.done("GET /v1/leases").path("items").size());
    }

    private static void register(EnforcedServer server, String process, String user) {
        HttpReply reply = server.send("POST /v1/singletons {\"name\":\"" + process + "\",\"kind\":\"cron\"}", user);
        assertEquals(201, reply.status(), reply::body);
    }

    private static List<String> processes(EnforcedServer server) {
        return server.done("GET /v1/processes")
                .path("items")
                .valueStream()
                .map(process -> process.path("name").asString())
                .toList();
    }

    @Test
    void aReleaseOfProcessesSparesThoseOfASuccessorAndOfASimilarName(@TempDir Path output) {
        try (ProcessNode node = new ProcessNode(output)) {
            node.run();
            node.useNewestFormat();
            var server = new EnforcedServer(node.server());
            register(server, "bob.old", server.user("bob", BOB));
            server.done("DELETE /v1/access/users/bob");
            register(server, "bob.new", server.user("bob", BOB));
            register(server, "bobby", server.user("bobby", BOB));
            String release = "DELETE " + HOLDINGS + "?kind=processes";

            assertEquals(
                    403,
                    server.send(release, server.user("helper", "manage access bob"))
                            .status());
            assertEquals(List.of("bob.new", "bob.old", "bobby"), processes(server));

            assertEquals(
                    1, server.done(release + "&deleted=true").path("released").asInt());
            ProcessNode.await(() -> !processes(server).contains("bob.old"));
            assertEquals(List.of("bob.new", "bobby"), processes(server));

            assertEquals(1, server.done(release).path("released").asInt());
            ProcessNode.await(() -> !processes(server).contains("bob.new"));
            assertEquals(List.of("bobby"), processes(server));
        }
    }

    @Test
    void manyLeasesEndPageByPageAndSpareThoseOfASimilarName() throws InterruptedException {
        enforced.user("bobby", BOB);
        int count = ReleasePage.ITEMS_MAX + 10;
        var granted = new CountDownLatch(count + 101);
        Submission grant = Submission.of(new LeaseCommand.GrantLease(Duration.ofHours(1)));
        for (int i = 0; i < count + 101; i++) {
            enforced.server()
                    .node()
                    .replica()
                    .submit(
                            grant.by(i % 11 == 0 ? "bobby" : "bob"),
                            Duration.ofMinutes(1),
                            result -> granted.countDown());
        }
        granted.await();

        JsonNode first = enforced.done("DELETE " + HOLDINGS + "?kind=leases&timeout=60s");
        assertEquals(ReleasePage.ITEMS_MAX, first.path("released").asInt());
        assertTrue(first.path("more").asBoolean());
        JsonNode last = enforced.done("DELETE " + HOLDINGS + "?kind=leases&after="
                + first.path("next").asString());
        assertEquals(10, last.path("released").asInt());
        assertFalse(last.path("more").asBoolean());
        assertEquals(
                101, enforced.done("GET /v1/leases?limit=1000").path("items").size());
    }

    @Test
    void aMissingPermissionForOneItemEndsNothing() {
        done("POST /v1/leases {\"ttl\":\"1h\"}", bob);
        done("POST /v1/locks/bob {\"owner\":\"a\",\"ttl\":\"1h\"}", bob);
        String helper = enforced.user("helper", "manage access bob", "manage key *");
        assertEquals(
                403,
                enforced.send("DELETE " + HOLDINGS + "?kind=leases", helper).status());
        assertEquals(
                403, enforced.send("DELETE " + HOLDINGS + "?kind=leases", bob).status());
        for (String query : List.of("", "?kind=lease", "?kind=leases&after=x")) {
            assertEquals(
                    400,
                    enforced.send("DELETE " + HOLDINGS + query, enforced.root()).status());
        }
        assertTrue(holdings(bob).contains("bob: 2 leases"));
    }

    @Test
    void onlyThoseWhoMayReadAUserLearnWhatItHolds() {
        takeOneOfEach("a", bob);
        String monitor = enforced.user("monitor", "read cluster", "read key *", "manage key *");
        for (String path : List.of("/v1/load", "/v1/members/n1/load", "/v1/leases")) {
            assertTrue(enforced.send("GET " + path, enforced.root()).body().contains("\"bob\""), path);
            assertTrue(done("GET " + path, bob).toString().contains("\"bob\""), path);
            assertFalse(done("GET " + path, monitor).toString().contains("\"bob\""), path);
        }
        assertFalse(enforced.send("GET /metrics", enforced.root()).body().contains("bob"));
        assertEquals(403, enforced.send("GET /v1/leases?owner=bob", monitor).status());
        assertEquals(403, enforced.send("GET " + HOLDINGS, monitor).status());
    }

    @Test
    void theLoadOfAnotherNodeNamesNoMoreUsersThanThatOfThisNode() throws IOException {
        String usage = """
                [{"limit":"leases","scope":"cluster","used":1,"max":1,"remedy":"","holders":[{"user":"bob","used":1}]}]""";
        byte[] load = """
                {"node":"n2","table_bytes":1,"until":"2026-03-01T12:00:00Z","interval_seconds":60,"requests":[],
                 "latency_micros":[],"revisions":[],"log_bytes":[],"heap_bytes":[],"limits":%s,"evicting_limits":%s}""".formatted(usage, usage).getBytes(StandardCharsets.UTF_8);
        String monitor = enforced.user("monitor", "read cluster");
        HttpServer other = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        other.createContext("/v1/load", exchange -> {
            exchange.getResponseHeaders().add("Content-Type", "application/json");
            exchange.sendResponseHeaders(200, load.length);
            exchange.getResponseBody().write(load);
            exchange.close();
        });
        other.start();
        try {
            String url = "http://127.0.0.1:" + other.getAddress().getPort();
            var member = new MemberCommand.RegisterMember("n2", new UUID(2, 2), url, EntryCodec.FORMAT_LEVEL);
            enforced.server().node().replica().submit(Submission.of(member), Duration.ofMinutes(1));

            assertEquals(
                    List.of("bob", "bob"),
                    enforced.done("GET /v1/members/n2/load").findValuesAsString("user"));
            assertEquals(List.of(), done("GET /v1/members/n2/load", monitor).findValuesAsString("user"));
        } finally {
            other.stop(0);
        }
    }
}
