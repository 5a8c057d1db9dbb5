package dev.parley.coordination.zookeeper.server;

import static dev.parley.coordination.zookeeper.server.ZooKeeperInternals.field;
import static dev.parley.coordination.zookeeper.server.ZooKeeperInternals.peerOf;
import static dev.parley.coordination.zookeeper.server.ZooKeeperInternals.serverOf;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.TestConnections;
import dev.parley.coordination.TestServers;
import dev.parley.coordination.tls.NodeCertificates;
import dev.parley.coordination.tls.TlsMode;
import dev.parley.coordination.zookeeper.connection.ConnectionConfig;
import dev.parley.coordination.zookeeper.connection.Ensemble;
import dev.parley.coordination.zookeeper.connection.EnsembleConnection;
import dev.parley.coordination.zookeeper.server.EmbeddedZooKeeper.Mode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import javax.net.SocketFactory;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.apache.zookeeper.common.X509Util;
import org.apache.zookeeper.server.NIOServerCnxnFactory;
import org.apache.zookeeper.server.auth.ProviderRegistry;
import org.apache.zookeeper.server.quorum.QuorumPeer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two servers of three, which form a quorum only if they accept each other. */
@Tag("extended")
final class ZooKeeperTlsTest {
    /** Some of Parley's settings equal ZooKeeper's defaults, and have an effect only against properties like these. */
    private static final Map<String, String> OVERRIDDEN = Map.of(
            "zookeeper.serverCnxnFactory", NIOServerCnxnFactory.class.getName(),
            "zookeeper.clientCnxnSocket", "org.apache.zookeeper.ClientCnxnSocketNIO",
            "zookeeper.ssl.clientAuth", "none",
            "zookeeper.ssl.quorum.protocol", "TLSv1.2",
            "zookeeper.ssl.keyStore.type", "PEM",
            "zookeeper.ssl.trustStore.type", "JKS");

    @TempDir
    Path directory;

    private final List<EmbeddedZooKeeper> servers = new ArrayList<>();
    private Properties propertiesWithoutTls;
    private Path certificates;

    @BeforeEach
    void prepare() throws Exception {
        JvmSettings.apply();
        propertiesWithoutTls = (Properties) System.getProperties().clone();
        OVERRIDDEN.forEach(System::setProperty);
        certificates = ZooKeeperCertificates.write(directory);
    }

    @AfterEach
    void stop() {
        servers.forEach(EmbeddedZooKeeper::close);
        System.setProperties(propertiesWithoutTls);
        ProviderRegistry.reset();
    }

    private void formQuorum(TlsMode... modes) {
        List<EmbeddedConfig> configs = TestServers.ensemble(directory, 3);
        for (int i = 0; i < modes.length; i++) {
            // A pause of a busy machine must not end the quorum while a test looks at it.
            EmbeddedConfig config = configs.get(i).withElectionTimeout(Duration.ofMinutes(1));
            servers.add(TestServers.start(config.withTls(Optional.of(new ZooKeeperTls(modes[i], certificates))), true));
        }
        await().until(() -> servers.stream()
                .allMatch(server ->
                        server.serving().filter(ServingMember::acceptsSessions).isPresent()));
    }

    @Test
    void serversThatRequireTlsUseItAndServeOnlyClientsWithACertificate() throws Exception {
        formQuorum(TlsMode.REQUIRE, TlsMode.REQUIRE);
        EmbeddedZooKeeper follower = servers.stream()
                .filter(server -> server.mode() == Mode.FOLLOWER)
                .findFirst()
                .orElseThrow();
        QuorumPeer peer = peerOf(follower);
        var quorumTls = (X509Util) field(peer, "x509Util");

        assertAll(
                () -> assertEquals(
                        "TLSv1.3",
                        assertInstanceOf(SSLSocket.class, peer.follower.getSocket())
                                .getSession()
                                .getProtocol()),
                () -> assertFalse(peer.shouldUsePortUnification(), "takes plain text from servers"),
                () -> assertNotNull(field(quorumTls, "keyStoreFileWatcher"), "watches for a renewed certificate"),
                () -> assertEquals(2_000, quorumTls.getSslHandshakeTimeoutMillis()),
                () -> assertEquals(
                        new InetSocketAddress("127.0.0.1", follower.clientPort()),
                        serverOf(follower).getSecureServerCnxnFactory().getLocalAddress()),
                () -> assertTrue(answers(follower, tlsSockets(true)), "with a certificate"),
                () -> assertFalse(answers(follower, tlsSockets(false)), "without a certificate"),
                () -> assertFalse(answers(follower, SocketFactory.getDefault()), "in plain text"),
                () -> assertTrue(nodeConnectsTo(follower), "the client of a node"));
    }

