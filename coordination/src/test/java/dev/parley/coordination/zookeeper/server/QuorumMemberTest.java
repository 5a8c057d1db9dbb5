package dev.parley.coordination.zookeeper.server;

import static dev.parley.coordination.zookeeper.server.ZooKeeperInternals.field;
import static dev.parley.coordination.zookeeper.server.ZooKeeperInternals.peerOf;
import static dev.parley.coordination.zookeeper.server.ZooKeeperInternals.serverOf;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.parley.coordination.TcpProxy;
import dev.parley.coordination.TestConnections;
import dev.parley.coordination.TestServers;
import dev.parley.coordination.zookeeper.connection.ConnectionConfig;
import dev.parley.coordination.zookeeper.connection.Ensemble;
import dev.parley.coordination.zookeeper.connection.EnsembleConnection;
import dev.parley.coordination.zookeeper.server.EmbeddedZooKeeper.Mode;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.metrics.impl.NullMetricsProvider;
import org.apache.zookeeper.server.ServerMetrics;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.apache.zookeeper.server.quorum.QuorumCnxManager;
import org.apache.zookeeper.server.quorum.QuorumPeer;
import org.apache.zookeeper.server.quorum.QuorumPeerConfig;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a running member does with the names that Parley sets and reads. ZooKeeper ignores a key that it does not know. */
@Tag("extended")
final class QuorumMemberTest {
    private static final int TICK_MILLIS = 100;
    private static final int INIT_TICKS = 150;
    /** Five minutes, so that ZooKeeper itself drops no follower during a test. */
    private static final int SYNC_TICKS = 3_000;

    private static final int SESSION_MILLIS_MIN = 700;
    private static final int SESSION_MILLIS_MAX = 120_000;

    @TempDir
    Path directory;

    private final List<EmbeddedZooKeeper> servers = new ArrayList<>();
    private List<EmbeddedConfig> configs;
    private EmbeddedZooKeeper leader;

    @BeforeEach
    void startTwoOfThree() {
        configs = TestServers.ensemble(directory, 3);
        configs.subList(0, 2).forEach(config -> start(config, config.peers()));
        awaitServing();
        leader = servers.stream()
                .filter(server -> server.mode() == Mode.LEADER)
                .findFirst()
                .orElseThrow();
    }

    @AfterEach
    void stop() {
        servers.forEach(EmbeddedZooKeeper::close);
    }

    private void start(EmbeddedConfig config, List<EmbeddedConfig.Peer> peers) {
        servers.add(TestServers.start(
                new EmbeddedConfig(
                        config.myId(),
                        peers,
                        config.clientHost(),
                        config.clientPort(),
                        config.dataDir(),
                        TICK_MILLIS,
                        INIT_TICKS,
                        SYNC_TICKS,
                        SYNC_TICKS * TICK_MILLIS,
                        SESSION_MILLIS_MIN,
                        SESSION_MILLIS_MAX,
                        Optional.empty()),
                true));
    }

    private void awaitServing() {
        await().until(() -> servers.stream()
                .allMatch(server ->
                        server.serving().filter(ServingMember::acceptsSessions).isPresent()));
    }

    @Test
    void zooKeeperRunsWithTheLimitsOfTheMember() {
        ZooKeeperServer server = serverOf(leader);
        QuorumPeer peer = peerOf(leader);
        QuorumCnxManager elections = peer.getQuorumCnxManager();
        int clientPort = configs.get(servers.indexOf(leader)).clientPort();
        Object commitWorkers = field(field(server, "commitProcessor"), "workerPool");

        assertAll(
                () -> assertEquals(
                        new InetSocketAddress("127.0.0.1", clientPort),
                        server.getServerCnxnFactory().getLocalAddress()),
                () -> assertEquals(TICK_MILLIS, server.getTickTime()),
                () -> assertEquals(SYNC_TICKS, peer.getSyncLimit()),
                () -> assertEquals(SYNC_TICKS, peer.getConnectToLearnerMasterLimit(), "wait for a leader"),
                () -> assertEquals(SESSION_MILLIS_MIN, server.getMinSessionTimeout()),
                () -> assertEquals(SESSION_MILLIS_MAX, server.getMaxSessionTimeout()),
                () -> assertEquals(QuorumMember.CLIENTS_MAX, server.getMaxClientCnxnsPerHost()),
                () -> assertFalse(QuorumPeerConfig.isStandaloneEnabled(), "a single voter would leave its quorum"),
                () -> assertInstanceOf(
                        NullMetricsProvider.class, ServerMetrics.getMetrics().getMetricsProvider()),
                () -> assertEquals(0, field(commitWorkers, "numWorkerThreads"), "threads that apply commits"),
                () -> assertEquals(1_000, field(elections, "cnxTO"), "wait for an election port"),
                // The name of a new pod may take longer to appear in DNS than ZooKeeper's three attempts.
                () -> assertEquals(0, field(elections.listener, "portBindMaxRetry"), "limit of attempts to listen"));
    }

    /** The leader would otherwise keep every write in its heap for as long as ZooKeeper waits for that follower. */
    @Test
    void aLeaderDisconnectsOnlyTheFollowerThatDoesNotRead() throws Exception {
        int queuedBytesMax = 1 << 20;
        ServingMember leading = leader.serving().orElseThrow();
        List<EmbeddedConfig.Peer> peers = new ArrayList<>(configs.getLast().peers());
        EmbeddedConfig.Peer direct = peers.get(servers.indexOf(leader));
        var patient = new ConnectionConfig(
                TestConnections.CONFIG.namespace(),
                TestConnections.CONFIG.secret(),
                Duration.ofMillis(SESSION_MILLIS_MAX));

        try (TcpProxy proxy = TcpProxy.to(direct.quorumPort());
                var client = EnsembleConnection.open(new Ensemble.External(leader.connectString()), patient)) {
            peers.set(
                    servers.indexOf(leader),
                    new EmbeddedConfig.Peer(direct.id(), direct.host(), proxy.port(), direct.electionPort()));
            start(configs.getLast(), peers);
            awaitServing();
            await().until(() -> client.awaitConnected(1_000));

            proxy.blockServer();
            client.handle().create("/value", new byte[1], client.acl(), CreateMode.PERSISTENT);
            leading.dropBackloggedFollowers(queuedBytesMax);
            assertEquals(Set.of(1, 2, 3), leading.connectedServers());

            // The queue grows once the socket's buffers are full. The other follower has acknowledged each write.
            for (int mib = 0; mib < 100 && leading.connectedServers().contains(3); mib++) {
                client.handle().setData("/value", new byte[1 << 20], -1);
                leading.dropBackloggedFollowers(queuedBytesMax);
            }
            assertEquals(Set.of(1, 2), leading.connectedServers());
        }
    }
}
