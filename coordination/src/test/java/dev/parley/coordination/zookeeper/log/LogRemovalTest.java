package dev.parley.coordination.zookeeper.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.TestConnections;
import dev.parley.coordination.TestServers;
import dev.parley.coordination.zookeeper.connection.ConnectionConfig;
import dev.parley.coordination.zookeeper.connection.EnsembleConnection;
import dev.parley.coordination.zookeeper.log.ClusterZnodes.Survey;
import dev.parley.coordination.zookeeper.log.LogFormation.Formed;
import dev.parley.coordination.zookeeper.log.LogRemoval.Result;
import dev.parley.coordination.zookeeper.server.EmbeddedZooKeeper;
import dev.parley.store.log.LogIndex;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZKUtil;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LogRemovalTest {
    private static final UUID LOG = new UUID(1, 2);

    @TempDir
    Path directory;

    private EmbeddedZooKeeper server;
    private EnsembleConnection connection;
    private String root = "";

    @BeforeEach
    void start() {
        server = TestServers.startSingle(directory);
        connection = TestConnections.open(server.connectString());
        root = connection.path("");
    }

    @AfterEach
    void stop() {
        connection.close();
        server.close();
    }

    /** Leaves each kind of znode that a release has created, and more entries than one transaction deletes. */
    private void stoppedCluster() throws Exception {
        assertEquals(new Formed.Founded(LOG), LogFormation.form(connection, Optional.empty(), () -> true, () -> LOG));
        for (String znode :
                List.of("/members", "/election/leader", "/maintenance/backup", "/restored", "/ensemble/servers/1")) {
            create(znode, CreateMode.PERSISTENT);
        }
        var paths = new LogPaths(connection.path("/log"), LOG);
        List<Op> entries = new ArrayList<>();
        for (int entry = 0; entry < 120; entry++) {
            entries.add(Op.create(paths.entry(0, entry), new byte[1], connection.acl(), CreateMode.PERSISTENT));
        }
        connection.handle().multi(entries);
    }

    private void create(String znode, CreateMode mode) throws Exception {
        connection
                .curator()
                .create()
                .creatingParentsIfNeeded()
                .withMode(mode)
                .forPath(connection.path(znode), new byte[0]);
    }

    private Result drop(String path) {
        var config = TestConnections.CONFIG;
        return LogRemoval.run(
                server.connectString(), new ConnectionConfig(path, config.secret(), config.sessionTimeout()));
    }

    private Set<String> tree() throws Exception {
        return Set.copyOf(ZKUtil.listSubTreeBFS(connection.handle(), root));
    }

    private Survey.Stopped check() throws Exception {
        return assertInstanceOf(Survey.Stopped.class, ClusterZnodes.survey(connection));
    }

    private static void assertFails(String expected, Result result) {
        String reason = assertInstanceOf(Result.Failed.class, result).reason();
        assertTrue(reason.contains(expected), reason);
    }

    @Test
    void aStoppedClusterIsDeletedWithOrWithoutTheMarkerThatEarlyReleasesLack() throws Exception {
        stoppedCluster();
        assertEquals(new Result.Deleted(root), drop(root));
        assertNull(connection.handle().exists(root, false));

        stoppedCluster();
        connection.handle().delete(connection.path("/derived-password"), -1);
        assertEquals(new Result.Deleted(root), drop(root));
        assertEquals(new Result.Absent(root), drop(root));
    }

    @Test
    void aPathAboveOrInsideAClusterIsNoCluster() throws Exception {
        stoppedCluster();
        Set<String> before = tree();

        assertFails(root + " is not a znode that a cluster at", drop(root.substring(0, root.lastIndexOf('/'))));
        for (String inside : List.of("/log", "/log/" + LOG, "/election", "/maintenance")) {
            assertFails("nothing was deleted", drop(root + inside));
        }
        assertInstanceOf(Result.Absent.class, drop(root + "/derived-password"));
        assertEquals(before, tree());
    }

    @Test
    void oneUnknownZnodeOrSessionAtAnyDepthKeepsTheWholeTree() throws Exception {
        stoppedCluster();
        for (String znode : List.of(
                "/other", "/members/log", "/log/log", "/maintenance/backup/log", "/log/" + LOG + "/0000000000/log")) {
            for (CreateMode mode : List.of(CreateMode.PERSISTENT, CreateMode.EPHEMERAL)) {
                create(znode, mode);
                Set<String> before = tree();

                assertFails(mode.isEphemeral() ? "nodes with sessions" : znode + " is not a znode", drop(root));

                assertEquals(before, tree());
                connection.handle().delete(connection.path(znode), -1);
            }
        }
    }

    @Test
    void aNodeThatStartsAfterTheCheckKeepsItsLog() throws Exception {
        stoppedCluster();
        Survey.Stopped checked = check();
        create("/members/one", CreateMode.EPHEMERAL);
        Set<String> before = tree();

        assertFails("nothing was deleted", LogRemoval.delete(connection, checked));

        assertEquals(before, tree());
        assertEquals(new Formed.Found(LOG), resume());
    }

    @Test
    void aLogThatIsFoundedAfterTheCheckStays() throws Exception {
        stoppedCluster();
        Survey.Stopped checked = check();
        UUID recovered = new UUID(3, 4);
        LogFormation.refound(connection, recovered, new LogIndex(5));

        assertFails("nothing was deleted", LogRemoval.delete(connection, checked));

        assertEquals(new Formed.Found(recovered), LogFormation.refound(connection, recovered, new LogIndex(5)));
    }

    @Test
    void afterAKillAtAnyPointNoNodeJoinsAndTheRemovalCanBeRepeated() throws Exception {
        int transactions = Integer.MAX_VALUE;
        for (int done = 1; done < transactions; done++) {
            stoppedCluster();
            List<List<Op>> all = LogRemoval.transactions(root, check());
            transactions = all.size();
            for (List<Op> transaction : all.subList(0, done)) {
                connection.handle().multi(transaction);
            }

            Formed restored = LogFormation.foundBehind(connection, new UUID(3, 4), new LogIndex(5), () -> true);
            for (Formed formed : List.of(resume(), restored)) {
                String why = assertInstanceOf(Formed.Unavailable.class, formed).why();
                assertTrue(why.contains("parley drop-log"), why);
            }
            assertEquals(new Result.Deleted(root), drop(root));
            assertNull(connection.handle().exists(root, false));
        }
        assertEquals(4, transactions);
    }

    private Formed resume() {
        return LogFormation.form(connection, Optional.of(LOG), () -> false, UUID::randomUUID);
    }
}