    @Test
    void serversInNeighbouringModesFormAQuorumAndServeBothKindsOfClients() throws Exception {
        formQuorum(TlsMode.ACCEPT, TlsMode.PREFER);

        assertTrue(answers(servers.getFirst(), SocketFactory.getDefault()), "in plain text");
        assertTrue(answers(servers.getFirst(), tlsSockets(true)), "with a certificate");
    }

    /** ZooKeeper's provider for certificates keeps the authorities that it read at its start. */
    @Test
    void aRunningServerAcceptsTheClientsOfANewAuthority() throws Exception {
        formQuorum(TlsMode.REQUIRE, TlsMode.REQUIRE);
        assertTrue(nodeConnectsTo(servers.getFirst()), "before the renewal");

        Path renewed = ZooKeeperCertificates.write(Files.createDirectory(directory.resolve("renewed")));
        for (String file : List.of(NodeCertificates.NODES_FILE, ZooKeeperTls.KEY_STORE)) {
            Files.move(renewed.resolve(file), certificates.resolve(file), StandardCopyOption.ATOMIC_MOVE);
        }
        ZooKeeperTls.renewed();

        assertTrue(nodeConnectsTo(servers.getFirst()), "after the renewal");
    }

    @Test
    void aSingleServerNamesTheTakenPortAndNotItsData() throws IOException {
        try (var other = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            EmbeddedConfig config = TestServers.single(directory.resolve("single"))
                    .withClientPort(other.getLocalPort())
                    .withTls(Optional.of(new ZooKeeperTls(TlsMode.REQUIRE, certificates)));

            var failure = assertThrows(ServerStartException.class, () -> TestServers.start(config, true));

            assertEquals(ServerStartException.Obstacle.PORT_TAKEN, failure.obstacle(), failure.getMessage());
        }
    }

    private boolean nodeConnectsTo(EmbeddedZooKeeper server) {
        var config = new ConnectionConfig(
                TestConnections.CONFIG.namespace(),
                TestConnections.CONFIG.secret(),
                List.of(),
                Duration.ofMinutes(1),
                new ZooKeeperTls(TlsMode.REQUIRE, certificates)
                        .client(certificates.resolve(NodeCertificates.NODES_FILE), false),
                Optional.empty());
        try (var connection = EnsembleConnection.open(new Ensemble.External(server.connectString()), config)) {
            return connection.awaitConnected(60_000);
        }
    }

    /** Sends the one command that ZooKeeper always allows, and that needs no session. */
    private static boolean answers(EmbeddedZooKeeper server, SocketFactory sockets) throws IOException {
        try (Socket socket = sockets.createSocket("127.0.0.1", server.clientPort())) {
            socket.setSoTimeout(60_000);
            try {
                socket.getOutputStream().write("srvr\n".getBytes(US_ASCII));
                return new String(socket.getInputStream().readNBytes(9), US_ASCII).equalsIgnoreCase("ZooKeeper");
            } catch (IOException refused) {
                return false;
            }
        }
    }

    private SocketFactory tlsSockets(boolean withCertificate) throws Exception {
        KeyStore node = KeyStore.getInstance(
                certificates.resolve(ZooKeeperTls.KEY_STORE).toFile(), new char[0]);
        var keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(node, new char[0]);
        var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(node);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(withCertificate ? keys.getKeyManagers() : new KeyManager[0], trust.getTrustManagers(), null);
        return context.getSocketFactory();
    }
}
