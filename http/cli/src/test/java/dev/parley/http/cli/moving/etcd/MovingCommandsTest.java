package dev.parley.http.cli.moving.etcd;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import dev.parley.coordination.tls.NodeTls;
import dev.parley.coordination.tls.TestCertificate;
import dev.parley.coordination.tls.TestCertificate.Usage;
import dev.parley.coordination.tls.TlsMode;
import dev.parley.http.api.settings.HttpConfig;
import dev.parley.http.cli.Main;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.StandardOutput;
import dev.parley.http.cli.shared.terminal.StreamKind;
import dev.parley.http.cli.shared.terminal.Terminal;
import dev.parley.http.etcd.snapshot.SnapshotWithUsers;
import dev.parley.http.server.TestServer;
import dev.parley.store.replica.SingleNode;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Imports and exports with access control on either side. A second Parley node stands in for etcd. */
@Tag("slow")
final class MovingCommandsTest {
    @TempDir
    Path directory;

    private final List<AutoCloseable> started = new ArrayList<>();
    private final Map<String, String> environment = new HashMap<>();
    private TestServer parley;

    @BeforeEach
    void start() {
        parley = started(TestServer.start());
        environment.put("PARLEY_ENDPOINT", "127.0.0.1:" + parley.port());
    }

    private TestServer started(TestServer server) {
        started.add(server);
        server.node().useNewestFormat();
        return server;
    }

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable one : started) {
            one.close();
        }
    }

    /** @return all that the command printed */
    private String run(int exitCode, String... arguments) {
        var said = new StringWriter();
        var terminal = new Terminal(
                new ByteArrayInputStream(new byte[0]),
                StreamKind.OTHER,
                new StandardOutput(new ByteArrayOutputStream(), StreamKind.OTHER),
                new PrintWriter(said, true),
                new PrintWriter(said, true),
                environment);
        assertEquals(exitCode, Main.run(List.of(arguments), terminal), said::toString);
        return said.toString();
    }

    /** @return the token of the administrator ann */
    private static String enforceRights(TestServer server) {
        server.put("/v1/kv/colour", "green");
        server.put("/v1/access/roles/shop", "{\"permissions\":[]}");
        server.put("/v1/access/users/ann", "{\"roles\":[\"root\"],\"password\":\"p@ss:word+\"}");
        String token = server.post("/v1/access/tokens", "{\"user\":\"ann\"}")
                .json()
                .get("token")
                .asString();
        assertEquals(204, server.put("/v1/access", "{\"mode\":\"enforce\"}").status());
        return token;
    }

    @Test
    void bothCommandsSendTheTokenOfTheAccessFile() throws Exception {
        String token = enforceRights(parley);
        String file = directory.resolve("saved.db").toString();
        run(ExitCode.FAILED, "export", "etcd", file);

        // As PowerShell saves it.
        Path access = Files.writeString(directory.resolve("ann"), "Authorization: Bearer " + token + "\r\n", UTF_16);
        environment.put("PARLEY_ACCESS_FILE", access.toString());
        String said = run(ExitCode.OK, "export", "etcd", file);
        assertTrue(said.contains("etcdutl snapshot restore") && said.contains("not copied: users [ann]"), said);
        run(ExitCode.OK, "kv", "put", "colour", "red");
        run(ExitCode.OK, "import", "etcd", "--file", file, "--replace");
        assertEquals(
                "green",
                parley.get("/v1/kv/colour", "Authorization: Bearer " + token).body());
    }

    @Test
    void replacingAFolderDoesNotDeleteItsNeighbour() {
        TestServer etcd = started(TestServer.start());
        etcd.put("/v1/kv/shop/a", "1");
        parley.put("/v1/kv/shop-api/a", "1");
        String replace = "import etcd --replace --from http://127.0.0.1:" + etcd.port() + " --prefix ";

        assertTrue(run(ExitCode.USAGE, (replace + "shop").split(" ")).contains("but also shop-api/"));
        assertTrue(run(ExitCode.USAGE, (replace + "shop/*").split(" ")).contains("not a wildcard"));
        run(ExitCode.OK, (replace + "shop/").split(" "));
        assertEquals(200, parley.get("/v1/kv/shop-api/a").status());
        run(ExitCode.OK, (replace + "shop --literal").split(" "));
        assertEquals(404, parley.get("/v1/kv/shop-api/a").status());
    }

    @Test
    void theHolderRenewsALeaseThatAnAdministratorHasImported() throws Exception {
        TestServer etcd = started(TestServer.start());
        etcd.post("/v3/lease/grant", "{\"ID\":77,\"TTL\":900}");
        etcd.put("/v1/kv/team/a?lease=77", "here");
        parley.put("/v1/access/roles/team", "{\"permissions\":[\"write key team/*\"]}");
        parley.put("/v1/access/users/team", "{\"roles\":[\"team\"]}");
        String team = parley.post("/v1/access/tokens", "{\"user\":\"team\"}")
                .json()
                .get("token")
                .asString();
        Path access = Files.writeString(directory.resolve("ann"), "Authorization: Bearer " + enforceRights(parley));
        environment.put("PARLEY_ACCESS_FILE", access.toString());

        run(ExitCode.OK, "import", "etcd", "--from", "127.0.0.1:" + etcd.port(), "--prefix", "team/");

        String renewal = parley.post("/v3/lease/keepalive", "{\"ID\":77}", "Authorization: Bearer " + team)
                .body();
        assertTrue(renewal.contains("\"TTL\""), renewal);
    }

    @Test
    void theLargestValueIsImportedAgain() {
        SingleNode node = SingleNode.forLargeValues();
        parley = TestServer.start(node.replica(), System::nanoTime);
        started.addAll(List.of(parley, node));
        environment.put("PARLEY_ENDPOINT", "127.0.0.1:" + parley.port());
        String value = Base64.getEncoder().encodeToString(new byte[(3 << 19) - 7]);
        assertEquals(
                200,
                parley.post("/v3/kv/put", "{\"key\":\"YQ==\",\"value\":\"" + value + "\"}")
                        .status());
        String file = directory.resolve("saved.db").toString();
        run(ExitCode.OK, "export", "etcd", file);
        parley.delete("/v1/kv/a");

        run(ExitCode.OK, "import", "etcd", "--file", file);

        assertEquals((3 << 19) - 7, parley.get("/v1/kv/a").bytes().length);
    }

    @Test
    void anImportLogsInAndNamesWhatItLeavesBehind() {
        TestServer etcd = started(TestServer.start());
        enforceRights(etcd);
        String from = "127.0.0.1:" + etcd.port();
        assertTrue(run(ExitCode.FAILED, "import", "etcd", "--from", from).contains("--user"));
        assertFalse(run(ExitCode.FAILED, "import", "etcd", "--from", "http://ann:mistyped@" + from)
                .contains("mistyped"));

        String said = run(ExitCode.OK, "import", "etcd", "--from", "http://ann:p%40ss:word+@" + from);
        assertTrue(said.contains("not copied: users [ann]") && said.contains("shop"), said);
        assertEquals("green", parley.get("/v1/kv/colour").body());
        environment.put("ETCDCTL_PASSWORD", "p@ss:word+");
        said = run(ExitCode.OK, "import", "etcd", "--from", from, "--user", "ann", "--json");
        assertTrue(said.contains("users_not_copied"), said);
    }

    @Test
    void anImportOfASnapshotNamesItsUsersAndRoles() throws Exception {
        Path file = directory.resolve("saved.db");
        SnapshotWithUsers.write(file, "ann", "shop");

        String said = run(ExitCode.OK, "import", "etcd", "--file", file.toString());

        assertTrue(said.contains("not copied: users [ann], roles [shop]"), said);
    }

    @Test
    void etcdMayHaveCertificatesOfItsOwn() throws Exception {
        TestCertificate authority = TestCertificate.root("etcd-ca", 9);
        TestCertificate client = authority.issue("mover", Usage.CLIENT, 9);
        authority.issue("etcd", Usage.NODE, 9, "127.0.0.1").writeWithKey(directory.resolve("node.pem"));
        Files.writeString(directory.resolve("nodes-ca.pem"), authority.pem());
        Path ca = Files.writeString(directory.resolve("clients-ca.pem"), authority.pem());
        TestServer etcd = started(TestServer.start(new HttpConfig("127.0.0.1", 0, "n1", "test", "1", List.of())
                .withTls(Optional.of(NodeTls.open(TlsMode.REQUIRE, directory, Instant.now())))
                .withAdmission(new HttpConfig.Admission(true, false, false))));
        String from = "https://127.0.0.1:" + etcd.port();
        assertTrue(run(ExitCode.UNAVAILABLE, "import", "etcd", "--from", from).contains("--cacert"));

        environment.put(
                "ETCDCTL_CERT",
                Files.writeString(directory.resolve("a.crt"), client.pem()).toString());
        environment.put(
                "ETCDCTL_KEY",
                Files.writeString(directory.resolve("a.key"), client.keyPem()).toString());
        run(ExitCode.OK, "import", "etcd", "--from", from.replace("https://", ""), "--cacert", ca.toString());
    }

    @Test
    void parleysCaFileChoosesTlsForEtcdOnlyIfAPasswordIsSent() throws Exception {
        Path ca = Files.writeString(
                directory.resolve("ca.pem"), TestCertificate.root("ca", 9).pem());
        environment.put("PARLEY_CA_FILE", ca.toString());
        environment.put("PARLEY_ENDPOINT", "http://127.0.0.1:" + parley.port());
        String from = "127.0.0.1:" + started(TestServer.start()).port();

        run(ExitCode.OK, "import", "etcd", "--from", from);
        String said = run(ExitCode.UNAVAILABLE, "import", "etcd", "--from", from, "--user", "ann:secret");

        assertTrue(said.contains("https://" + from) && said.contains("use http://"), said);
    }

    private String stub(HttpHandler handler) throws Exception {
        HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/v3/", handler);
        server.start();
        started.add(() -> server.stop(0));
        return "127.0.0.1:" + server.getAddress().getPort();
    }

    @Test
    void anEtcdWithoutItsGatewayIsExplained() throws Exception {
        String from = stub(exchange -> {
            exchange.getRequestBody().readAllBytes();
            exchange.sendResponseHeaders(404, -1);
            exchange.close();
        });

        String said = run(ExitCode.FAILED, "import", "etcd", "--from", from);

        assertTrue(said.contains("enable-grpc-gateway") && said.contains("--file"), said);
    }

    @Test
    void anExpiredTokenIsReplaced() throws Exception {
        var logins = new AtomicInteger();
        String from = stub(exchange -> {
            exchange.getRequestBody().readAllBytes();
            boolean isLogin = exchange.getRequestURI().getPath().endsWith("/authenticate");
            boolean isExpired = "token-1".equals(exchange.getRequestHeaders().getFirst("Authorization"));
            String body = isLogin
                    ? "{\"token\":\"token-" + logins.incrementAndGet() + "\"}"
                    : "{\"header\":{\"revision\":1}}";
            exchange.sendResponseHeaders(isExpired ? 401 : 200, body.length());
            exchange.getResponseBody().write(body.getBytes(UTF_8));
            exchange.close();
        });

        String said = run(ExitCode.OK, "import", "etcd", "--from", from, "--user", "ann:word");

        assertEquals(2, logins.get());
        assertFalse(said.contains("not copied"), said);
    }
}
