package dev.parley.http.api.access;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import dev.parley.coordination.tls.ClientTls;
import dev.parley.coordination.tls.NodeTls;
import dev.parley.coordination.tls.TestCertificate;
import dev.parley.coordination.tls.TestCertificate.Usage;
import dev.parley.coordination.tls.TlsMode;
import dev.parley.http.api.settings.HttpConfig;
import dev.parley.http.etcd.message.WatchCreateRequest;
import dev.parley.http.etcd.message.WatchRequest;
import dev.parley.http.etcd.message.WatchResponse;
import dev.parley.http.server.GrpcClient;
import dev.parley.http.server.TestServer;
import dev.parley.store.replica.SingleNode;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Requests that are open when their credential expires. The server's clock moves only when a test moves it, so no wait times out. */
@Tag("slow")
final class CredentialExpiryTest {
    private static final Duration LIFETIME = Duration.ofSeconds(2);
    private static final int CERTIFICATE_DAYS = 10;

    /** Below the minute after which the server checks all streams anyway. */
    private static final Duration SOON = Duration.ofSeconds(40);

    private static final String WATCH = "GET /v1/watch?prefix=orders/";

    private final AtomicLong now = new AtomicLong(TestCertificate.NOW
            .plus(Duration.ofDays(CERTIFICATE_DAYS))
            .minus(LIFETIME)
            .toEpochMilli());
    private final SingleNode node = SingleNode.start();
    private final List<Socket> sockets = new ArrayList<>();
    private EnforcedServer enforced;
    private TestCertificate authority;
    private String lasting;
    private String expiring;

    @TempDir
    Path directory;

    @BeforeEach
    void start() throws Exception {
        authority = TestCertificate.root("ca", 100);
        authority.issue("n1", Usage.NODE, 100, "127.0.0.1").writeWithKey(directory.resolve("node.pem"));
        Files.writeString(directory.resolve("nodes-ca.pem"), authority.pem());
        Files.writeString(directory.resolve("clients-ca.pem"), authority.pem());
        var config = new HttpConfig("127.0.0.1", 0, "n1", "test", "1", List.of())
                .withTls(Optional.of(NodeTls.open(TlsMode.ACCEPT, directory, TestCertificate.NOW)))
                .withAdmission(new HttpConfig.Admission(false, false, true));
        node.useNewestFormat();
        enforced = new EnforcedServer(TestServer.start(node.replica(), now, TestServer::destinations, config));
        lasting = enforced.user("orders", "read key orders/*", "write key orders/*", "read config *", "write lock *");
        expiring = "Authorization: Bearer " + newToken().path("token").asString();
    }

