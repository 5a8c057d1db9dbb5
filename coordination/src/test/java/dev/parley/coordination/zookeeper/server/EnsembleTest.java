package dev.parley.coordination.zookeeper.server;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.TcpProxy;
import dev.parley.coordination.TestConnections;
import dev.parley.coordination.TestServers;
import dev.parley.coordination.zookeeper.connection.Ensemble;
import dev.parley.coordination.zookeeper.connection.EnsembleConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three members in one JVM. */
@Tag("slow")
final class EnsembleTest {
    @TempDir
    Path directory;

    private List<EmbeddedConfig> configs;
    private final Map<Integer, EmbeddedZooKeeper> running = new HashMap<>();

    @BeforeEach
    void form() {
        configs = TestServers.ensemble(directory, 3);
        for (int id = 1; id <= 3; id++) {
            start(id, true);
        }
        awaitServing(1);
        awaitServing(2);
        awaitServing(3);
    }

    @AfterEach
    void stopAll() {
        new ArrayList<>(running.keySet()).forEach(this::stop);
    }

    private EmbeddedConfig config(int id) {
        return configs.get(id - 1);
    }

    private void start(int id, boolean firstFormation) {
        running.put(id, TestServers.start(config(id), firstFormation));
    }

    private void stop(int id) {
        running.remove(id).close();
    }

    private void awaitServing(int id) {
        TestConnections.open(running.get(id).connectString()).close();
    }

    private boolean serves(int id, long withinMillis) {
        Ensemble one = new Ensemble.External(running.get(id).connectString());
        try (EnsembleConnection connection = EnsembleConnection.open(one, TestConnections.CONFIG)) {
            return connection.awaitConnected(withinMillis);
        }
    }

    @Test
    void aMemberCountsDigestMismatchesOnlyOnceItsDataDiffers() throws Exception {
        // The member misses so much that it copies a snapshot, which replaces its tree.
        stop(1);
        awaitServing(2);
        EmbeddedZooKeeperTest.write(running.get(2), "missed", 160);
        start(1, false);
        EmbeddedZooKeeper member = running.get(1);
        EmbeddedZooKeeperTest.write(member, "same", 1);
        assertEquals(0, member.digestMismatches());

        ZooKeeperInternals.serverOf(member).getZKDatabase().getDataTree().setData("/same0", new byte[1], 1, 0, 0);
        EmbeddedZooKeeperTest.write(member, "different", 1);

        assertTrue(member.digestMismatches() > 0);
        assertEquals(0, running.get(2).digestMismatches());
    }

    @Test
    void aLeaderExplainsTheElectionAfterItsCounterRunsOut() throws Exception {
        EmbeddedZooKeeper leader = running.values().stream()
                .filter(server -> server.mode() == EmbeddedZooKeeper.Mode.LEADER)
                .findFirst()
                .orElseThrow();
        ZooKeeperServer internals = ZooKeeperInternals.serverOf(leader);
        try (var log = new CapturedLog(ServingMember.class)) {
            internals.setZxid((internals.getZxid() & ~0xFFFF_FFFFL) | ServingMember.COUNTER_MAX);
            EmbeddedZooKeeperTest.write(leader, "after", 1);
            stopAll();
            assertEquals(
                    List.of(
                            "INFO ZooKeeper has used up its transaction counter and holds a routine election to reset it"),
                    log.lines());
        }
    }

    @Test
    void aWipedMemberAndALaggingOneDoNotServeAndLoseNothing() throws Exception {
        stop(3);
        EmbeddedZooKeeperTest.write(running.get(1), "kept", 10);
        stop(1);
        stop(2);
        Files.move(config(2).dataDir(), directory.resolve("wiped"));

        start(2, false);
        start(3, false);
        assertFalse(serves(3, 4_000), "a member without data and one without the last writes made a quorum");
        assertFalse(serves(2, 1_000));

        start(1, false);
        awaitServing(2);
        awaitServing(3);
        assertEquals(10, EmbeddedZooKeeperTest.count(running.get(2), "kept"));
        assertEquals(10, EmbeddedZooKeeperTest.count(running.get(3), "kept"));
    }

    @Test
    void aMemberJoinsNoQuorumUntilItsCheckAllowsIt() throws Exception {
        stop(1);
        stop(2);
        stop(3);
        var elected = new AtomicInteger();
        var allowed = new AtomicBoolean();
        var refusals = new CountDownLatch(2);
        QuorumCheck check = leader -> {
            elected.set(leader);
            refusals.countDown();
            return allowed.get();
        };
        var opening = EmbeddedZooKeeper.open(
                config(3), MembershipStore.FOUNDING_ONLY, check, false, Optional.empty(), fault -> {});
        running.put(
                3,
                assertInstanceOf(EmbeddedZooKeeper.Opening.Started.class, opening)
                        .server());
        start(1, false);

        assertTrue(refusals.await(2, TimeUnit.MINUTES), "the member did not return to the election");
        assertEquals(Optional.empty(), running.get(3).serving());

        allowed.set(true);
        awaitServing(3);
        assertEquals(EmbeddedZooKeeper.Mode.LEADER, running.get(elected.get()).mode());
    }

