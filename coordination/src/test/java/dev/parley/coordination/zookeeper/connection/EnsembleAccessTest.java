package dev.parley.coordination.zookeeper.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.TestConnections;
import dev.parley.coordination.TestServers;
import dev.parley.coordination.zookeeper.server.EmbeddedConfig;
import dev.parley.coordination.zookeeper.server.EmbeddedZooKeeper;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.NoAuthException;
import org.apache.zookeeper.KeeperException.NodeExistsException;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EnsembleAccessTest {
    @TempDir
    private Path directory;

    private EmbeddedConfig config;
    private EmbeddedZooKeeper server;
    private EnsembleConnection connection;
    private EnsembleConnection stranger;

    /** An ensemble as older releases left it: what is above the cluster's nodes is open. */
    @BeforeEach
    void open() throws Exception {
        config = TestServers.single(directory)
                .withClientPort(TestServers.freePorts(1).getFirst());
        server = TestServers.start(config, true);
        connection = TestConnections.open(server.connectString());
        stranger = EnsembleConnection.open(
                new Ensemble.External(server.connectString()),
                new ConnectionConfig("/parley/guest", "another secret", Duration.ofSeconds(3)));
        assertTrue(stranger.awaitConnected(20_000));
        client(connection).create("/parley", new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        client(connection).create("/parley/test", new byte[0], connection.acl(), CreateMode.PERSISTENT);
    }

    @AfterEach
    void close() {
        stranger.close();
        connection.close();
        server.close();
    }

    private static ZooKeeper client(EnsembleConnection of) throws Exception {
        return of.curator().getZookeeperClient().getZooKeeper();
    }

    private static void create(EnsembleConnection by, String path) throws Exception {
        client(by).create(path, new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }

    @Test
    void onlyNodesOfTheClusterCreateAnythingAndOldOnesGoOn() throws Exception {
        assertTrue(EnsembleAccess.close(connection, () -> true));
        assertTrue(EnsembleAccess.close(connection, () -> true));
        List<String> paths = List.of("/x", "/parley/x", "/parley/test/x", "/zookeeper/x", "/zookeeper/quota/x");
        for (String path : paths) {
            assertThrows(NoAuthException.class, () -> create(stranger, path), path);
        }
        assertThrows(NoAuthException.class, () -> client(stranger).setData("/parley", new byte[1], -1));
        assertThrows(NoAuthException.class, () -> client(stranger).setACL("/", Ids.OPEN_ACL_UNSAFE, -1));
        for (String path : paths) {
            create(connection, path);
        }
        // What every node does when it starts, of older releases too.
        assertThrows(NodeExistsException.class, () -> create(connection, "/parley"));
    }

    @Test
    void aLostConnectionDoesNotLeaveTheEnsembleOpen() throws Exception {
        server.close();
        var isDown = new AtomicBoolean(true);

        assertTrue(EnsembleAccess.close(connection, () -> {
            if (isDown.getAndSet(false)) {
                server = TestServers.start(config, false);
            }
            return true;
        }));

        assertEquals(connection.acl(), connection.curator().getACL().forPath("/"));
    }

    @Test
    void guestsThatAreThereKeepTheirWayIn() throws Exception {
        client(stranger).create("/parley/guest", new byte[0], stranger.acl(), CreateMode.PERSISTENT);
        assertFalse(EnsembleAccess.close(connection, () -> true));
        assertThrows(NodeExistsException.class, () -> create(stranger, "/parley"));
        assertEquals(Ids.OPEN_ACL_UNSAFE, client(connection).getACL("/", null));
    }
}
