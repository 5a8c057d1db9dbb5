package dev.parley.http.api.access;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.message.Cursor;
import dev.parley.http.server.HttpReply;
import dev.parley.http.server.TestServer;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.KeyRange;
import dev.parley.store.storage.StateStore.Room;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** A cluster that enforces rights, in which orders may read and write below {@code orders/}. */
final class EnforcedRightsTest {
    private static TestServer server;
    private static String root = "";
    private static String orders = "";

    @BeforeAll
    static void enforce() {
        server = TestServer.start();
        server.node().useNewestFormat();
        server.put("/v1/access/roles/app", "{\"permissions\":[]}");
        server.put("/v1/access/users/orders", "{\"roles\":[\"app\"]}");
        server.put("/v1/access/users/ann", "{\"roles\":[\"root\"]}");
        orders = token("orders");
        root = token("ann");
        assertEquals(204, server.put("/v1/access", "{\"mode\":\"enforce\"}").status());
        await().until(() -> server.get("/v1/status").status() == 401);
    }

    @AfterAll
    static void close() {
        server.close();
    }

    @BeforeEach
    void giveUsualRights() {
        role("read key orders/*", "write key orders/*");
    }

    private void role(String... permissions) {
        String body = "{\"permissions\":[\"" + String.join("\",\"", permissions) + "\"]}";
        HttpReply answer = server.put("/v1/access/roles/app", body, root);
        assertEquals(2, answer.status() / 100, answer::body);
    }

    /** @param headers of who makes it */
    private static String token(String user, String... headers) {
        HttpReply made = server.post("/v1/access/tokens", "{\"user\":\"" + user + "\"}", headers);
        assertEquals(201, made.status(), made::body);
        return "Authorization: Bearer " + made.json().path("token").asString();
    }

    /** Anybody can make the checksum of a cursor. */
    @Test
    void aPageThatBeginsElsewhereIsRefused() {
        server.put("/v1/kv/prices", "5", root);
        KeyRange nothing = new KeyRange(Bytes.utf8("z"), Optional.of(Bytes.utf8("z")));
        String all = new Cursor(1, Bytes.EMPTY).encode(nothing, false);
        assertEquals(
                400, server.get("/v1/kv?start=z&end=z&after=" + all, orders).status());
        KeyRange mine = KeyRange.prefix(Bytes.utf8("orders/"));
        String before = new Cursor(1, Bytes.utf8("a")).encode(mine, false);
        assertEquals(
                400, server.get("/v1/kv?prefix=orders/&after=" + before, orders).status());
    }

    @Test
    void aNewPasswordEndsWhatTheOldOneGave() {
        server.put("/v1/access/users/eve", "{\"roles\":[\"app\"],\"password\":\"old\"}", root);
        HttpReply login = server.post("/v3/auth/authenticate", "{\"name\":\"eve\",\"password\":\"old\"}");
        String token = "Authorization: " + login.json().path("token").asString();
        assertEquals(404, server.get("/v1/kv/orders/none", token).status());
        server.put("/v1/access/users/eve", "{\"roles\":[\"app\"]}", root);
        assertEquals(404, server.get("/v1/kv/orders/none", token).status(), "the password is the same");
        server.put("/v1/access/users/eve", "{\"roles\":[\"app\"],\"password\":\"new\"}", root);
        assertEquals(401, server.get("/v1/kv/orders/none", token).status());
    }

    @ParameterizedTest
    @CsvSource({"permission, 403", "token, 401"})
    void whatWaitsIsRefusedWhenTheRightToItEnds(String revoked, int status) {
        role("read key orders/*", "write lock orders");
        JsonNode token =
                server.post("/v1/access/tokens", "{\"user\":\"orders\"}", root).json();
        String client = "Authorization: Bearer " + token.path("token").asString();
        String revision = server.put("/v1/kv/orders/awaited", "1", root)
                .json()
                .path("revision")
                .asString();
        HttpReply held = server.post("/v1/locks/orders", "{\"owner\":\"a\",\"ttl\":\"60s\"}", root);
        assertEquals(2, held.status() / 100, held::body);
        List<Callable<HttpReply>> waiting = List.of(
                () -> server.get(
                        "/v1/kv/orders/awaited", client, "Prefer: wait=30", "If-None-Match: \"" + revision + "\""),
                () -> server.get("/v1/watch?key=orders/awaited&wait=30s", client, "Accept: application/json"),
                () -> server.post("/v1/locks/orders", "{\"owner\":\"b\",\"ttl\":\"60s\",\"wait\":\"30s\"}", client));
        try (ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<HttpReply>> answers =
                    waiting.stream().map(clients::submit).toList();
            await().until(() -> server.get("/v1/watches", root).body().contains("orders/awaited")
                    && server.get("/v1/locks/orders", root)
                                    .json()
                                    .path("waiting")
                                    .size()
                            == 1);
            if (revoked.equals("token")) {
                server.delete("/v1/access/tokens/" + token.path("id").asString(), root);
            } else {
                role("read key other");
            }
            server.put("/v1/kv/orders/awaited", "2", root);
            for (Future<HttpReply> answer : answers) {
                assertEquals(status, answer.get().status());
            }
            await().until(() ->
                    server.get("/v1/locks/orders", root).json().path("waiting").isEmpty());
            server.delete(held.header("Location").orElseThrow(), root);
        } catch (InterruptedException | ExecutionException failure) {
            throw new AssertionError(failure);
        }
    }

