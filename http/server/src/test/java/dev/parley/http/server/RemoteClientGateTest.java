package dev.parley.http.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import dev.parley.coordination.tls.ClientTls;
import dev.parley.coordination.tls.NodeTls;
import dev.parley.coordination.tls.TestCertificate;
import dev.parley.coordination.tls.TlsMode;
import dev.parley.http.TestPorts;
import dev.parley.http.api.settings.HttpConfig;
import dev.parley.http.etcd.message.HealthCheckRequest;
import dev.parley.http.etcd.message.PutRequest;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.MemberCommand;
import dev.parley.store.command.Submission;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import javax.net.SocketFactory;
import javax.net.ssl.SSLContext;
import org.eclipse.jetty.http.HttpFields;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The servers of this test decide by a predicate which machine a client is on, because all clients connect from the loopback address. */
final class RemoteClientGateTest {
    private static final Optional<Predicate<InetAddress>> REMOTE = Optional.of(_ -> false);
    private static final Optional<Predicate<InetAddress>> LOCAL = Optional.of(InetAddress::isLoopbackAddress);
    private static final Optional<Predicate<InetAddress>> UNRESTRICTED = Optional.empty();

    private static final String REFUSED = "503 not-secured";
    private static final String SECRET = "Parley-Cluster-Secret: the-secret";
    private static final String UPGRADE = "Connection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13\r\n"
            + "Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==";

    @TempDir
    Path directory;

    private final List<TestServer> servers = new ArrayList<>();
    private SSLContext tls;

    @BeforeEach
    void createCertificates() throws Exception {
        TestCertificate authority = TestCertificate.root("ca", 9);
        authority.issue("n1", TestCertificate.Usage.NODE, 9, "127.0.0.1").writeWithKey(directory.resolve("node.pem"));
        Files.writeString(directory.resolve("clients-ca.pem"), authority.pem());
        Path ca = Files.writeString(directory.resolve("nodes-ca.pem"), authority.pem());
        tls = ClientTls.context(Optional.of(ca), Optional.empty(), TestCertificate.NOW);
    }

    @AfterEach
    void stop() {
        servers.forEach(TestServer::close);
    }

    private static HttpConfig plain(Optional<Predicate<InetAddress>> clients) {
        return new HttpConfig("127.0.0.1", 0, "n1", "test", "1", List.of())
                .withAdmission(new HttpConfig.Admission(false, false, false, clients));
    }

    private HttpConfig withTls(Optional<Predicate<InetAddress>> clients) throws Exception {
        return plain(clients).withTls(Optional.of(NodeTls.open(TlsMode.ACCEPT, directory, TestCertificate.NOW)));
    }

    private TestServer start(HttpConfig config) {
        TestServer server = TestServer.start(config);
        servers.add(server);
        server.node().useNewestFormat();
        return server;
    }

    /** Returns the administrator's header. */
    private static String enforce(TestServer server) {
        assertEquals(
                201,
                server.put("/v1/access/users/ann", "{\"roles\":[\"root\"]}", SECRET)
                        .status());
        HttpReply token = server.post("/v1/access/tokens", "{\"user\":\"ann\"}", SECRET);
        assertEquals(204, setMode(server, "enforce").status());
        return "Authorization: Bearer " + token.json().path("token").asString();
    }

    private static HttpReply setMode(TestServer server, String mode) {
        return server.put("/v1/access", "{\"mode\":\"" + mode + "\"}", SECRET);
    }

    private static HttpReply ask(SocketFactory sockets, int port, String request, String header) throws IOException {
        try (Socket socket = sockets.createSocket("127.0.0.1", port)) {
            socket.setSoTimeout(60_000);
            socket.getOutputStream()
                    .write((request + " HTTP/1.1\r\nHost: localhost\r\n" + header + "\r\n\r\n").getBytes(UTF_8));
            return HttpReply.read(socket.getInputStream(), false);
        }
    }

    private HttpReply overTls(TestServer server, String request, String header) throws IOException {
        return ask(tls.getSocketFactory(), server.port(), request, header);
    }

    private static void assertRefused(HttpReply reply, String remedy) {
        assertEquals(REFUSED, reply.status() + " " + reply.problem(), reply::body);
        assertTrue(reply.body().contains(remedy) && reply.body().contains("http.allow-plaintext"), reply::body);
    }

    private static HttpFields put(GrpcClient grpc) throws Exception {
        try (grpc) {
            return grpc.call("etcdserverpb.KV/Put")
                    .send(PutRequest.newBuilder()
                            .setKey(ByteString.copyFromUtf8("a"))
                            .build())
                    .end();
        }
    }

