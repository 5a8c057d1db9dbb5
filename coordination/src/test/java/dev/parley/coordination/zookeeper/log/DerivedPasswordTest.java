package dev.parley.coordination.zookeeper.log;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.zookeeper.connection.ConnectionConfig;
import dev.parley.coordination.zookeeper.connection.DerivedPassword;
import dev.parley.coordination.zookeeper.connection.Ensemble;
import dev.parley.coordination.zookeeper.connection.EnsembleConnection;
import dev.parley.coordination.zookeeper.log.LogFormation.Formed;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.NoAuthException;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.proto.AuthPacket;
import org.apache.zookeeper.proto.RequestHeader;
import org.apache.zookeeper.server.RequestRecord;
import org.apache.zookeeper.server.ServerCnxn;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An external ensemble is sent the cluster's secret only while nodes of an earlier release depend on it. */
final class DerivedPasswordTest {
    private static final String SECRET = "the-secret";
    private static final UUID LOG = new UUID(1, 1);
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private final Set<String> passwords = ConcurrentHashMap.newKeySet();
    private String address;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        var storage = ScriptedServer.Storage.in(directory);
        var server = new ScriptedServer(storage) {
            @Override
            public void processPacket(ServerCnxn client, RequestHeader header, RequestRecord request)
                    throws IOException {
                if (header.getType() == OpCode.auth) {
                    passwords.add(new String(request.readRecord(AuthPacket::new).getAuth(), UTF_8));
                }
                super.processPacket(client, header, request);
            }
        };
        opened.push(server);
        address = server.listen();
    }

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable each : opened) {
            each.close();
        }
    }

    private static ConnectionConfig config(String secret) {
        return new ConnectionConfig("/parley/test", secret, TIMEOUT);
    }

    private EnsembleConnection connect(String secret) {
        var connection = EnsembleConnection.open(new Ensemble.External(address), config(secret));
        opened.push(connection);
        assertTrue(connection.awaitConnected(TIMEOUT.toMillis()));
        return connection;
    }

    private static Formed form(EnsembleConnection connection) {
        return LogFormation.form(connection, Optional.empty(), () -> true, () -> LOG);
    }

    private boolean wasSent(String secret) {
        assertFalse(passwords.isEmpty());
        return passwords.stream().anyMatch(password -> password.contains(secret));
    }

    /** Founds the log as a node of an earlier release, whose only password is the secret. */
    private ZooKeeper foundAsEarlierRelease() throws Exception {
        var earlier = new ZooKeeper(address, (int) TIMEOUT.toMillis(), event -> {});
        opened.push(earlier);
        earlier.addAuthInfo("digest", ("parley:" + SECRET).getBytes(UTF_8));
        earlier.create("/parley", new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        earlier.create("/parley/test", new byte[0], Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
        earlier.create("/parley/test/log", LOG.toString().getBytes(UTF_8), Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
        return earlier;
    }

    private void probe() {
        assertTrue(EntrySizeProbe.largestEntryBytes(new Ensemble.External(address), config(SECRET), UUID.randomUUID())
                .isPresent());
    }

    @Test
    void aNewClusterNeverSendsItsSecretNorAMistypedOne() {
        assertEquals(new Formed.Founded(LOG), form(connect(SECRET)));
        assertEquals(new Formed.Found(LOG), form(connect(SECRET)));
        probe();
        assertInstanceOf(Formed.Unavailable.class, form(connect(SECRET + "x")));
        assertFalse(wasSent(SECRET));
    }

    @Test
    void anUpgradedClusterWorksWithOldNodesAndThenStopsSendingItsSecret() throws Exception {
        ZooKeeper earlier = foundAsEarlierRelease();
        EnsembleConnection upgraded = connect(SECRET);
        assertEquals(new Formed.Found(LOG), form(upgraded));
        probe();
        earlier.create("/parley/test/log/old", new byte[0], Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
        upgraded.curator().create().forPath("/parley/test/log/new", new byte[1]);
        assertEquals(1, earlier.getData("/parley/test/log/new", false, null).length);

        assertTrue(DerivedPassword.migrate(upgraded));
        upgraded.curator().create().forPath("/parley/test/log/later");
        assertThrows(NoAuthException.class, () -> earlier.getData("/parley/test/log/old", false, null));

        passwords.clear();
        EnsembleConnection restarted = connect(SECRET);
        assertEquals(new Formed.Found(LOG), form(restarted));
        for (String entry : restarted.curator().getChildren().forPath("/parley/test/log")) {
            restarted.curator().getData().forPath("/parley/test/log/" + entry);
        }
        assertFalse(wasSent(SECRET));
    }

    @Test
    void aSurveySendsNoSecretEvenWhereANodeWould() throws Exception {
        foundAsEarlierRelease();
        passwords.clear();
        assertEquals(
                new EnsembleSurvey.Usable(EnsembleSurvey.LogState.NEEDS_SECRET, Optional.empty()),
                EnsembleSurvey.of(address, config(SECRET), TIMEOUT));
        assertFalse(wasSent(SECRET));
    }
}
