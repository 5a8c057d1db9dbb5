package dev.parley.coordination.zookeeper.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.parley.coordination.TcpProxy;
import dev.parley.coordination.TestConnections;
import dev.parley.coordination.TestServers;
import dev.parley.coordination.zookeeper.connection.ConnectionConfig;
import dev.parley.coordination.zookeeper.connection.Ensemble;
import dev.parley.coordination.zookeeper.connection.EnsembleConnection;
import dev.parley.coordination.zookeeper.server.EmbeddedZooKeeper;
import dev.parley.coordination.zookeeper.server.JvmSettings;
import dev.parley.store.log.LogEvent;
import dev.parley.store.log.LogIndex;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LogFormationTest {
    private static final LogConfig CONFIG = LogConfig.of(1 << 20);

    @TempDir
    Path directory;

    private EmbeddedZooKeeper server;
    private EnsembleConnection connection;

    @BeforeEach
    void start() {
        server = TestServers.startSingle(directory);
        connection = TestConnections.open(server.connectString());
    }

    @AfterEach
    void stop() {
        connection.close();
        server.close();
    }

    private LogFormation.Formed form(Optional<UUID> manifest, boolean peersFresh) {
        return LogFormation.form(connection, manifest, () -> peersFresh, UUID::randomUUID);
    }

    @Test
    void aLogIsFoundedOnceAndFoundAfterwards() {
        UUID founded = assertInstanceOf(LogFormation.Formed.Founded.class, form(Optional.empty(), true))
                .log();
        LogFormation.Formed.Found found = new LogFormation.Formed.Found(founded);
        assertEquals(found, form(Optional.of(founded), false));
        assertEquals(found, form(Optional.empty(), false));
    }

    @Test
    void nodesThatStartTogetherFoundOneLog() throws Exception {
        List<Future<LogFormation.Formed>> outcomes = new ArrayList<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 0; i < 8; i++) {
                outcomes.add(threads.submit(() -> form(Optional.empty(), true)));
            }
        }
        UUID log = RecordedLog.logOf(outcomes.getFirst().get());
        int founders = 0;
        for (Future<LogFormation.Formed> outcome : outcomes) {
            assertEquals(log, RecordedLog.logOf(outcome.get()));
            founders += outcome.get() instanceof LogFormation.Formed.Founded ? 1 : 0;
        }
        assertEquals(1, founders);
    }

    @Test
    void noLogIsFoundedWhileAPeerHasData() {
        assertEquals(
                LogFormation.Reason.PEERS_NOT_FRESH,
                assertInstanceOf(LogFormation.Formed.Refused.class, form(Optional.empty(), false))
                        .reason());
        // Nothing was made either.
        assertInstanceOf(LogFormation.Formed.Founded.class, form(Optional.empty(), true));
    }

    @Test
    void aNodeThatKnowsALogNeverFoundsOne() {
        assertEquals(
                LogFormation.Reason.LOG_BEHIND_REPLICA,
                assertInstanceOf(LogFormation.Formed.Refused.class, form(Optional.of(new UUID(1, 2)), true))
                        .reason());
        form(Optional.empty(), true);
        assertEquals(
                LogFormation.Reason.OTHER_LOG,
                assertInstanceOf(LogFormation.Formed.Refused.class, form(Optional.of(new UUID(1, 2)), true))
                        .reason());
    }

    @Test
    void aNewLogGoesOnBehindWhatWasAppliedAndOthersNeedASnapshot() throws Exception {
        UUID old = RecordedLog.logOf(form(Optional.empty(), true));
        try (RecordedLog node = new RecordedLog(server.connectString(), CONFIG, Optional.of(old))) {
            node.next(LogEvent.Connected.class);
            node.append(1, "lost with the old log");
        }
        UUID replacement = new UUID(3, 4);
        assertEquals(
                new LogFormation.Formed.Founded(replacement),
                LogFormation.refound(connection, replacement, new LogIndex(5_000)));
        assertEquals(List.of(replacement.toString()), logs(), "the one that was given up takes no room");
        assertEquals(new LogFormation.Formed.Found(replacement), form(Optional.of(replacement), false));
        assertInstanceOf(LogFormation.Formed.Refused.class, form(Optional.of(old), false));
        assertEquals(new LogFormation.Formed.Found(replacement), form(Optional.empty(), true));
        try (RecordedLog node = new RecordedLog(server.connectString(), CONFIG, Optional.of(replacement))) {
            node.next(LogEvent.Connected.class);
            assertEquals(new LogIndex(5_001), node.append(1, "first of the new log"));
            assertEquals(new LogEvent.BehindTrim(new LogIndex(5_000)), node.read(5_000));
            assertNotEquals(old, node.log().id());
        }
    }

    @Test
    void aLogIsNeitherReplacedNorDroppedWhileAMemberHasASession() throws Exception {
        UUID old = RecordedLog.logOf(form(Optional.empty(), true));
        UUID replacement = new UUID(3, 4);
        try (EnsembleConnection member = TestConnections.open(server.connectString())) {
            member.curator()
                    .create()
                    .creatingParentsIfNeeded()
                    .withMode(CreateMode.EPHEMERAL)
                    .forPath(member.path("/members/one"));

            assertInstanceOf(
                    LogFormation.Formed.Refused.class, LogFormation.refound(connection, replacement, new LogIndex(5)));
            assertInstanceOf(LogRemoval.Result.Failed.class, drop(TestConnections.CONFIG.secret()));
            assertEquals(List.of(old.toString()), logs());
        }
        assertInstanceOf(
                LogFormation.Formed.Founded.class, LogFormation.refound(connection, replacement, new LogIndex(5)));

        assertInstanceOf(LogRemoval.Result.Failed.class, drop("another secret"));
        assertInstanceOf(LogRemoval.Result.Deleted.class, drop(TestConnections.CONFIG.secret()));
        assertInstanceOf(LogRemoval.Result.Absent.class, drop(TestConnections.CONFIG.secret()));
        assertInstanceOf(LogFormation.Formed.Founded.class, foundBehind(old, true));
    }

    @Test
    void theOpenZnodesOfAnotherApplicationAreNotDropped() throws Exception {
        connection
                .curator()
                .create()
                .creatingParentsIfNeeded()
                .withACL(ZooDefs.Ids.OPEN_ACL_UNSAFE, true)
                .forPath(connection.path("/brokers"));

        assertInstanceOf(LogRemoval.Result.Failed.class, drop(TestConnections.CONFIG.secret()));
        assertEquals(List.of("brokers"), connection.curator().getChildren().forPath(connection.path("")));
    }

    private LogRemoval.Result drop(String secret) {
        return LogRemoval.run(
                server.connectString(),
                new ConnectionConfig(connection.path(""), secret, TestConnections.CONFIG.sessionTimeout()));
    }

    private List<String> logs() throws Exception {
        return connection.curator().getChildren().forPath(connection.path("/log"));
    }

    @Test
    void foundingANewLogOnceMoreAfterACrashFindsIt() {
        form(Optional.empty(), true);
        UUID replacement = new UUID(3, 4);
        LogFormation.refound(connection, replacement, new LogIndex(50));
        assertEquals(
                new LogFormation.Formed.Found(replacement),
                LogFormation.refound(connection, replacement, new LogIndex(50)));
    }

    @Test
    void aStateOutOfABackupFoundsALogOnlyWhereThereIsNone() {
        UUID log = new UUID(3, 4);
        assertEquals(
                LogFormation.Reason.PEERS_NOT_FRESH,
                assertInstanceOf(LogFormation.Formed.Refused.class, foundBehind(log, false))
                        .reason());
        assertEquals(new LogFormation.Formed.Founded(log), foundBehind(log, true));
        assertEquals(new LogFormation.Formed.Found(log), foundBehind(log, false));
        assertEquals(
                LogFormation.Reason.OTHER_LOG,
                assertInstanceOf(LogFormation.Formed.Refused.class, foundBehind(new UUID(5, 6), true))
                        .reason());
    }

    private LogFormation.Formed foundBehind(UUID log, boolean peersFresh) {
        return LogFormation.foundBehind(connection, log, new LogIndex(700), () -> peersFresh);
    }

    @Test
    void aStateWithoutAStampBelongsToTheLogThatBeginsBehindIt() {
        UUID log = new UUID(3, 4);
        foundBehind(log, true);
        try (RecordedLog node = new RecordedLog(server.connectString(), CONFIG, Optional.of(log))) {
            node.next(LogEvent.Connected.class);
            assertEquals(new LogEvent.Verified(), node.verify(700, 0));
            assertEquals(new LogEvent.BehindTrim(new LogIndex(700)), node.verify(699, 0));
            assertEquals(new LogEvent.BehindTrim(new LogIndex(700)), node.verify(700, 5));
            assertInstanceOf(LogEvent.Broken.class, node.verify(701, 0));
        }
    }

    @Test
    void aConnectionThatBreaksOnceDoesNotMakeAnEntryTooLarge() {
        form(Optional.empty(), true);
        try (TcpProxy proxy = TcpProxy.to(server.clientPort())) {
            proxy.cutAfter(500_000);
            assertProbeFindsTheLargestSize(proxy.connectString());
        }
    }

    @Test
    void connectionsThatBreakAtDifferentSizesDoNotMakeAnEntryTooLarge() {
        form(Optional.empty(), true);
        try (TcpProxy proxy = TcpProxy.to(server.clientPort())) {
            proxy.cutAfter(2_000_000);
            proxy.onEachConnectionAfter(9_000_000, proxy::cut);
            assertProbeFindsTheLargestSize(proxy.connectString());
        }
    }

    @Test
    void slowServersDoNotMakeAnEntryTooLarge() {
        form(Optional.empty(), true);
        // A node leaves a server after a quarter of the session timeout, and ZooKeeper's client after two thirds.
        long delayNanos = ConnectionConfig.SESSION_TIMEOUT_DEFAULT.toNanos() / 3;
        try (TcpProxy first = TcpProxy.to(server.clientPort());
                TcpProxy second = TcpProxy.to(server.clientPort())) {
            Runnable delay = () -> new CompletableFuture<Boolean>()
                    .completeOnTimeout(true, delayNanos, TimeUnit.NANOSECONDS)
                    .join();
            first.onEachConnectionAfter(3_000_000, delay);
            second.onEachConnectionAfter(3_000_000, delay);
            assertProbeFindsTheLargestSize(first.connectString() + "," + second.connectString());
        }
    }

    private static void assertProbeFindsTheLargestSize(String servers) {
        var config = new ConnectionConfig(
                TestConnections.CONFIG.namespace(),
                TestConnections.CONFIG.secret(),
                ConnectionConfig.SESSION_TIMEOUT_DEFAULT);
        assertEquals(
                OptionalInt.of(JvmSettings.PACKET_BYTES_MAX - JvmSettings.PACKET_OVERHEAD_BYTES),
                EntrySizeProbe.largestEntryBytes(new Ensemble.External(servers), config, new UUID(0, 3)));
    }

    @Test
    void theLargestEntryIsKnownOfAnEmbeddedEnsembleAndFoundOutOfAnother() {
        form(Optional.empty(), true);
        assertEquals(
                OptionalInt.of(JvmSettings.PACKET_BYTES_MAX - JvmSettings.PACKET_OVERHEAD_BYTES),
                EntrySizeProbe.largestEntryBytes(
                        new Ensemble.Embedded(server), TestConnections.CONFIG, new UUID(0, 1)));
        assertEquals(
                OptionalInt.of(JvmSettings.PACKET_BYTES_MAX - JvmSettings.PACKET_OVERHEAD_BYTES),
                EntrySizeProbe.largestEntryBytes(
                        new Ensemble.External(server.connectString()), TestConnections.CONFIG, new UUID(0, 2)));
    }
}