    @Test
    void everyProtocolOnEveryPortIsRefused() throws Exception {
        int etcdPort = TestPorts.free(1);
        TestServer server = start(plain(REMOTE).withEtcdPort(Optional.of(etcdPort)));
        long before = server.revision();

        for (int port : List.of(server.port(), etcdPort)) {
            for (String request : List.of(
                    "PUT /v1/kv/a",
                    "GET /v1/members",
                    "GET /metrics",
                    "POST /v3/kv/range",
                    "GET /spring/orders/prod",
                    "GET /console/",
                    "GET /")) {
                assertRefused(
                        ask(SocketFactory.getDefault(), port, request, "X-Forwarded-For: 127.0.0.1"), "cert create");
            }
            assertRefused(ask(SocketFactory.getDefault(), port, "GET /v1/watch/ws", UPGRADE), "cert create");
            HttpFields end = put(new GrpcClient(port));
            assertEquals("14", end.get("grpc-status"));
            assertTrue(end.get("grpc-message").contains("http.allow-plaintext"), end::toString);
        }
        assertEquals(before, server.revision());
    }

    @Test
    void thisMachineIsServedAndWithTheSettingEveryOther() throws Exception {
        for (TestServer server : List.of(start(plain(LOCAL)), start(plain(UNRESTRICTED)))) {
            assertEquals(201, server.put("/v1/kv/a", "1").status());
            assertEquals("0", put(new GrpcClient(server.port())).get("grpc-status"));
        }
    }

    @Test
    void probesPeersAndTheSecretPassAndNothingPassesForThem() throws Exception {
        TestServer server = start(plain(REMOTE));

        for (String probe : List.of("/livez", "/readyz", "/readyz?consistency=stale", "/health")) {
            assertEquals(200, server.get(probe).status(), probe);
        }
        try (var grpc = new GrpcClient(server.port())) {
            var check = grpc.call("grpc.health.v1.Health/Check").send(HealthCheckRequest.getDefaultInstance());
            assertEquals("0", check.end().get("grpc-status"));
        }
        assertEquals(201, server.put("/v1/kv/a", "1", SECRET).status());
        assertEquals(200, server.get("/internal/v1/freshness", SECRET).status());
        assertEquals("wrong-secret", server.get("/internal/v1/lockout").problem());

        assertRefused(server.get("/v1/kv/a", SECRET + "2"), "cert create");
        assertRefused(server.get("/livez/../v1/kv/a"), "cert create");
        for (String path :
                List.of("/internal/../v1/kv/a", "/internal/../v1/members", "/grpc.health.v1.Health/../v1/members")) {
            assertEquals("no-such-route", server.get(path).problem(), path);
        }
    }

    @Test
    void openMetricsPassAndNothingPassesForThem() {
        TestServer server = start(plain(REMOTE).withAdmission(new HttpConfig.Admission(false, true, false, REMOTE)));

        assertEquals(200, server.get("/metrics").status());
        assertRefused(server.get("/metrics/../v1/members"), "cert create");
        assertRefused(server.get("/v1/members"), "cert create");
    }

    @Test
    void otherMachinesNeedBothTlsAndEnforcement() throws Exception {
        TestServer server = start(withTls(REMOTE));
        assertRefused(overTls(server, "GET /v1/members", "Accept: */*"), "parley access enforce");
        assertEquals(204, setMode(server, "observe").status());
        assertEquals("14", put(new GrpcClient(server.port(), tls)).get("grpc-status"));

        String ann = enforce(server);

        assertEquals(200, overTls(server, "GET /v1/members", ann).status());
        assertEquals(401, overTls(server, "GET /v1/members", "Accept: */*").status());
        assertRefused(server.get("/v1/members", ann), "https://");
    }

    @Test
    void leavingEnforceIsRefusedIfItWouldLockClientsOut() throws Exception {
        TestServer server = start(withTls(REMOTE));
        String ann = enforce(server);

        for (HttpReply refused : List.of(
                setMode(server, "off"), setMode(server, "observe"), server.post("/v3/auth/disable", "{}", SECRET))) {
            assertEquals(4, refused.status() / 100, refused::body);
            assertTrue(
                    refused.body().contains("n1 would refuse") && refused.body().contains("http.allow-plaintext"),
                    refused::body);
        }
        assertEquals(200, overTls(server, "GET /v1/members", ann).status());
    }

    @Test
    void leavingEnforceIsAllowedIfNoClientDependsOnIt() throws Exception {
        for (TestServer server : List.of(start(withTls(UNRESTRICTED)), start(plain(REMOTE)))) {
            register(server, "unaffected", start(withTls(UNRESTRICTED)).port());
            register(server, "down", TestPorts.free(1));
            enforce(server);

            assertEquals(204, setMode(server, "off").status());
        }
    }

    @Test
    void theSettingsOfTheOtherMembersCountToo() throws Exception {
        TestServer server = start(withTls(UNRESTRICTED));
        register(server, "n2", start(withTls(REMOTE)).port());
        enforce(server);

        HttpReply refused = setMode(server, "off");

        assertEquals("access-refused", refused.problem());
        assertTrue(refused.body().contains("control, n2 would refuse"), refused::body);
    }

    private static void register(TestServer server, String node, int port) {
        var member = new MemberCommand.RegisterMember(
                node,
                UUID.nameUUIDFromBytes(node.getBytes(UTF_8)),
                "http://127.0.0.1:" + port,
                EntryCodec.FORMAT_LEVEL);
        server.node().replica().submit(Submission.of(member), Duration.ofMinutes(1));
    }
}