    @AfterEach
    void stop() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
        enforced.close();
        node.close();
    }

    private JsonNode newToken() {
        return enforced.done("POST /v1/access/tokens {\"user\":\"orders\",\"ttl\":\"" + LIFETIME.toSeconds() + "s\"}");
    }

    private void expire() {
        now.addAndGet(LIFETIME.toMillis());
    }

    /** A request on a connection of its own, and what the server has sent so far. */
    private final class Exchange {
        private final Socket socket;
        private final String request;
        private final Thread reader;
        private volatile String received = "";

        Exchange(String request, String... headers) throws IOException {
            this(enforced.server().connect(), request, headers);
        }

        Exchange(Socket socket, String request, String... headers) throws IOException {
            this.socket = socket;
            this.request = request;
            sockets.add(socket);
            socket.setSoTimeout(0);
            List<String> lines = new ArrayList<>(List.of(request + " HTTP/1.1", "Host: localhost"));
            lines.addAll(List.of(headers));
            send(String.join("\r\n", lines) + "\r\n\r\n");
            reader = Thread.startVirtualThread(this::read);
        }

        private void read() {
            byte[] buffer = new byte[1 << 12];
            var text = new StringBuilder();
            try {
                for (int size; (size = socket.getInputStream().read(buffer)) >= 0; ) {
                    received = text.append(new String(buffer, 0, size, UTF_8)).toString();
                }
            } catch (IOException reset) {
                // The server may reset a connection that it cuts off.
            }
        }

        Exchange send(String text) throws IOException {
            socket.getOutputStream().write(text.getBytes(UTF_8));
            return this;
        }

        Exchange expect(String part) {
            await().atMost(SOON).untilAsserted(() -> assertTrue(received.contains(part), request + ": " + received));
            return this;
        }

        void expectEnd() throws InterruptedException {
            assertTrue(reader.join(SOON), request + " is still open");
        }
    }

    private Exchange post(String path, String body) throws IOException {
        return new Exchange("POST " + path, expiring, "Content-Length: " + body.length()).send(body);
    }

    private void awaitMention(String path, String text) {
        await().atMost(SOON).until(() -> enforced.done("GET " + path).toString().contains(text));
    }

    private String[] pollOf(String path) {
        String tag =
                enforced.send("GET " + path, enforced.root()).header("ETag").orElseThrow();
        return new String[] {expiring, "If-None-Match: " + tag, "Prefer: wait=300", "Parley-Client: pod-1"};
    }

    private static GrpcClient.Call watch(GrpcClient grpc, String token) throws Exception {
        var create = WatchCreateRequest.newBuilder().setKey(ByteString.copyFromUtf8("orders/1"));
        GrpcClient.Call call = grpc.callAs("etcdserverpb.Watch/Watch", token);
        call.send(WatchRequest.newBuilder().setCreateRequest(create).build()).next(WatchResponse.getDefaultInstance());
        return call;
    }

    @Test
    void streamsEndWithTheirTokenAndOthersGoOn() throws Exception {
        String ticket = enforced.send("POST /v1/access/tickets", expiring)
                .json()
                .path("ticket")
                .asString();
        String line = "{\"put\":{\"key\":\"orders/loaded\",\"value\":\"1\"}}\n";
        List<Exchange> streams = List.of(
                new Exchange(WATCH, expiring).expect("bookmark"),
                new Exchange(WATCH + "&ticket=" + ticket).expect("bookmark"),
                new Exchange("POST /v1/bulk", expiring, "Transfer-Encoding: chunked")
                        .send("%x\r\n%s\r\n".formatted(line.length(), line)),
                new Exchange(
                                "GET /v1/watch/ws",
                                expiring,
                                "Connection: Upgrade",
                                "Upgrade: websocket",
                                "Sec-WebSocket-Version: 13",
                                "Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==")
                        .expect("HTTP/1.1 101"));
        awaitMention("/v1/kv?prefix=orders/", "orders/loaded");
        Exchange other = new Exchange(WATCH, lasting).expect("bookmark");
        try (var grpc = new GrpcClient(enforced.server().port())) {
            GrpcClient.Call call = watch(grpc, EnforcedServer.bare(expiring));
            streams.forEach(stream -> assertTrue(stream.reader.isAlive(), stream.request));

            expire();

            for (Exchange stream : streams) {
                stream.expectEnd();
            }
            assertEquals("7", call.end().get("grpc-status"));
        }
        enforced.done("PUT /v1/kv/orders/later x");
        other.expect("orders/later");
    }

    @Test
    void waitingRequestsAreRefusedWithoutAnyChange() throws Exception {
        enforced.done("PUT /v1/kv/orders/lock/held x");
        enforced.done("PUT /v1/config/orders/prod/pool 1");
        enforced.done("POST /v1/locks/nightly {\"owner\":\"first\",\"ttl\":\"1h\"}");
        List<Exchange> waiting = new ArrayList<>();
        for (String path : List.of(
                "/v1/kv/orders/lock/held", "/v1/config/orders/prod/pool", "/v1/config-apps/orders?profiles=prod")) {
            waiting.add(new Exchange("GET " + path, pollOf(path)));
        }
        waiting.add(new Exchange(WATCH + "quiet&wait=60s", expiring, "Accept: application/json"));
        waiting.add(post("/v1/locks/nightly", "{\"owner\":\"second\",\"ttl\":\"1h\",\"wait\":\"5m\"}"));
        Exchange etcdLock = post("/v3/lock/lock", "{\"name\":\"b3JkZXJzL2xvY2s=\"}");
        awaitMention("/v1/config-instances/orders", "pod-1");
        awaitMention("/v1/watches", "orders/quiet");
        awaitMention("/v1/locks/nightly", "second");
        await().atMost(SOON)
                .until(() -> enforced.done("GET /v1/kv?prefix=orders/lock/")
                                .path("items")
                                .size()
                        == 2);
        waiting.forEach(request -> assertEquals("", request.received, request.request));

        expire();

        waiting.forEach(request -> request.expect("HTTP/1.1 401"));
        etcdLock.expect("HTTP/1.1 403");
    }

    private Exchange delayedPut(String key, String credential) throws IOException {
        return new Exchange("PUT /v1/kv/" + key, credential, "Expect: 100-continue", "Content-Length: 1")
                .expect("HTTP/1.1 100");
    }

    @Test
    void aBodyThatArrivesAfterTheEndOfItsTokenIsNotWritten() throws Exception {
        JsonNode token = newToken();
        Exchange revoked = delayedPut(
                "orders/revoked", "Authorization: Bearer " + token.path("token").asString());
        Exchange expired = delayedPut("orders/expired", expiring);
        Exchange valid = delayedPut("orders/valid", lasting);

        enforced.done("DELETE /v1/access/tokens/" + token.path("id").asString());
        revoked.send("x").expect("HTTP/1.1 401");
        expire();
        expired.send("x").expect("HTTP/1.1 401");
        valid.send("x").expect("HTTP/1.1 201");

        assertEquals(
                List.of("orders/valid"),
                enforced.done("GET /v1/kv?prefix=orders/").findValuesAsString("key"));
    }

    @Test
    void aCertificateEndsOnlyTheRequestsWhoseUserItIs() throws Exception {
        Path file = authority.issue("orders", Usage.CLIENT, CERTIFICATE_DAYS).writeWithKey(directory.resolve("c.pem"));
        var factory = ClientTls.context(
                        Optional.of(directory.resolve("nodes-ca.pem")), Optional.of(file), TestCertificate.NOW)
                .getSocketFactory();
        int port = enforced.server().port();
        Exchange asUser = new Exchange(factory.createSocket("127.0.0.1", port), WATCH).expect("bookmark");
        Exchange withToken = new Exchange(factory.createSocket("127.0.0.1", port), WATCH, lasting).expect("bookmark");

        expire();

        asUser.expectEnd();
        enforced.done("PUT /v1/kv/orders/later x");
        withToken.expect("orders/later");
    }

    @Test
    void aStreamOfEtcdOutlivesItsLogin() throws Exception {
        enforced.done("PUT /v1/access/users/orders {\"password\":\"secret\"}");
        String login = enforced.done("POST /v3/auth/authenticate {\"name\":\"orders\",\"password\":\"secret\"}")
                .path("token")
                .asString();
        String laterExpiry = enforced.done("POST /v1/access/tokens {\"user\":\"orders\",\"ttl\":\"11m\"}")
                .path("token")
                .asString();
        String create = "{\"create_request\":{\"key\":\"b3JkZXJzLzE=\"}}";
        Exchange stream = new Exchange(
                        "POST /v3/watch", "Authorization: " + login, "Content-Length: " + create.length())
                .send(create)
                .expect("created");
        Exchange witness = new Exchange(WATCH, "Authorization: Bearer " + laterExpiry).expect("bookmark");

        now.addAndGet(Duration.ofMinutes(11).toMillis());

        witness.expectEnd();
        assertEquals(
                401,
                enforced.send("GET /v1/kv/orders/1", "Authorization: Bearer " + login)
                        .status());
        enforced.done("PUT /v1/kv/orders/1 shown");
        stream.expect("c2hvd24=");
    }

    @Test
    void theModeObserveRefusesNothingUntilItIsEnforced() throws Exception {
        enforced.done("PUT /v1/kv/orders/1 x");
        enforced.done("PUT /v1/config/orders/prod/pool 1");
        enforced.done("PUT /v1/access {\"mode\":\"observe\"}");
        Exchange stream = new Exchange(WATCH, expiring).expect("bookmark");
        Exchange put = delayedPut("orders/later", expiring);
        String service = "/v1/config-apps/orders?profiles=prod";
        Exchange poll = new Exchange("GET " + service, pollOf(service));
        awaitMention("/v1/config-instances/orders", "pod-1");

        expire();

        poll.expect("HTTP/1.1 304");
        put.send("x").expect("HTTP/1.1 201");
        stream.expect("orders/later");
        assertFalse(stream.received.contains("closing"));
        enforced.done("PUT /v1/access {\"mode\":\"enforce\"}");
        stream.expectEnd();
    }
}
