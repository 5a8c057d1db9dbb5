package dev.parley.http.node.runtime;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.event.EventLog;
import dev.parley.coordination.tls.ClientTls;
import dev.parley.coordination.tls.NodeTls;
import dev.parley.coordination.tls.TestCertificate;
import dev.parley.coordination.tls.TestCertificate.Usage;
import dev.parley.coordination.tls.TlsMode;
import dev.parley.http.api.settings.HttpConfig;
import dev.parley.http.server.HttpReply;
import dev.parley.http.server.TestServer;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The removal of a CA from a running node. */
@Tag("slow")
final class CertificateWatchTest {
    @TempDir
    Path directory;

    private TestCertificate nodes;
    private TestCertificate removed;
    private TestCertificate kept;
    private NodeTls tls;
    private CertificateWatch watch;

    @BeforeEach
    void open() throws Exception {
        nodes = TestCertificate.root("nodes", 100);
        removed = TestCertificate.root("removed", 100);
        kept = TestCertificate.root("kept", 100);
        nodes.issue("n1", Usage.NODE, 10, "127.0.0.1").writeWithKey(directory.resolve("node.pem"));
        Files.writeString(directory.resolve("nodes-ca.pem"), nodes.pem());
        Files.writeString(directory.resolve("clients-ca.pem"), removed.pem() + kept.pem());
        tls = NodeTls.open(TlsMode.REQUIRE, directory, Instant.now());
        watch = new CertificateWatch(
                tls, new EventLog("n1", "1", System::currentTimeMillis), renewed -> {}, System::currentTimeMillis);
    }

    private void lookAt(String clientAuthorities) throws Exception {
        Files.writeString(directory.resolve("clients-ca.pem"), clientAuthorities);
        watch.look();
    }