    /** After a pause, a follower finds many commits in its socket, directly followed by the end of the connection. */
    @Test
    void aFollowerThatLosesItsLeaderWhileApplyingATransactionRejoins() throws Exception {
        int leader = memberIn(EmbeddedZooKeeper.Mode.LEADER);
        // With only two members left, a write succeeds only after the follower has logged it.
        stop(memberIn(EmbeddedZooKeeper.Mode.FOLLOWER));
        EmbeddedZooKeeper follower = running.get(memberIn(EmbeddedZooKeeper.Mode.FOLLOWER));
        var applying = new CountDownLatch(1);
        var resume = new Semaphore(0);
        try (EnsembleConnection client = TestConnections.open(follower.connectString())) {
            Op create = Op.create("/slow", new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            follower.serving()
                    .orElseThrow()
                    .submit(client.handle().getSessionId(), client.ids(), List.of(create), outcome -> {
                        applying.countDown();
                        resume.acquireUninterruptibly();
                    });
            assertTrue(applying.await(1, TimeUnit.MINUTES));
            EmbeddedZooKeeperTest.write(running.get(leader), "logged", 5);
            stop(leader);
            // The follower gets time to replay its log, which it must not do yet.
            Thread.sleep(1_000);
            resume.release();
        }

        start(leader, false);

        assertTrue(serves(leader, 60_000), "the follower did not return to the election");
        assertEquals(5, EmbeddedZooKeeperTest.count(follower, "logged"));
    }

    private int memberIn(EmbeddedZooKeeper.Mode mode) {
        return running.keySet().stream()
                .filter(id -> running.get(id).mode() == mode)
                .findFirst()
                .orElseThrow();
    }

    @Test
    void aMemberWhoseMainThreadDiesReportsAFatalError() throws Exception {
        stop(3);
        var fault = new CompletableFuture<String>();
        QuorumCheck check = leader -> {
            throw new AssertionError("ZooKeeper does not catch this error");
        };

        var opening = EmbeddedZooKeeper.open(
                config(3), MembershipStore.FOUNDING_ONLY, check, false, Optional.empty(), fault::complete);
        running.put(
                3,
                assertInstanceOf(EmbeddedZooKeeper.Opening.Started.class, opening)
                        .server());

        assertEquals(
                "ZooKeeper stopped after a fatal error: its main thread ended unexpectedly",
                fault.get(1, TimeUnit.MINUTES));
    }

    @Test
    void aMemberWhoseLogIsDamagedIsSetAsideAndCopiesTheOthers() throws Exception {
        EmbeddedZooKeeperTest.write(running.get(2), "kept", 100);
        stop(2);
        EmbeddedZooKeeperTest.flipALengthBit(config(2).dataDir(), 30);

        EmbeddedZooKeeper.Opening.Started started = assertInstanceOf(
                EmbeddedZooKeeper.Opening.Started.class,
                EmbeddedZooKeeper.open(config(2), false, Optional.empty(), fault -> {}));
        running.put(2, started.server());

        Path aside = started.setAside().orElseThrow();
        assertEquals("version-2.damaged-1", aside.getFileName().toString());
        assertTrue(Files.isDirectory(aside));
        assertEquals(100, EmbeddedZooKeeperTest.count(running.get(2), "kept"));
    }

    @Test
    void theSurvivorsGoOnWhenOneStops() throws Exception {
        stop(3);
        EmbeddedZooKeeperTest.write(running.get(1), "without", 5);
        assertEquals(5, EmbeddedZooKeeperTest.count(running.get(2), "without"));
        start(3, false);
        awaitServing(3);
        assertEquals(5, EmbeddedZooKeeperTest.count(running.get(3), "without"));
    }

    /** As after a long partition: TCP is silent for about as long again, and ZooKeeper elects over the connections it has. */
    @Test
    @Tag("extended")
    void aMemberWhoseConnectionsAreDeadConnectsAnewAndServesAgain() {
        stop(3);
        awaitServing(1); // or the third would lead again
        awaitServing(2);
        List<TcpProxy> proxies = new ArrayList<>();
        List<EmbeddedConfig.Peer> peers = new ArrayList<>();
        try {
            for (EmbeddedConfig.Peer peer : config(3).peers().subList(0, 2)) {
                TcpProxy quorum = TcpProxy.to(peer.quorumPort());
                TcpProxy election = TcpProxy.to(peer.electionPort());
                proxies.addAll(List.of(quorum, election));
                peers.add(new EmbeddedConfig.Peer(peer.id(), peer.host(), quorum.port(), election.port()));
            }
            peers.add(config(3).peers().getLast());
            // The highest number opens the connections for elections, so all of them pass through the proxies.
            running.put(
                    3,
                    TestServers.start(
                            EmbeddedConfig.of(
                                            3,
                                            peers,
                                            config(3).clientHost(),
                                            config(3).clientPort(),
                                            config(3).dataDir())
                                    .withTickTimeMillis(TestServers.TICK_MILLIS),
                            false));
            awaitServing(3);

            proxies.forEach(TcpProxy::silence);
            await().until(() -> running.get(3).mode() == EmbeddedZooKeeper.Mode.LOOKING);
            await().atMost(Duration.ofSeconds(60))
                    .until(() -> running.get(3).mode() == EmbeddedZooKeeper.Mode.FOLLOWER);
            awaitServing(3);
        } finally {
            proxies.forEach(TcpProxy::close);
        }
    }
}
