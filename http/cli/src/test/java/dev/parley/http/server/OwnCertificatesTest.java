package dev.parley.http.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import dev.parley.coordination.tls.ClientTls;
import dev.parley.coordination.tls.NodeCertificates.Unusable;
import dev.parley.coordination.tls.NodeTls;
import dev.parley.coordination.tls.PeerDownload;
import dev.parley.coordination.tls.PeerHttp;
import dev.parley.coordination.tls.TestCertificate;
import dev.parley.coordination.tls.TestCertificate.Usage;
import dev.parley.http.api.settings.HttpConfig;
import dev.parley.http.etcd.message.PutRequest;
import dev.parley.http.node.config.ConfigSources;
import dev.parley.http.node.config.NodeConfig;
import dev.parley.http.node.runtime.CertificateWatch;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node whose certificates come from other tools: three files and one CA for everybody, as kubeadm makes them. */
@Tag("slow")
final class OwnCertificatesTest {
    @TempDir
    Path directory;

    private final ConfigSources settings = new ConfigSources().flag("tls.mode", "require");
    private TestCertificate authority;
    private TestCertificate node;
    private NodeTls tls;
    private TestServer server;

    @BeforeEach
    void createFiles() throws Exception {
        authority = TestCertificate.root("etcd-ca", 100);
        node = authority.issue("n1", Usage.NODE, 10, "127.0.0.1", "localhost");
        set("tls.ca-file", "ca.crt", authority.pem());
        set("tls.cert-file", "server.crt", node.pem());
        set("tls.key-file", "server.key", node.keyPem());
    }

    private Path set(String setting, String name, String content) throws Exception {
        Path file = Files.writeString(directory.resolve(name), content);
        settings.flag(setting, file.toString());
        return file;
    }

    private void start() {
        NodeConfig config = NodeConfig.from(settings);
        tls = CertificateWatch.open(config, System::currentTimeMillis).orElseThrow();
        server = TestServer.start(new HttpConfig("127.0.0.1", 0, "n1", "test", "1", List.of())
                .withTls(Optional.of(tls))
                .withAdmission(new HttpConfig.Admission(
                        false, false, config.tls().orElseThrow().commonNameAsUser())));
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private SSLContext as(TestCertificate issuer, String name) throws Exception {
        Path file = issuer.issue(name, Usage.CLIENT, 10).writeWithKey(directory.resolve("client.pem"));
        return ClientTls.context(Optional.of(directory.resolve("ca.crt")), Optional.of(file), Instant.now());
    }

    private HttpResponse<String> put(HttpClient client, String host, String path, String body, String... headers)
            throws Exception {
        var request = HttpRequest.newBuilder(URI.create("https://" + host + ":" + server.port() + path))
                .PUT(BodyPublishers.ofString(body));
        return client.send((headers.length == 0 ? request : request.headers(headers)).build(), BodyHandlers.ofString());
    }

    private int put(SSLContext context, String path, String body, String... headers) throws Exception {
        try (HttpClient client = HttpClient.newBuilder().sslContext(context).build()) {
            return put(client, "127.0.0.1", path, body, headers).statusCode();
        }
    }

    private String putByGrpc(SSLContext context, String key) throws Exception {
        try (var grpc = new GrpcClient(server.port(), context)) {
            var put =
                    PutRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).build();
            return grpc.call("etcdserverpb.KV/Put").send(put).end().get("grpc-status");
        }
    }

    private void enforceRights(TestCertificate issuer) throws Exception {
        server.node().useNewestFormat();
        SSLContext ann = as(issuer, "ann");
        put(ann, "/v1/access/roles/app", "{\"permissions\":[\"write key registry/*\"]}");
        put(ann, "/v1/access/users/apiserver", "{\"roles\":[\"app\"]}");
        put(ann, "/v1/access/users/ann", "{\"roles\":[\"root\"],\"password\":\"a long password\"}");
        assertEquals(204, put(ann, "/v1/access", "{\"mode\":\"enforce\"}"));
    }

    @Test
    void aRenewalThatOmitsTheAdvertisedHostIsRefused() throws Exception {
        settings.flag("http.advertise-url", "https://n1.example.org:7070");
        renewFor("127.0.0.1", "localhost", "n1.example.org");
        start();

        renewFor("127.0.0.1", "localhost", "n2.example.org");

        String reason =
                assertThrows(Unusable.class, () -> tls.reload(Instant.now())).getMessage();
        assertTrue(reason.contains("is not valid for this node's address n1.example.org"), reason);
    }

    private void renewFor(String... hosts) throws Exception {
        set(
                "tls.cert-file",
                "server.crt",
                authority.sign("n1", node.keys(), Usage.NODE, 10, hosts).pem());
    }