    @Test
    void aFullDiskRefusesFirstWhatTheUserMayNotDo() {
        server.node().room(Room.SPENT);
        try {
            assertEquals(507, server.put("/v1/kv/orders/1", "x", orders).status());
            assertEquals(403, server.put("/v1/kv/prices", "x", orders).status());
            String put = "{\"success\":[{\"put\":{\"key\":\"prices\",\"value\":\"x\"}}]}";
            assertEquals(403, server.post("/v1/txn", put, orders).status());
            assertEquals(401, server.put("/v1/kv/orders/1", "x").status());
        } finally {
            server.node().room(Room.ENOUGH);
        }
    }

    /** As from a proxy. A node remembers the last token of a connection, and what tokens have proved. */
    @Test
    void eachRequestOfAConnectionIsJudgedByWhatItShows() throws IOException {
        JsonNode made =
                server.post("/v1/access/tokens", "{\"user\":\"ann\"}", root).json();
        String ann = "Authorization: Bearer " + made.path("token").asString();
        try (Socket connection = server.connect()) {
            List<Integer> statuses = new ArrayList<>();
            for (String shown : List.of(ann, ann, orders, orders, ann, "Accept: */*", ann + "0", ann)) {
                statuses.add(status(connection, shown));
            }
            server.delete("/v1/access/tokens/" + made.path("id").asString(), root);
            statuses.add(status(connection, ann));
            assertEquals(List.of(404, 404, 403, 403, 404, 401, 401, 404, 401), statuses);
        }
    }

    private static int status(Socket connection, String header) throws IOException {
        String request = "GET /v1/kv/none HTTP/1.1\r\nHost: localhost\r\n" + header + "\r\n\r\n";
        connection.getOutputStream().write(request.getBytes(UTF_8));
        return HttpReply.read(connection.getInputStream(), false).status();
    }

    @Test
    void aTokenThatWasUsedEndsWhenItsTimeIsOver() {
        JsonNode made =
                server.post("/v1/access/tokens", "{\"ttl\":\"3s\"}", orders).json();
        String token = "Authorization: Bearer " + made.path("token").asString();
        assertEquals(404, server.get("/v1/kv/orders/none", token).status());
        await().until(() -> server.get("/v1/kv/orders/none", token).status() == 401);
    }

    @Test
    void aTokenMakesNoneThatOutlivesIt() {
        JsonNode brief =
                server.post("/v1/access/tokens", "{\"ttl\":\"1h\"}", orders).json();
        String token = "Authorization: Bearer " + brief.path("token").asString();
        assertEquals(
                403, server.post("/v1/access/tokens", "{\"ttl\":\"2h\"}", token).status());
        HttpReply next = server.post("/v1/access/tokens", "{}", token);
        assertEquals(brief.path("expires_at"), next.json().path("expires_at"));
        assertEquals(
                201,
                server.post("/v1/access/tokens", "{\"ttl\":\"30m\"}", token).status());
    }

    @Test
    void aMemberOfAGroupBelongsToWhoJoinedIt() {
        role("write group *", "read key *", "write key *");
        server.put("/v1/access/users/eve", "{\"roles\":[\"app\"]}", root);
        String eve = token("eve", root);
        String member = "/v1/groups/workers/members/w1";
        assertEquals(201, server.put(member, "{}", orders).status());
        assertEquals(403, server.put(member, "{}", eve).status());
        assertEquals(403, server.delete(member, eve).status());
        assertEquals(200, server.put(member, "{}", orders).status());
        assertEquals(204, server.delete(member, root).status());
        assertEquals(201, server.put(member, "{}", eve).status());
    }

    @Test
    void whoMayReadAllThatARevisionChangedMayHaveItsProof() {
        String mine = server.put("/v1/kv/orders/1", "x", orders)
                .json()
                .path("revision")
                .asString();
        String other =
                server.put("/v1/kv/prices", "x", root).json().path("revision").asString();
        assertEquals(200, server.get("/v1/proof?revision=" + mine, orders).status());
        assertEquals(403, server.get("/v1/proof?revision=" + other, orders).status());
        assertEquals(200, server.get("/v1/proof?revision=" + other, root).status());
    }

