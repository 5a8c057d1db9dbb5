package dev.parley.http.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import dev.parley.client.ClientSettings;
import dev.parley.client.ParleyClient;
import dev.parley.coordination.tls.ClientTls;
import dev.parley.coordination.tls.NodeTls;
import dev.parley.coordination.tls.TlsMode;
import dev.parley.http.TestPorts;
import dev.parley.http.api.settings.HttpConfig;
import dev.parley.http.cli.fixture.CommandRun;
import dev.parley.http.etcd.message.PutRequest;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import org.eclipse.jetty.http.HttpFields;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node that requires certificates of its clients. */
@Tag("slow")
final class CertifiedOnlyTest {
    private static final String REFUSED = "certificate-required";
    private static final String UPGRADE = "Connection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13\r\n"
            + "Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\n";

    @TempDir
    Path directory;

    private final int etcdPort = TestPorts.free(1);
    private NodeTls tls;
    private TestServer server;

    @BeforeEach
    void start() throws Exception {
        createCertificates("pki");
        tls = NodeTls.open(TlsMode.REQUIRE, directory.resolve("pki/n1/tls"), Instant.now());
        server = TestServer.start(new HttpConfig("127.0.0.1", 0, "n1", "test", "1", List.of())
                .withTls(Optional.of(tls))
                .withEtcdPort(Optional.of(etcdPort))
                .withAdmission(new HttpConfig.Admission(true, false, false)));
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private void createCertificates(String folder) {
        String out = directory.resolve(folder).toString();
        assertEquals(0, CommandRun.exitCodeOf("cert", "create", "--out", out, "n1=127.0.0.1"));
    }

    private SSLContext showing(String... certificate) throws Exception {
        return ClientTls.context(
                Optional.of(directory.resolve("pki/ca.pem")),
                List.of(certificate).stream().map(directory::resolve).findFirst(),
                Instant.now());
    }

    private static Socket connect(SSLContext client, int port) throws IOException {
        Socket socket = client.getSocketFactory().createSocket("127.0.0.1", port);
        socket.setSoTimeout(30_000);
        return socket;
    }

    /** @param request method and target */
    private static HttpReply ask(Socket socket, String request, String headers) throws IOException {
        String head = request + " HTTP/1.1\r\nHost: localhost\r\n" + headers + "\r\n";
        socket.getOutputStream().write(head.getBytes(StandardCharsets.US_ASCII));
        return HttpReply.read(socket.getInputStream(), headers.equals(UPGRADE));
    }

    private static HttpReply ask(SSLContext client, int port, String request, String headers) throws IOException {
        try (Socket socket = connect(client, port)) {
            return ask(socket, request, headers);
        }
    }

    private HttpReply ask(SSLContext client, String request) throws IOException {
        return ask(client, server.port(), request, "");
    }

    /** Writes by gRPC. @return how the call ended */
    private static HttpFields put(SSLContext client, int port) throws Exception {
        try (var grpc = new GrpcClient(port, client)) {
            var put =
                    PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("a")).build();
            return grpc.call("etcdserverpb.KV/Put").send(put).end();
        }
    }

    @Test
    void everyProtocolOnEveryPortNeedsTheCertificateOfAClientOrANode() throws Exception {
        for (int port : List.of(server.port(), etcdPort)) {
            long before = server.revision();
            SSLContext none = showing();
            for (String request :
                    List.of("PUT /v1/kv/a", "GET /v1/members", "GET /metrics", "POST /v3/kv/range", "GET /")) {
                HttpReply refused = ask(none, port, request, "");
                assertEquals("403 " + REFUSED, refused.status() + " " + refused.problem(), request);
            }
            assertEquals(403, ask(none, port, "GET /v1/watch/ws", UPGRADE).status());
            HttpFields end = put(none, port);
            assertEquals("7", end.get("grpc-status"));
            assertTrue(end.get("grpc-message").contains("certificate"), end::toString);
            assertEquals(before, server.revision());

            for (SSLContext known : List.of(showing("pki/client.pem"), showing("pki/n1/tls/node.pem"))) {
                assertEquals(200, ask(known, port, "GET /v1/members", "").status());
                assertEquals(101, ask(known, port, "GET /v1/watch/ws", UPGRADE).status());
                assertEquals("0", put(known, port).get("grpc-status"));
            }
        }
    }

    @Test
    void probesNeedNoneAndNothingElsePassesForOne() throws Exception {
        SSLContext none = showing();
        for (String probe :
                List.of("/livez", "/readyz", "/readyz?consistency=stale", "/readyz/non_learner", "/health")) {
            assertEquals(200, ask(none, "GET " + probe).status(), probe);
        }
        for (String request :
                List.of("PUT /v1/kv/../../livez", "GET /livez/../v1/members", "GET /v1/members?/livez", "OPTIONS *")) {
            assertEquals(REFUSED, ask(none, request).problem(), request);
        }
    }

    @Test
    void noOddTargetIsAFaultOfTheNode() throws Exception {
        for (SSLContext client : List.of(showing(), showing("pki/client.pem"))) {
            for (String request :
                    List.of("CONNECT localhost:1", "OPTIONS *", "GET /%zz", "GET /../a", "GET https://localhost")) {
                assertTrue(ask(client, request).status() < 500, request);
            }
        }
    }

    @Test
    void anAuthorityThatIsRemovedAdmitsNobodyAnyMore() throws Exception {
        createCertificates("other");
        SSLContext former = showing("pki/client.pem");
        SSLContext next = showing("other/client.pem");
        assertFalse(isServed(next));
        try (Socket open = connect(former, server.port())) {
            assertEquals(200, ask(open, "GET /v1/members", "").status());

            Files.copy(
                    directory.resolve("other/n1/tls/clients-ca.pem"),
                    directory.resolve("pki/n1/tls/clients-ca.pem"),
                    StandardCopyOption.REPLACE_EXISTING);
            assertTrue(tls.reload(Instant.now()));

            assertEquals(REFUSED, ask(open, "GET /v1/members", "").problem());
        }
        assertFalse(isServed(former), "by a session that it resumes");
        assertTrue(isServed(showing("other/client.pem")));
    }

    /** A certificate that the node does not know may end the handshake already. */
    private boolean isServed(SSLContext client) {
        try {
            return ask(client, "GET /v1/members").status() == 200;
        } catch (IOException refused) {
            return false;
        }
    }

    @Test
    void theJavaClientShowsItsCertificate() {
        ClientSettings settings =
                ClientSettings.of("https://127.0.0.1:" + server.port()).withCaFile(directory.resolve("pki/ca.pem"));
        RuntimeException refused = assertThrows(
                RuntimeException.class, () -> ParleyClient.of(settings).keys().put("a", "1"));
        assertTrue(refused.getMessage().contains("certificate"), refused::toString);
        assertEquals(
                1,
                ParleyClient.of(settings.withCertificateFile(directory.resolve("pki/client.pem")))
                        .keys()
                        .put("a", "1"));
    }
}