    private boolean trusts(TestCertificate authority) throws Exception {
        X509Certificate[] chain = {authority.issue("ann", Usage.CLIENT, 10).certificate()};
        assertEquals(tls.isClientOrNode(chain), tls.clientName(chain).isPresent());
        return tls.isClientOrNode(chain);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "# compromised\n"})
    void anEmptyFileTrustsNobodyOnceItStaysEmpty(String empty) throws Exception {
        lookAt(empty);
        assertTrue(trusts(removed));
        lookAt(removed.pem());
        lookAt(empty);
        assertTrue(trusts(removed));

        lookAt(empty);
        assertFalse(trusts(removed));

        lookAt(kept.pem());
        assertTrue(trusts(kept));
    }

    @Test
    void anotherUnusableFileDoesNotKeepACaTrusted() throws Exception {
        Files.writeString(directory.resolve("node.pem"), "");
        lookAt(kept.pem());
        lookAt(kept.pem());

        assertFalse(trusts(removed));
        assertTrue(trusts(kept));
    }

    @ParameterizedTest
    @CsvSource({"true, false", "false, true"})
    void openRequestsEndWithTheirCa(boolean requiresCertificates, boolean commonNameAsUser) throws Exception {
        var config = new HttpConfig("127.0.0.1", 0, "n1", "test", "1", List.of())
                .withTls(Optional.of(tls))
                .withAdmission(new HttpConfig.Admission(requiresCertificates, false, commonNameAsUser));
        try (HttpClient former = clientOf(removed);
                HttpClient trusted = clientOf(kept);
                TestServer server = TestServer.start(config);
                Socket poll = former.sslContext().getSocketFactory().createSocket("127.0.0.1", server.port())) {
            String api = "://127.0.0.1:" + server.port() + "/v1/";
            var socket = new SocketEnd();
            former.newWebSocketBuilder()
                    .buildAsync(URI.create("wss" + api + "watch/ws"), socket)
                    .join();
            // A bare socket, because the JDK's client would repeat the poll on a new connection.
            poll.setSoTimeout(60_000);
            poll.getOutputStream()
                    .write(
                            "GET /v1/watch?prefix=pass&wait=60s HTTP/1.1\r\nHost: localhost\r\nAccept: application/json\r\n\r\n"
                                    .getBytes(StandardCharsets.US_ASCII));
            var served = send(trusted, "GET", "https" + api + "watch?prefix=password&wait=60s", "");
            await().atMost(Duration.ofMinutes(1))
                    .until(
                            () -> send(trusted, "GET", "https" + api + "watches", "")
                                    .join()
                                    .body(),
                            watches -> watches.contains("\"pass\"") && watches.contains("\"password\""));

            lookAt(kept.pem());
            send(trusted, "PUT", "https" + api + "kv/password", "rotated").join();

            socket.ended.get(1, TimeUnit.MINUTES);
            assertEquals(-1, poll.getInputStream().read());
            assertTrue(served.join().body().contains("rotated"));
        }
    }

    @Test
    void aLinkOutlivesItsCaAndTheDiagnosisNamesIt() throws Exception {
        TestCertificate former = TestCertificate.root("former", 100);
        Files.writeString(directory.resolve("nodes-ca.pem"), nodes.pem() + former.pem());
        watch.look();
        var config = new HttpConfig("127.0.0.1", 0, "n1", "test", "1", List.of())
                .withTls(Optional.of(tls))
                .withAdmission(new HttpConfig.Admission(true, false, false));
        try (HttpClient operator = clientOf(kept);
                HttpClient old = clientWith(former.issue("n2", Usage.NODE, 10));
                HttpClient renewed = clientWith(nodes.issue("n3", Usage.NODE, 10));
                TestServer server = TestServer.start(config);
                Socket oldLink = requestLink(old, server);
                Socket renewedLink = requestLink(renewed, server)) {
            Callable<String> diagnosis =
                    () -> send(operator, "GET", "https://127.0.0.1:" + server.port() + "/v1/diagnosis", "")
                            .join()
                            .body();
            assertFalse(diagnosis.call().contains("removed-ca"));

            Files.writeString(directory.resolve("nodes-ca.pem"), nodes.pem());
            watch.look();

            String found = diagnosis.call();
            assertTrue(found.contains("has since been removed, from n2 at 127.0.0.1\""), found);
            oldLink.shutdownOutput();
            renewedLink.shutdownOutput();
            await().atMost(Duration.ofMinutes(1)).until(diagnosis, later -> !later.contains("removed-ca"));
        }
    }

    /** The connection is tracked from its request on, so the test needs no gossip on it. */
    private static Socket requestLink(HttpClient peer, TestServer server) throws IOException {
        Socket socket = peer.sslContext().getSocketFactory().createSocket("127.0.0.1", server.port());
        socket.setSoTimeout(60_000);
        socket.getOutputStream()
                .write("GET /internal/v1/link HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
        HttpReply.read(socket.getInputStream(), false);
        return socket;
    }

    @Test
    void aLinkWhoseCertificateHasOnlyExpiredIsNotNamed() throws Exception {
        TestCertificate intermediate = nodes.issue("intermediate", Usage.AUTHORITY, 50);
        X509Certificate expired = intermediate.issue("n2", Usage.NODE, -1).certificate();
        X509Certificate foreign = removed.issue("n3", Usage.NODE, 10).certificate();
        tls.links().add("first", List.of(expired, intermediate.certificate()), "a", () -> true);
        tls.links().add("second", List.of(foreign, intermediate.certificate()), "b", () -> true);

        assertEquals(List.of("n3 at b"), tls.links().peersOfRemovedAuthorities());
    }

    private HttpClient clientOf(TestCertificate authority) throws Exception {
        return clientWith(authority.issue("ann", Usage.CLIENT, 10));
    }

    private HttpClient clientWith(TestCertificate certificate) throws Exception {
        Path file = certificate.writeWithKey(Files.createTempFile(directory, "client", ".pem"));
        return HttpClient.newBuilder()
                .sslContext(ClientTls.context(
                        Optional.of(directory.resolve("nodes-ca.pem")), Optional.of(file), Instant.now()))
                .build();
    }

    private static CompletableFuture<HttpResponse<String>> send(
            HttpClient client, String method, String url, String body) {
        var request = HttpRequest.newBuilder(URI.create(url))
                .header("Accept", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(body));
        return client.sendAsync(request.build(), BodyHandlers.ofString());
    }

    private static final class SocketEnd implements WebSocket.Listener {
        private final CompletableFuture<Boolean> ended = new CompletableFuture<>();

        @Override
        public CompletionStage<?> onClose(WebSocket socket, int status, String reason) {
            ended.complete(true);
            return ended;
        }

        @Override
        public void onError(WebSocket socket, Throwable failure) {
            ended.complete(true);
        }
    }
}