    @Test
    void theExpiryMetricCountsDownToACaThatEndsFirst() throws Exception {
        TestCertificate endsFirst = authority.sign("etcd-ca", authority.keys(), Usage.AUTHORITY, 2);
        set("tls.ca-file", "ca.crt", endsFirst.pem());
        start();

        var request = HttpRequest.newBuilder(URI.create("https://127.0.0.1:" + server.port() + "/metrics"));
        try (HttpClient client =
                HttpClient.newBuilder().sslContext(as(authority, "monitor")).build()) {
            String metrics =
                    client.send(request.build(), BodyHandlers.ofString()).body();
            Matcher expiry = Pattern.compile("(?m)^parley_tls_expiry_seconds\\S* (\\S+)$")
                    .matcher(metrics);
            assertTrue(expiry.find(), metrics);
            assertEquals(
                    2,
                    Math.round(Double.parseDouble(expiry.group(1))
                            / Duration.ofDays(1).toSeconds()));
        }
    }

    @Test
    void theCommonNameIsTheUser() throws Exception {
        settings.flag("tls.common-name-as-user", "true");
        start();
        enforceRights(authority);
        SSLContext apiServer = as(authority, "apiserver");

        assertEquals(201, put(apiServer, "/v1/kv/registry/a", "1"));
        assertEquals(403, put(apiServer, "/v1/kv/other", "1"));
        assertEquals("0", putByGrpc(apiServer, "registry/b"));
        assertEquals("7", putByGrpc(apiServer, "other"));
        assertEquals(401, put(apiServer, "/v1/kv/registry/a", "1", "Authorization", "Bearer wrong"));
        assertEquals(401, put(as(authority, "nobody"), "/v1/kv/registry/a", "1"));
        assertEquals(401, put(as(authority, "@operator"), "/v1/kv/registry/a", "1"));
    }

    @Test
    void withoutTheSettingACertificateIsNoUser() throws Exception {
        start();
        enforceRights(authority);

        assertEquals(401, put(as(authority, "ann"), "/v1/kv/a", "1"));
        assertNotEquals("0", putByGrpc(as(authority, "ann"), "a"));
    }

    @Test
    void onlyACurrentCaForClientsNamesUsers() throws Exception {
        TestCertificate ofClients = TestCertificate.root("clients", 100);
        Path file = set("tls.client-ca-file", "clients.crt", ofClients.pem());
        settings.flag("tls.common-name-as-user", "true");
        start();
        enforceRights(ofClients);
        assertEquals(401, put(as(authority, "ann"), "/v1/kv/a", "1"));

        try (HttpClient open =
                HttpClient.newBuilder().sslContext(as(ofClients, "ann")).build()) {
            assertEquals(201, put(open, "127.0.0.1", "/v1/kv/a", "1").statusCode());
            Files.writeString(file, TestCertificate.root("next", 100).pem());
            assertTrue(tls.reload(Instant.now()));
            assertEquals(401, put(open, "127.0.0.1", "/v1/kv/a", "2").statusCode());
        }
    }

    @Test
    void clientsGetThePublicCertificateAndNodesDoNot() throws Exception {
        TestCertificate publicCa = TestCertificate.root("public", 100);
        TestCertificate forClients = publicCa.issue("www", Usage.SERVER, 10, "localhost");
        set("tls.public-cert-file", "fullchain.pem", forClients.pem());
        set("tls.public-key-file", "privkey.pem", forClients.keyPem());
        start();
        Path both = Files.writeString(directory.resolve("both.pem"), publicCa.pem() + authority.pem());

        try (HttpClient client = HttpClient.newBuilder()
                        .sslContext(ClientTls.context(Optional.of(both), Optional.empty(), Instant.now()))
                        .build();
                HttpClient peer = new PeerHttp(Optional.of(tls)).client(Duration.ofSeconds(30))) {
            assertPresented(node, peer, "localhost");
            assertPresented(node, client, "127.0.0.1");
        }
        assertPresentedToDownload(node, "localhost");
        SSLContext browser = ClientTls.context(
                Optional.of(Files.writeString(directory.resolve("public.pem"), publicCa.pem())),
                Optional.empty(),
                Instant.now());
        try (var socket = (SSLSocket) browser.getSocketFactory().createSocket("localhost", server.port())) {
            var parameters = socket.getSSLParameters();
            parameters.setServerNames(List.of(new SNIHostName("localhost")));
            socket.setSSLParameters(parameters);
            socket.startHandshake();
            assertEquals(forClients.certificate(), socket.getSession().getPeerCertificates()[0]);
        }
    }

    private void assertPresentedToDownload(TestCertificate expected, String host) throws Exception {
        URI uri = URI.create("https://" + host + ":" + server.port() + "/v1/kv/a");
        Duration timeout = Duration.ofSeconds(30);
        var download = (HttpsURLConnection) PeerDownload.prepare(new PeerHttp(Optional.of(tls)), uri, timeout, timeout);
        try {
            download.connect();
            assertEquals(expected.certificate(), download.getServerCertificates()[0]);
            var socket = (SSLSocket) download.getSSLSocketFactory().createSocket(host, server.port());
            try (socket) {
                socket.startHandshake();
                assertEquals(NodeTls.PEER_PROTOCOL, socket.getApplicationProtocol());
            }
            assertEquals(200, download.getResponseCode());
        } finally {
            download.disconnect();
        }
    }

    private void assertPresented(TestCertificate expected, HttpClient client, String host) throws Exception {
        assertEquals(
                expected.certificate(),
                put(client, host, "/v1/kv/a", "1").sslSession().orElseThrow().getPeerCertificates()[0]);
    }
}
