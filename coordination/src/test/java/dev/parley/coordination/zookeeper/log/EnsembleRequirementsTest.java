package dev.parley.coordination.zookeeper.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.zookeeper.connection.ConnectionConfig;
import dev.parley.coordination.zookeeper.connection.Ensemble;
import dev.parley.coordination.zookeeper.connection.EnsembleConnection;
import dev.parley.coordination.zookeeper.connection.SecretExchange;
import dev.parley.coordination.zookeeper.log.LogFormation.Formed;
import dev.parley.store.log.LogIndex;
import java.io.IOException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Base64;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.proto.AuthPacket;
import org.apache.zookeeper.proto.ReplyHeader;
import org.apache.zookeeper.proto.RequestHeader;
import org.apache.zookeeper.server.RequestRecord;
import org.apache.zookeeper.server.ServerCnxn;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cluster starts on an ensemble that others administer, or says what the ensemble lacks. */
final class EnsembleRequirementsTest {
    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private FileTxnSnapLog storage;
    private String address;

    @BeforeEach
    void prepare(@TempDir Path directory) throws Exception {
        storage = ScriptedServer.Storage.in(directory);
    }

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable each : opened) {
            each.close();
        }
    }

    private ScriptedServer start(ScriptedServer server) throws Exception {
        opened.push(server);
        address = server.listen();
        return server;
    }

    private EnsembleConnection connect(String namespace, String secret, String... otherSecrets) {
        var connection = EnsembleConnection.open(
                new Ensemble.External(address),
                new ConnectionConfig(
                        namespace, secret, List.of(otherSecrets), Duration.ofSeconds(20), Map.of(), Optional.empty()));
        opened.push(connection);
        assertTrue(connection.awaitConnected(20_000));
        return connection;
    }

    private static Formed form(EnsembleConnection connection) {
        return LogFormation.form(connection, Optional.empty(), () -> true, UUID::randomUUID);
    }

    private static void assertRefused(String reason, Formed formed) {
        String why = assertInstanceOf(Formed.Unavailable.class, formed).why();
        assertTrue(why.contains(reason), why);
    }

    @Test
    void aPreparedPathIsEnoughAndARefusedPathIsNamed() throws Exception {
        start(new ScriptedServer(storage));
        EnsembleConnection admin = connect("/teams", "admin");
        admin.curator().create().forPath("/teams");
        admin.curator().create().withACL(Ids.OPEN_ACL_UNSAFE).forPath("/teams/orders");
        admin.curator().setACL().withACL(admin.acl()).forPath("/");

        EnsembleConnection node = connect("/teams/orders/eu/test", "secret");
        assertInstanceOf(Formed.Founded.class, form(node));
        // The recipes create their parents through Curator.
        node.curator().create().creatingParentsIfNeeded().forPath(node.path("/members/one"));
        assertEquals(node.acl(), node.curator().getACL().forPath(node.path("")));

        assertRefused("no permission to create /teams/billing;", form(connect("/teams/billing/test", "secret")));
    }

    @Test
    void anOldServerIsNamedBeforeAnythingIsCreated() throws Exception {
        ScriptedServer server = start(new ScriptedServer(storage) {
            @Override
            public void processPacket(ServerCnxn client, RequestHeader header, RequestRecord request)
                    throws IOException {
                if (header.getType() > OpCode.sasl) { // 3.5 knows no higher operation
                    client.sendResponse(new ReplyHeader(header.getXid(), 0, Code.UNIMPLEMENTED.intValue()), null, "");
                    client.sendCloseSession();
                } else {
                    super.processPacket(client, header, request);
                }
            }
        });
        EnsembleConnection node = connect("/parley/test", "secret");
        assertRefused("3.6 or newer", form(node));
        assertRefused("3.6 or newer", LogFormation.refound(node, new UUID(1, 1), new LogIndex(5)));
        assertRefused("3.6 or newer", LogFormation.foundBehind(node, new UUID(1, 1), new LogIndex(5), () -> true));
        assertEquals(List.of("zookeeper"), server.getZKDatabase().getChildren("/", null, null));
    }

    @Test
    void aclsUseTheDigestAlgorithmOfTheServers() throws Exception {
        start(new ScriptedServer(storage) {
            @Override
            public void processPacket(ServerCnxn client, RequestHeader header, RequestRecord request)
                    throws IOException {
                if (header.getType() == OpCode.auth) {
                    client.addAuthInfo(
                            sha256(request.readRecord(AuthPacket::new).getAuth()));
                    client.sendResponse(new ReplyHeader(header.getXid(), 0, Code.OK.intValue()), null, "");
                } else {
                    super.processPacket(client, header, request);
                }
            }
        });
        EnsembleConnection founder = connect("/parley/test", "old");
        UUID log = assertInstanceOf(Formed.Founded.class, form(founder)).log();
        assertEquals(List.of("parley", "zookeeper"), sortedChildren(founder, "/"));

        EnsembleConnection exchanging = connect("/parley/test", "new", "old");
        assertEquals(new Formed.Found(log), form(exchanging));
        assertTrue(SecretExchange.handOver(exchanging, false));
        assertEquals(new Formed.Found(log), form(connect("/parley/test", "new")));
        assertRefused("NOAUTH", form(founder));
    }

    private static List<String> sortedChildren(EnsembleConnection connection, String path) throws Exception {
        return connection.curator().getChildren().forPath(path).stream()
                .sorted()
                .toList();
    }

    private static Id sha256(byte[] credentials) throws IOException {
        try {
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(credentials);
            return new Id("digest", "parley:" + Base64.getEncoder().encodeToString(hash));
        } catch (NoSuchAlgorithmException missing) {
            throw new IOException(missing);
        }
    }

    @Test
    void aRequiredLoginIsNamed() throws Exception {
        start(new ScriptedServer(storage) {
            @Override
            public void processPacket(ServerCnxn client, RequestHeader header, RequestRecord request)
                    throws IOException {
                int refused = Code.SESSIONCLOSEDREQUIRESASLAUTH.intValue();
                if (header.getType() == OpCode.auth || header.getType() == OpCode.ping) {
                    super.processPacket(client, header, request);
                } else {
                    client.sendResponse(new ReplyHeader(header.getXid(), 0, refused), null, "");
                }
            }
        });
        assertRefused("require a SASL login", form(connect("/parley/test", "secret")));
    }
}
