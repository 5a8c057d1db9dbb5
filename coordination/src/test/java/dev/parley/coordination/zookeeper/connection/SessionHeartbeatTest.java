package dev.parley.coordination.zookeeper.connection;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.TcpProxy;
import dev.parley.coordination.TestServers;
import dev.parley.coordination.zookeeper.server.EmbeddedZooKeeper;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SessionHeartbeatTest {
    private final List<CompletableFuture<Boolean>> sent = new ArrayList<>();
    private final List<Integer> movedAt = new ArrayList<>();
    private int tick;

    private final SessionHeartbeat heartbeat = new SessionHeartbeat(new SessionHeartbeat.Target() {
        @Override
        public Future<?> sendHeartbeat() {
            sent.add(new CompletableFuture<>());
            return sent.getLast();
        }

        @Override
        public void leaveServer() {
            movedAt.add(tick);
            sent.getLast().complete(false);
        }
    });

    @Test
    void aServerThatAnswersGetsAHeartbeatWithEveryTick() {
        for (; tick < 40; tick++) {
            heartbeat.tick();
            sent.getLast().complete(true);
        }

        assertEquals(40, sent.size());
        assertEquals(List.of(), movedAt);
    }

    @Test
    void aNodeLeavesTheFirstSilentServerQuicklyAndThenOncePerSessionTimeout() {
        for (; tick < 40; tick++) {
            heartbeat.tick();
        }

        assertEquals(List.of(3, 19, 35), movedAt);
    }

    @Test
    @Tag("extended")
    void theSessionMovesToAnotherServerBeforeTheNodeWouldStopItsProcesses(@TempDir Path directory) throws Exception {
        var config = new ConnectionConfig("/parley/test", "secret", Duration.ofSeconds(30));
        try (EmbeddedZooKeeper server = TestServers.startSingle(directory);
                TcpProxy first = TcpProxy.to(server.clientPort());
                TcpProxy second = TcpProxy.to(server.clientPort());
                var connection = EnsembleConnection.open(
                        new Ensemble.External(first.connectString() + "," + second.connectString()), config)) {
            assertTrue(connection.awaitConnected(20_000));
            ZooKeeper session = connection.handle();

            first.silence();
            second.silence();

            await().atMost(config.sessionTimeout().dividedBy(2))
                    .ignoreExceptions()
                    .until(() -> session.exists("/", false) != null);
        }
    }
}
