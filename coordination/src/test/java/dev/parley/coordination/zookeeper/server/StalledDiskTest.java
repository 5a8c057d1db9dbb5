package dev.parley.coordination.zookeeper.server;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.TestConnections;
import dev.parley.coordination.TestServers;
import dev.parley.coordination.zookeeper.connection.EnsembleConnection;
import dev.parley.coordination.zookeeper.server.EmbeddedZooKeeper.Mode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.zookeeper.CreateMode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three servers, each with a disk that can block the thread that writes the transaction log. */
@Tag("slow")
final class StalledDiskTest {
    private static final Duration LIMIT = Duration.ofSeconds(40);

    @TempDir
    Path directory;

    private final List<StallingDisk> disks = new ArrayList<>();
    private final List<EmbeddedZooKeeper> servers = new ArrayList<>();

    private static final class StallingDisk implements LocalDisk {
        private volatile CompletableFuture<Boolean> recovered = CompletableFuture.completedFuture(true);

        void stall() {
            recovered = new CompletableFuture<>();
        }

        void recover() {
            recovered.complete(true);
        }

        @Override
        public void force(Path file) throws IOException {
            REAL.force(file);
        }

        @Override
        public void forceDirectory(Path forced) throws IOException {
            REAL.forceDirectory(forced);
        }

        /** The log asks before each append. */
        @Override
        public long freeBytes(Path asked) {
            return recovered.join() ? Long.MAX_VALUE : 0;
        }
    }

    @BeforeEach
    void formEnsemble() {
        for (EmbeddedConfig config : TestServers.ensemble(directory, 3)) {
            var disk = new StallingDisk();
            disks.add(disk);
            var opening = EmbeddedZooKeeper.open(config, true, Optional.empty(), fault -> {}, disk);
            servers.add(((EmbeddedZooKeeper.Opening.Started) opening).server());
        }
        await().atMost(LIMIT).until(() -> servers.stream().allMatch(StalledDiskTest::serves));
    }

    @AfterEach
    void stop() {
        disks.forEach(StallingDisk::recover);
        servers.forEach(EmbeddedZooKeeper::close);
    }

    private static boolean serves(EmbeddedZooKeeper server) {
        return server.serving().filter(ServingMember::acceptsSessions).isPresent();
    }

    private int leader() {
        return servers.stream().map(EmbeddedZooKeeper::mode).toList().indexOf(Mode.LEADER);
    }

    @Test
    void aLeaderWithAStalledDiskMeasuresItsBacklogStandsAsideAndReturnsAsAFollower() throws Exception {
        int stalled = leader();
        EmbeddedZooKeeper former = servers.get(stalled);
        EmbeddedZooKeeper other = servers.get((stalled + 1) % 3);
        disks.get(stalled).stall();
        try (EnsembleConnection client = TestConnections.open(other.connectString())) {
            for (int write = 0; write < 10; write++) {
                client.handle().create("/value", new byte[10_000], client.acl(), CreateMode.PERSISTENT_SEQUENTIAL);
            }
        }
        await().atMost(LIMIT).until(() -> former.unwrittenBytes() > 100_000 && other.unwrittenBytes() == 0);

        former.standAside(true);
        await().atMost(LIMIT).until(() -> leader() >= 0 && leader() != stalled && serves(other));
        EmbeddedZooKeeperTest.write(other, "during", 3);

        disks.get(stalled).recover();
        await().atMost(LIMIT).until(() -> former.unwrittenBytes() == 0);
        await().during(Duration.ofMillis(500)).atMost(LIMIT).until(() -> former.mode() == Mode.LOOKING);
        former.standAside(false);
        await().atMost(LIMIT).until(() -> serves(former));
        assertEquals(Mode.FOLLOWER, former.mode());
        assertEquals(3, EmbeddedZooKeeperTest.count(former, "during"));
    }

    @Test
    void aSuspendedConnectionLosesItsSessionAndGetsANewOneAfterwards() throws Exception {
        try (EnsembleConnection stalled =
                        TestConnections.open(servers.getFirst().connectString());
                EnsembleConnection other =
                        TestConnections.open(servers.getLast().connectString())) {
            stalled.handle().create("/present", new byte[0], stalled.acl(), CreateMode.EPHEMERAL);
            long session = stalled.handle().getSessionId();
            await().atMost(LIMIT).until(() -> other.handle().exists("/present", false) != null);

            await().atMost(LIMIT).until(() -> {
                stalled.suspend(true);
                return other.handle().exists("/present", false) == null;
            });
            assertFalse(stalled.isConnected());

            stalled.suspend(false);
            await().atMost(LIMIT).until(stalled::isConnected);
            assertNotEquals(session, stalled.handle().getSessionId());
            assertTrue(other.isConnected());
        }
    }
}
