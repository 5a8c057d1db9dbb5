package dev.parley.coordination.zookeeper.log;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.TcpProxy;
import dev.parley.coordination.TestConnections;
import dev.parley.coordination.TestServers;
import dev.parley.coordination.gossip.MeshTrio;
import dev.parley.coordination.zookeeper.connection.Ensemble;
import dev.parley.coordination.zookeeper.connection.EnsembleConnection;
import dev.parley.coordination.zookeeper.server.EmbeddedConfig;
import dev.parley.coordination.zookeeper.server.EmbeddedZooKeeper;
import dev.parley.coordination.zookeeper.server.EmbeddedZooKeeper.Mode;
import dev.parley.store.data.Bytes;
import dev.parley.store.log.LogEvent;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three nodes with a server of the ensemble each. The third one leads, and notices late that it does not any more. */
final class ReadIndexServiceTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final Duration AGAIN_AFTER = Duration.ofMillis(500);
    private static final int LEADER = 2;

    /** Longer than the test, because a leader that has to end a session knows that it is not complete. */
    private static final int SESSION_MILLIS = 40_000;

    /** A follower that gives up on the leader closes its connection, which tells the leader. A busy machine must not cause that. */
    private static final int FOLLOWER_SYNC_TICKS = 30;

    @TempDir
    Path directory;

    private final List<TcpProxy> proxies = new ArrayList<>();
    private final Map<String, ReadIndexService> services = new ConcurrentHashMap<>();
    private MeshTrio mesh;
    private final Member[] members = new Member[3];

    /** What a node's log said; the newest of each kind is enough here. */
    private static final class Member implements AutoCloseable {
        private final EmbeddedZooKeeper server;
        private final AtomicLong tickets = new AtomicLong();
        private final Map<Long, Long> appended = new ConcurrentHashMap<>();
        private final Map<Long, Long> readIndexes = new ConcurrentHashMap<>();
        private EnsembleConnection connection;
        private ZooKeeperLog log;

        Member(EmbeddedZooKeeper server) {
            this.server = server;
        }

        void open(ReadIndexService service) {
            connection = TestConnections.open(new Ensemble.Embedded(server));
            UUID id = RecordedLog.logOf(LogFormation.form(connection, Optional.empty(), () -> true, UUID::randomUUID));
            log = ZooKeeperLog.open(connection, id, LogConfig.of(1 << 20), Optional.of(service), this::on);
        }

        private void on(LogEvent event) {
            if (event instanceof LogEvent.Appended(long ticket, var index)) {
                appended.put(ticket, index.value());
            } else if (event instanceof LogEvent.ReadIndex(long ticket, var index)) {
                readIndexes.put(ticket, index.value());
            }
        }

        /** Appends until an append is acknowledged. @return its index */
        long append() {
            return repeat(appended, ticket -> log.append(ticket, Bytes.utf8("entry")));
        }

        long readIndex() {
            return repeat(readIndexes, ticket -> log.requestReadIndex(ticket));
        }

        private long repeat(Map<Long, Long> answers, LongConsumer request) {
            long giveUp = System.nanoTime() + LIMIT.toNanos();
            while (System.nanoTime() - giveUp < 0) {
                long ticket = tickets.incrementAndGet();
                request.accept(ticket);
                long again = System.nanoTime() + AGAIN_AFTER.toNanos();
                while (System.nanoTime() - again < 0) {
                    Long index = answers.get(ticket);
                    if (index != null) {
                        return index;
                    }
                    LockSupport.parkNanos(100_000);
                }
            }
            throw new AssertionError("no answer within " + LIMIT);
        }

        @Override
        public void close() {
            log.close();
            connection.close();
            server.close();
        }
    }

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
        for (int i = LEADER; i >= 0; i--) { // the first two to start elect the one with the higher number
            members[i] = new Member(start(configs.get(i), proxied, i == LEADER ? 300 : FOLLOWER_SYNC_TICKS));
        }
        await().atMost(LIMIT).until(() -> members[LEADER].server.mode() == Mode.LEADER);
        mesh = new MeshTrio(own -> {
            var service = new ReadIndexService(own);
            own.register(ReadIndexService.SERVICE, service);
            services.put(own.self().node(), service);
        });
        for (int i = 0; i < members.length; i++) {
            members[i].open(services.get("n" + (i + 1)));
        }
    }

    private static EmbeddedZooKeeper start(
            EmbeddedConfig config, List<EmbeddedConfig.Peer> proxied, int syncLimitTicks) {
        List<EmbeddedConfig.Peer> peers = new ArrayList<>(proxied);
        peers.set(config.myId() - 1, config.peers().get(config.myId() - 1));
        return TestServers.start(
                new EmbeddedConfig(
                        config.myId(),
                        peers,
                        config.clientHost(),
                        config.clientPort(),
                        config.dataDir(),
                        TestServers.TICK_MILLIS,
                        config.initLimitTicks(),
                        syncLimitTicks,
                        syncLimitTicks * TestServers.TICK_MILLIS,
                        SESSION_MILLIS,
                        SESSION_MILLIS,
                        config.tls()),
                true);
    }

    @AfterEach
    void stop() {
        for (Member member : members) {
            member.close();
        }
        mesh.close();
        proxies.forEach(TcpProxy::close);
    }

    @Test
    void whatWasAcknowledgedAnywhereIsCovered() {
        for (int i = 0; i < 30; i++) {
            long acknowledged = members[i % 3].append();

            assertTrue(members[(i + 1) % 3].readIndex() >= acknowledged);
        }
        long end = members[0].append();
        assertEquals(end, members[1].readIndex());
    }

    @Test
    @Tag("extended")
    void aLeaderThatWasDeposedFindsNoneThatMissesAWriteOfItsSuccessor() {
        members[LEADER].append();
        proxies.get(LEADER).isolate();
        long acknowledged = members[0].append();
        assertEquals(Mode.LEADER, members[LEADER].server.mode(), "it knows already, so this shows nothing");

        for (long ticket = 1_000; ticket < 1_020; ticket++) {
            members[LEADER].log.requestReadIndex(ticket);
            LockSupport.parkNanos(20_000_000); // for an answer
        }
        assertEquals(Mode.LEADER, members[LEADER].server.mode());
        assertTrue(members[LEADER].readIndexes.values().stream().allMatch(index -> index >= acknowledged));
        assertTrue(members[1].readIndex() >= acknowledged);
    }
}
