package dev.parley.coordination.zookeeper.server;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.coordination.TcpProxy;
import dev.parley.coordination.TestConnections;
import dev.parley.coordination.TestServers;
import dev.parley.coordination.tls.TlsMode;
import dev.parley.coordination.zookeeper.connection.EnsembleConnection;
import dev.parley.coordination.zookeeper.server.EmbeddedZooKeeper.Mode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.server.auth.ProviderRegistry;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three servers that use TLS between them. A proxy in front of each quorum port can stop reading without closing its connections. */
@Tag("extended")
final class SilentLeaderTest {
    private static final Duration LIMIT = Duration.ofSeconds(40);

    @TempDir
    Path directory;

    private final List<TcpProxy> proxies = new ArrayList<>();
    private final List<EmbeddedZooKeeper> servers = new ArrayList<>();
    private final List<EnsembleConnection> clients = new ArrayList<>();
    private Properties propertiesWithoutTls;

    @BeforeEach
    void formEnsemble() throws Exception {
        JvmSettings.apply();
        propertiesWithoutTls = (Properties) System.getProperties().clone();
        Optional<ZooKeeperTls> tls =
                Optional.of(new ZooKeeperTls(TlsMode.PREFER, ZooKeeperCertificates.write(directory)));
        List<EmbeddedConfig> configs = TestServers.ensemble(directory, 3);
        configs.getFirst().peers().forEach(peer -> proxies.add(TcpProxy.to(peer.quorumPort())));
        for (EmbeddedConfig config : configs) {
            List<EmbeddedConfig.Peer> peers = config.peers().stream()
                    .map(peer -> peer.id() == config.myId() ? peer : proxied(peer))
                    .toList();
            var settings =
                    EmbeddedConfig.of(config.myId(), peers, config.clientHost(), config.clientPort(), config.dataDir());
            servers.add(TestServers.start(settings.withTls(tls), true));
        }
        servers.forEach(server -> clients.add(TestConnections.open(server.connectString())));
    }

    private EmbeddedConfig.Peer proxied(EmbeddedConfig.Peer peer) {
        return new EmbeddedConfig.Peer(
                peer.id(), peer.host(), proxies.get(peer.id() - 1).port(), peer.electionPort());
    }

    @AfterEach
    void stop() {
        proxies.forEach(TcpProxy::close);
        clients.forEach(EnsembleConnection::close);
        servers.forEach(EmbeddedZooKeeper::close);
        System.setProperties(propertiesWithoutTls);
        ProviderRegistry.reset();
    }

    @Test
    void followersElectANewLeaderWhileTheirWritesAndAcknowledgementsAreBlocked() throws Exception {
        int leader = servers.stream().map(EmbeddedZooKeeper::mode).toList().indexOf(Mode.LEADER);
        List<Integer> followers = List.of((leader + 1) % 3, (leader + 2) % 3);

        proxies.get(leader).blockClients();
        for (int follower : followers) {
            // Together, the two values exceed the largest socket buffers.
            beginWrite(follower, 7 << 20);
            beginWrite(follower, 7 << 20);
        }
        await().atMost(LIMIT).until(() -> {
            beginWrite(leader, 1);
            return servers.get(leader).serving().isEmpty();
        });
        servers.get(leader).close();

        await().atMost(LIMIT).until(() -> followers.stream()
                .anyMatch(index -> servers.get(index).mode() == Mode.LEADER));
        EmbeddedZooKeeperTest.write(servers.get(followers.getFirst()), "after", 3);
        assertEquals(3, EmbeddedZooKeeperTest.count(servers.get(followers.getLast()), "after"));
    }

    private void beginWrite(int server, int bytes) throws Exception {
        EnsembleConnection client = clients.get(server);
        client.handle()
                .create(
                        "/value",
                        new byte[bytes],
                        client.acl(),
                        CreateMode.PERSISTENT_SEQUENTIAL,
                        (code, path, context, name) -> {},
                        null);
    }
}
