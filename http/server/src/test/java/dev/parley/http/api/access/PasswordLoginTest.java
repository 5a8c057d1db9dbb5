package dev.parley.http.api.access;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.http.server.HttpReply;
import dev.parley.http.server.TestServer;
import dev.parley.store.command.RenewLogin;
import dev.parley.store.command.Submission;
import dev.parley.store.replica.Replica;
import dev.parley.store.replica.SingleNode;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.io.Writer;
import java.lang.reflect.Proxy;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The tokens that etcd's clients get for a password, on a clock that only the test moves. */
final class PasswordLoginTest {
    private final AtomicLong now = new AtomicLong(System.currentTimeMillis());
    private final AtomicInteger renewals = new AtomicInteger();
    private final SingleNode node = SingleNode.start();
    private EnforcedServer enforced;

    @BeforeEach
    void start() {
        node.useNewestFormat();
        enforced = new EnforcedServer(startServer());
        setPassword("first");
    }

    @AfterEach
    void stop() {
        enforced.close();
        node.close();
    }

    private TestServer startServer() {
        var counting = (Replica) Proxy.newProxyInstance(
                Replica.class.getClassLoader(), new Class<?>[] {Replica.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("submit")
                            && ((Submission) arguments[0]).command() instanceof RenewLogin) {
                        renewals.incrementAndGet();
                    }
                    return method.invoke(node.replica(), arguments);
                });
        return TestServer.start(counting, now, TestServer::destinations);
    }

    private void setPassword(String password) {
        enforced.done("PUT /v1/access/users/patroni {\"roles\":[\"root\"],\"password\":\"" + password + "\"}");
    }

    private String logIn(String password) {
        HttpReply reply = enforced.server()
                .post("/v3/auth/authenticate", "{\"name\":\"patroni\",\"password\":\"" + password + "\"}");
        assertEquals(200, reply.status(), reply::body);
        return reply.json().path("token").asString();
    }

    /** A write, because it is applied after any renewal that it causes. */
    private static HttpReply put(TestServer server, String token) {
        return server.post("/v3/kv/put", "{\"key\":\"YQ==\"}", "Authorization: " + token);
    }

    private int useAfter(Duration idle, String token) {
        now.addAndGet(idle.toMillis());
        return put(enforced.server(), token).status();
    }

    @Test
    void aTokenInUseStaysValidOnEveryNodeWithOneWriteInFiveMinutes() {
        String unused = logIn("first");
        now.incrementAndGet();
        String used = logIn("first");
        for (int minute = 1; minute <= 30; minute++) {
            assertEquals(200, useAfter(Duration.ofMinutes(1), used), "minute " + minute);
        }
        assertEquals(6, renewals.get());
        try (TestServer other = startServer()) {
            assertEquals(200, put(other, used).status());
            assertEquals(401, put(other, unused).status());
        }
    }

    @Test
    void aTokenSurvivesFiveIdleMinutesButNotTen() {
        String token = logIn("first");
        for (int seconds : List.of(299, 300, 1, 300, 299, 300)) {
            assertEquals(200, useAfter(Duration.ofSeconds(seconds), token));
        }
        assertEquals(401, useAfter(Duration.ofMinutes(10), token));
        enforced.done("PUT /v1/kv/later x");
        assertEquals(401, useAfter(Duration.ZERO, token), "a refused use must not renew the token");
    }

    @Test
    void aRenewedTokenEndsWithItsPasswordOrUser() {
        String first = logIn("first");
        assertEquals(200, useAfter(Duration.ofMinutes(6), first));
        setPassword("second");
        assertEquals(401, useAfter(Duration.ZERO, first));

        String second = logIn("second");
        assertEquals(200, useAfter(Duration.ofMinutes(6), second));
        enforced.done("DELETE /v1/access/users/patroni");
        assertEquals(401, useAfter(Duration.ZERO, second));
    }

    private static String basic(String password) {
        return "Authorization: Basic "
                + Base64.getEncoder().encodeToString(("patroni:" + password).getBytes(StandardCharsets.UTF_8));
    }

    private int status(String header) {
        return enforced.send("GET /v1/access", header).status();
    }

    @Test
    void aNewPasswordEndsEveryTokenThatWasObtainedWithTheOldOne() throws Exception {
        String session = enforced.token("patroni", basic("first"));
        String copy = enforced.token("patroni", session);
        String ofLogin = enforced.token("patroni", "Authorization: " + logIn("first"));
        String ofService = enforced.token("patroni", enforced.root());
        String rotated = enforced.token("patroni", ofService);
        String ofOtherUser = enforced.token("ann", session);

        setPassword("first");
        assertEquals(200, status(session), "the same password is no change");

        try (Socket watch = enforced.server().connect()) {
            watch.getOutputStream()
                    .write(("GET /v1/watch?key=a HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n" + copy
                                    + "\r\n\r\n")
                            .getBytes(StandardCharsets.UTF_8));
            var response = new BufferedReader(new InputStreamReader(watch.getInputStream(), StandardCharsets.UTF_8));
            assertEquals("HTTP/1.1 200 OK", response.readLine());
            setPassword("second");
            response.transferTo(Writer.nullWriter()); // returns when the node has ended the stream
        }

        List.of(session, copy, ofLogin).forEach(ended -> assertEquals(401, status(ended)));
        List.of(ofService, rotated, ofOtherUser).forEach(kept -> assertEquals(200, status(kept)));
        assertEquals(200, status(enforced.token("patroni", basic("second"))));
    }

    @Test
    void endedTokensDoNotCountAsGuesses() {
        String login = logIn("first");
        String stored = EnforcedServer.bare(enforced.token("patroni", enforced.root()));
        String basic =
                "Basic " + Base64.getEncoder().encodeToString(("any:" + stored).getBytes(StandardCharsets.UTF_8));
        setPassword("second");
        enforced.done("DELETE /v1/access/tokens?user=patroni");

        for (int round = 0; round <= FailedLogins.IN_A_ROW_MAX; round++) {
            for (String ended : List.of(login, stored, basic)) {
                assertEquals(
                        "etcdserver: invalid auth token",
                        put(enforced.server(), ended).json().path("message").asString());
            }
        }
        assertEquals(200, useAfter(Duration.ZERO, logIn("second")));
    }
}