    @Test
    void theEtcdApiTakesTheSameRights() {
        String mine = "{\"key\":\"b3JkZXJzLzE=\"}"; // orders/1
        String other = "{\"key\":\"cHJpY2Vz\"}"; // prices
        assertEquals(200, range(mine, orders).status());
        assertEquals(403, range(other, orders).status());
        assertEquals(400, range(mine).status(), "etcd says that the user name is empty");
        String all = "{\"key\":\"AA==\",\"range_end\":\"AA==\"}";
        assertEquals(403, range(all, orders).status());
        assertEquals(200, range(all, root).status());
        String readsOther = "{\"success\":[{\"request_range\":" + other + "}]}";
        assertEquals(403, server.post("/v3/kv/txn", readsOther, orders).status());
        String put = "{\"key\":\"cHJpY2Vz\",\"value\":\"eA==\"}";
        assertEquals(403, server.post("/v3/kv/put", put, orders).status());
        String snapshot = server.post("/v3/maintenance/snapshot", "{}", orders).body();
        assertTrue(snapshot.contains("permission denied"), snapshot);
    }

    private HttpReply range(String body, String... headers) {
        return server.post("/v3/kv/range", body, headers);
    }

    @Test
    void whatLeadsToTheSameDataTakesTheSameRight() {
        server.put("/v1/kv/prices", "5", root);
        for (String path : new String[] {
            "/v1/kv/prices",
            "/v1/kv/%70rices",
            "/v1/kv?prefix=",
            "/v1/kv?prefix=prices",
            "/v1/kv?start=orders/&end=q",
            "/v1/history/prices",
            "/v1/export",
            "/v1/watch?key=prices",
            "/v1/proof?revision=1",
            "/v1/backup"
        }) {
            assertEquals(403, server.get(path, orders).status(), path);
        }
        String reads = "{\"success\":[{\"get\":{\"key\":\"prices\"}}]}";
        assertEquals(403, server.post("/v1/txn", reads, orders).status());
        String compares =
                "{\"compare\":[{\"key\":\"prices\",\"target\":\"value\",\"op\":\"=\",\"value\":\"5\"}],\"success\":[]}";
        assertEquals(403, server.post("/v1/txn", compares, orders).status());
        assertEquals(403, server.delete("/v1/kv?prefix=&all=true", orders).status());
    }

    @Test
    void theAuthorIsTheUserAndKeysOfOthersAreNotMet() {
        String[] ann = {root, "Idempotency-Key: k", "Parley-Author: somebody"};
        String[] app = {orders, "Idempotency-Key: k"};
        assertEquals(201, server.put("/v1/kv/orders/mine", "a", ann).status());
        assertEquals(201, server.put("/v1/kv/orders/yours", "b", app).status());
        String history = server.get("/v1/history/orders/mine", root).body();
        assertTrue(history.contains("\"author\":\"ann\""), history);
    }

    /** Uses a new connection, because the node closes one that has shown no valid credentials for ten seconds. */
    private static HttpResponse<String> from(InetAddress address, int port, String path, String proof, String body)
            throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path));
        if (!proof.isEmpty()) {
            request.header("Authorization", proof);
        }
        if (!body.isEmpty()) {
            request.POST(HttpRequest.BodyPublishers.ofString(body));
        }
        try (HttpClient client = HttpClient.newBuilder().localAddress(address).build()) {
            return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
        }
    }

    private static String basic(String user, String password) {
        return "Basic " + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(UTF_8));
    }

    @Test
    @Tag("extended") // macOS has no address 127.0.0.2.
    void aHundredWrongPasswordsGive429AndOthersNoticeNothing() throws Exception {
        server.put("/v1/access/users/eve", "{\"roles\":[\"app\"],\"password\":\"right\"}", root);
        InetAddress guesser = InetAddress.getByName("127.0.0.2");
        Map<Integer, Integer> statuses = new TreeMap<>();
        for (int i = 0; i < 100; i++) {
            HttpResponse<String> answer =
                    switch (i % 2) {
                        case 0 -> from(guesser, server.port(), "/v1/kv/orders/none", basic("eve", "wrong" + i), "");
                        default -> {
                            String login = "{\"name\":\"eve\",\"password\":\"wrong" + i + "\"}";
                            yield from(guesser, server.port(), "/v3/auth/authenticate", "", login);
                        }
                    };
            statuses.merge(answer.statusCode(), 1, Integer::sum);
            if (answer.statusCode() == 429) {
                assertEquals("1", answer.headers().firstValue("Retry-After").orElse("none"), answer::body);
            }
        }
        // The etcd API answers with 400, as etcd does. On a slow machine a second may pass, after which ten more are
        // looked at.
        assertEquals(Set.of(400, 401, 429), statuses.keySet());
        assertTrue(statuses.get(429) >= 50, statuses::toString);

        String token = orders.substring("Authorization: ".length());
        assertEquals(
                404,
                from(guesser, server.port(), "/v1/kv/orders/none", token, "").statusCode(),
                "who has a token");
        assertEquals(
                200, from(guesser, server.port(), "/livez", "Bearer x", "").statusCode(), "whether the node lives");
        HttpReply right = server.get("/v1/kv/orders/none", "Authorization: " + basic("eve", "right"));
        assertEquals(404, right.status(), "the same user from another address");
        // The password is known by now, so it need not be checked.
        assertEquals(
                404,
                from(guesser, server.port(), "/v1/kv/orders/none", basic("eve", "right"), "")
                        .statusCode());
    }
}
