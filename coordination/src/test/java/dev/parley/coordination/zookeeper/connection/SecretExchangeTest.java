package dev.parley.coordination.zookeeper.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.TestServers;
import dev.parley.coordination.zookeeper.server.EmbeddedZooKeeper;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.NoAuthException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SecretExchangeTest {
    @TempDir
    Path directory;

    private static EnsembleConnection open(EmbeddedZooKeeper server, String secret, String... others) {
        var connection = EnsembleConnection.open(
                new Ensemble.External(server.connectString()),
                new ConnectionConfig(
                        "/parley/test", secret, List.of(others), Duration.ofSeconds(20), Map.of(), Optional.empty()));
        assertTrue(connection.awaitConnected(20_000));
        return connection;
    }

    private static ZooKeeper client(EnsembleConnection of) throws Exception {
        return of.curator().getZookeeperClient().getZooKeeper();
    }

    @Test
    void everyZnodeGoesToTheNewSecretAndTheOldOneOpensNone() throws Exception {
        try (var server = TestServers.startSingle(directory);
                var old = open(server, "old");
                var both = open(server, "new", "old");
                var renewed = open(server, "new")) {
            List<String> own = new ArrayList<>(List.of("/parley/test", "/parley/test/log"));
            for (int entry = 0; entry < 1_100; entry++) { // more than are asked for at once
                own.add("/parley/test/log/" + entry);
            }
            own.add("/parley/test/log/1099/below");
            client(old).create("/parley", new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            client(old)
                    .multi(own.stream()
                            .map(path -> Op.create(path, new byte[0], old.acl(), CreateMode.PERSISTENT))
                            .toList());
            assertTrue(EnsembleAccess.close(old, () -> true));

            assertTrue(SecretExchange.handOver(both, false));
            for (String path : own) {
                assertEquals(renewed.acl(), client(renewed).getACL(path, null), path);
            }
            assertThrows(NoAuthException.class, () -> client(old).getData("/parley/test/log/7", false, null));
            assertEquals(old.acl(), client(old).getACL("/", null), "the servers are those of others");

            assertTrue(SecretExchange.handOver(both, true));
            for (String path : List.of("/", "/parley", "/zookeeper", "/zookeeper/quota")) {
                assertEquals(renewed.acl(), client(renewed).getACL(path, null), path);
            }
        }
    }
}
