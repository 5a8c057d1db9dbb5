package dev.parley.coordination.outgoing;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.parley.coordination.tls.PeerHttp;
import dev.parley.coordination.tls.TestCertificate;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
final class ProxyAndTrustTest {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
    private static final String CREDENTIALS = "\r\nProxy-Authorization: Basic dTpodW50ZXIy\r\n";

    private final List<AutoCloseable> opened = new ArrayList<>();
    private ServerSocket proxy;
    private TestCertificate ca;
    private TrustedCas cas;
    private String credentials = "u:hunter2@";
    private Duration timeout = Duration.ofMinutes(1);

    @BeforeEach
    void start() throws Exception {
        proxy = new ServerSocket(0, 1, LOOPBACK);
        opened.add(proxy);
        ca = TestCertificate.root("company", 2);
        cas = TrustedCas.besideJavas(List.of(ca.certificate()));
    }

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable each : opened) {
            each.close();
        }
    }

    private OutgoingAnswer send(String url) throws Exception {
        var via = OutgoingProxy.parse(credentials + "127.0.0.1:" + proxy.getLocalPort(), List.of());
        try (var post = new OutgoingPost(new Egress(Optional.empty(), via, cas), Optional.empty())) {
            return post.send(URI.create(url), "hook", Map.of(), new byte[0], new OutgoingPost.Patience(0, timeout));
        }
    }

    private void assertFails(Class<? extends Exception> type, String url, String... expected) {
        String message = String.valueOf(
                assertThrows(type, () -> send(url + "/secret-path")).getMessage());
        for (String part : expected) {
            assertTrue(message.contains(part), message);
        }
        assertFalse(message.matches(".*(hunter2|dTpodW50ZXIy|secret-path).*"), message);
    }

    /** Answers one request, and then joins it to the port if there is one. Completes with its head once the client has hung up. */
    private CompletableFuture<String> proxyOnce(String answer, int tunnelPort) {
        var result = new CompletableFuture<String>();
        Thread.startVirtualThread(() -> {
            var head = new StringBuilder();
            try (Socket client = proxy.accept()) {
                var in = new DataInputStream(client.getInputStream());
                while (!head.toString().endsWith("\r\n\r\n")) {
                    head.append((char) in.readUnsignedByte());
                }
                client.getOutputStream().write(answer.getBytes(ISO_8859_1));
                if (tunnelPort == 0) {
                    in.readAllBytes();
                } else {
                    try (var target = new Socket(LOOPBACK, tunnelPort)) {
                        Thread.startVirtualThread(() -> copy(target, client));
                        copy(client, target);
                    }
                }
            } catch (IOException reset) {
                // The client may hang up without reading the whole answer.
            }
            result.complete(head.toString());
        });
        return result;
    }

    private static void copy(Socket from, Socket to) {
        try {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException closed) {
            // Either side ends the tunnel.
        }
    }

    /** The server responds with 204, or with 400 if it sees the proxy's credentials. */
    private CompletableFuture<String> tunnelTo(TestCertificate issuer, int days, String host) throws Exception {
        return proxyOnce("HTTP/1.0 200 Connection established\r\n\r\n", serve(issuer, days, host));
    }

    /** Starts an HTTPS server, and returns its port. */
    private int serve(TestCertificate issuer, int days, String host) throws Exception {
        TestCertificate own = issuer.issue("server", TestCertificate.Usage.SERVER, days, host);
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        store.setKeyEntry("server", own.keys().getPrivate(), new char[0], new Certificate[] {own.certificate()});
        var keys = KeyManagerFactory.getInstance("SunX509");
        keys.init(store, new char[0]);
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(keys.getKeyManagers(), null, null);
        HttpsServer server = HttpsServer.create(new InetSocketAddress(LOOPBACK, 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(tls));
        server.createContext(
                "/",
                exchange -> exchange.sendResponseHeaders(
                        exchange.getRequestHeaders().containsKey("Proxy-Authorization") ? 400 : 204, -1));
        server.start();
        opened.add(() -> server.stop(0));
        return server.getAddress().getPort();
    }

    @Test
    void onlyTheProxySeesItsCredentialsAndLooksTheNameUp() throws Exception {
        var head = tunnelTo(ca, 1, "chat.invalid");
        assertEquals(204, send("https://chat.invalid/hook").status());
        String request = head.get(1, TimeUnit.MINUTES);
        assertTrue(request.startsWith("CONNECT chat.invalid:443 HTTP/1.1") && request.contains(CREDENTIALS), request);
    }

    @Test
    void plainHttpIsSentWithItsWholeUrl() throws Exception {
        for (String url : List.of("http://chat.invalid/a%2Fb?c=%ff+", "http://my_chat:81/a", "http://[2001:db8::1]/")) {
            var head = proxyOnce("HTTP/1.1 403 Forbidden\r\nContent-Length: 0\r\n\r\n", 0);
            assertTrue(send(url).describeStatus().contains("outgoing.proxy"));
            String request = head.get(1, TimeUnit.MINUTES);
            assertTrue(request.startsWith("POST " + url + " HTTP/1.1") && request.contains(CREDENTIALS), request);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "https,407,Proxy-Authenticate: Basic realm=x,'',requires credentials",
        "https,407,A: b,u:hunter2@,rejected the user and password",
        "http,407,A: b,'',requires credentials",
        "https,403,A: b,'',refused to connect to chat.invalid:443",
        "https,302,Location: http://portal.invalid/,'',refused to connect to chat.invalid:443",
        "http,403,X-Squid-Error: ERR_ACCESS_DENIED 0,'',refused to connect to chat.invalid:80",
        "https,503,A: b,'',could not reach chat.invalid:443",
        "https,nonsense,A: b,u:hunter2@,no valid HTTP response"
    })
    void aProxysRefusalIsExplained(String scheme, String status, String header, String given, String cause) {
        credentials = given;
        var unused = proxyOnce("HTTP/1.1 " + status + " No\r\n" + header + "\r\nContent-Length: 0\r\n\r\n", 0);
        assertFails(ConnectionFailure.class, scheme + "://chat.invalid", "outgoing.proxy", cause);
    }

    @Test
    void aProxyThatHangsOrIsDownIsNamedAndLeavesNoConnectionBehind() throws Exception {
        timeout = Duration.ofSeconds(2);
        var hungUp = proxyOnce("", 0);
        assertFails(ConnectionFailure.class, "https://chat.invalid", "outgoing.proxy", "did not respond");
        hungUp.get(1, TimeUnit.MINUTES);
        assertFails(TimeoutException.class, "http://chat.invalid", "outgoing.proxy", "no response");
        proxy.close();
        timeout = Duration.ofMinutes(1);
        assertFails(ConnectionFailure.class, "https://chat.invalid", "outgoing.proxy", "cannot be reached");
    }

    @Test
    void ofAProxysAddressesTheOneThatListensIsUsed() throws IOException {
        try (var deaf = new Socket()) {
            deaf.bind(new InetSocketAddress(LOOPBACK, 0));
            var down = new InetSocketAddress(LOOPBACK, deaf.getLocalPort());
            var up = new InetSocketAddress(LOOPBACK, proxy.getLocalPort());
            assertEquals(up, AllowedAddressResolver.firstListening(List.of(down, up, down)));
        }
    }

    @Test
    void aBadCertificateIsExplained() throws Exception {
        var unused = tunnelTo(TestCertificate.root("stranger", 2), 1, "chat.invalid");
        assertFails(ConnectionFailure.class, "https://chat.invalid", "is not trusted", "outgoing.ca-file");
        unused = tunnelTo(ca, -1, "chat.invalid");
        assertFails(ConnectionFailure.class, "https://chat.invalid", "has expired");
        unused = tunnelTo(ca, 1, "127.0.0.1"); // the proxy's address must not count
        assertFails(ConnectionFailure.class, "https://chat.invalid", "another name than chat.invalid");
        cas = TrustedCas.only(List.of(TestCertificate.root("other", 2).certificate()), "prometheus.ca-file");
        unused = tunnelTo(ca, 1, "chat.invalid");
        assertFails(ConnectionFailure.class, "https://chat.invalid", "is not trusted", "prometheus.ca-file");
    }

    @Test
    void aNodeWithoutTlsStillVerifiesTheCertificateAtAnHttpsUrl() throws Exception {
        var request = HttpRequest.newBuilder(URI.create("https://127.0.0.1:" + serve(ca, 1, "127.0.0.1")))
                .build();
        try (var client = PeerHttp.PLAIN.client(timeout)) {
            var refused = assertThrows(
                    SSLHandshakeException.class, () -> client.send(request, HttpResponse.BodyHandlers.discarding()));
            assertTrue(refused.toString().contains("certification path"), refused::toString);
        }
    }

    @Test
    void nodesCallEachOtherDirectly() {
        try (var client = PeerHttp.PLAIN.client(timeout)) {
            assertEquals(List.of(Proxy.NO_PROXY), client.proxy().orElseThrow().select(URI.create("http://n2:7070")));
        }
    }
}
