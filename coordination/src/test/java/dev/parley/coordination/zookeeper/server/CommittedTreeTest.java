package dev.parley.coordination.zookeeper.server;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.TcpProxy;
import dev.parley.coordination.TestConnections;
import dev.parley.coordination.TestServers;
import dev.parley.coordination.zookeeper.connection.EnsembleConnection;
import dev.parley.coordination.zookeeper.server.CommittedTree.Look;
import dev.parley.coordination.zookeeper.server.ServingMember.Outcome;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Id;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three members that reach each other through proxies. */
@Tag("extended")
final class CommittedTreeTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    @TempDir
    Path directory;

    private final List<TcpProxy> proxies = new ArrayList<>();
    private final List<EmbeddedZooKeeper> members = new ArrayList<>();

    @BeforeEach
    void form() {
        List<EmbeddedConfig> configs = TestServers.ensemble(directory, 3);
        List<EmbeddedConfig.Peer> proxied = configs.getFirst().peers().stream()
                .map(peer -> {
                    TcpProxy proxy = TcpProxy.to(peer.quorumPort());
                    proxies.add(proxy);
                    return new EmbeddedConfig.Peer(peer.id(), peer.host(), proxy.port(), peer.electionPort());
                })
                .toList();
        for (EmbeddedConfig config : configs) {
            List<EmbeddedConfig.Peer> peers = new ArrayList<>(proxied);
            peers.set(config.myId() - 1, config.peers().get(config.myId() - 1));
            members.add(TestServers.start(
                    EmbeddedConfig.of(config.myId(), peers, config.clientHost(), config.clientPort(), config.dataDir())
                            .withTickTimeMillis(TestServers.TICK_MILLIS),
                    true));
        }
    }

    @AfterEach
    void stop() {
        members.forEach(EmbeddedZooKeeper::close);
        proxies.forEach(TcpProxy::close);
    }

    private EmbeddedZooKeeper leader() {
        await().atMost(LIMIT)
                .until(() -> members.stream().anyMatch(member -> member.mode() == EmbeddedZooKeeper.Mode.LEADER));
        return members.stream()
                .filter(member -> member.mode() == EmbeddedZooKeeper.Mode.LEADER)
                .findFirst()
                .orElseThrow();
    }

    /** ZooKeeper applies what its log holds when it stops serving, while it still says that it runs. */
    @Test
    void whatTheLeaderAloneHasLoggedIsNeverShown() throws Exception {
        EmbeddedZooKeeper leader = leader();
        try (EnsembleConnection connection = TestConnections.open(leader.connectString())) {
            ZooKeeper handle = connection.curator().getZookeeperClient().getZooKeeper();
            CommittedTree tree = leader.serving().orElseThrow().tree();
            handle.create("/agreed", new byte[] {1}, connection.acl(), CreateMode.PERSISTENT);
            assertInstanceOf(Look.Found.class, tree.look("/agreed"));

            proxies.forEach(TcpProxy::isolate);
            handle.create("/alone", new byte[] {1}, connection.acl(), CreateMode.PERSISTENT, (rc, p, c, n) -> {}, null);
            Look look = tree.look("/alone");
            while (!(look instanceof Look.Ended)) {
                assertInstanceOf(Look.Absent.class, look);
                LockSupport.parkNanos(50_000);
                look = tree.look("/alone");
            }
        }
    }

    @Test
    void aTransactionWithoutAConnectionIsAnsweredOnlyWhenAMajorityHasIt() throws Exception {
        EmbeddedZooKeeper leader = leader();
        try (EnsembleConnection connection = TestConnections.open(leader.connectString())) {
            ServingMember member = leader.serving().orElseThrow();
            List<Id> ids = List.of(connection.acl().getFirst().getId());
            assertEquals(
                    new Outcome(Code.OK, "/agreed"),
                    create(member, connection, ids, "/agreed").get(30, SECONDS));

            proxies.forEach(TcpProxy::isolate);
            CompletableFuture<Outcome> alone = create(member, connection, ids, "/alone");
            await().atMost(LIMIT).until(member.tree()::hasEnded);
            leader.close();

            assertFalse(alone.isDone());
            assertFalse(member.submit(1, ids, List.of(), alone::complete), "a server that has ended takes nothing");
        }
    }

    @Test
    void everyMemberChecksTheRightsOfATransactionWithoutAConnection() throws Exception {
        for (EmbeddedZooKeeper server : members) {
            try (EnsembleConnection connection = TestConnections.open(server.connectString())) {
                ServingMember member = server.serving().orElseThrow();
                String path = "/" + members.indexOf(server);
                List<Id> ids = List.of(connection.acl().getFirst().getId());
                List<Id> others = List.of(new Id("digest", "parley:other"));
                assertEquals(
                        new Outcome(Code.OK, path),
                        create(member, connection, ids, path).get(30, SECONDS));
                assertEquals(
                        new Outcome(Code.NOAUTH, ""),
                        create(member, connection, others, path + "/below").get(30, SECONDS));
            }
        }
    }

    private static CompletableFuture<Outcome> create(
            ServingMember member, EnsembleConnection connection, List<Id> ids, String path) throws Exception {
        long session = connection.curator().getZookeeperClient().getZooKeeper().getSessionId();
        CompletableFuture<Outcome> outcome = new CompletableFuture<>();
        assertTrue(member.submit(
                session,
                ids,
                List.of(Op.create(path, new byte[1], connection.acl(), CreateMode.PERSISTENT)),
                outcome::complete));
        return outcome;
    }
}
