package dev.parley.http.server.origin;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.parley.http.message.Problem;
import dev.parley.http.server.FixedReplica;
import dev.parley.http.server.GrpcClient;
import dev.parley.http.server.HttpReply;
import dev.parley.http.server.TestServer;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.MemberCommand;
import dev.parley.store.command.Submission;
import dev.parley.store.replica.Replica;
import dev.parley.store.replica.SingleNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpURI;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

class HostNamesTest {
    private static final HostsFile NO_FILE = new HostsFile(Path.of("/nonexistent"));

    @TempDir
    private Path directory;

    @Test
    void addressesAndNamesOfThisMachineAreKnownWhateverTheirForm() {
        Replica replica = new FixedReplica(
                submission -> new Replica.Result.Unknown(), new Replica.Reading.Unavailable(Replica.Refusal.NOT_READY));
        HostNames hosts =
                new HostNames(List.of("Proxy.example:443", "http://own_name:7070"), replica, NO_FILE, () -> true);
        for (String host : List.of(
                "",
                "127.0.0.1",
                "127.0.0.1:7070",
                "10.1.2.3:2379",
                "127.1:7070",
                "0x7f.1",
                "[::1]:7070",
                "[fe80::1%25eth0]",
                "localhost",
                "LOCALHOST.:7070",
                "parley.localhost:7070",
                "host.docker.internal:7070",
                "host.containers.internal:7070",
                "bench",
                "proxy.example",
                "proxy.example.:80",
                "own_name:7071")) {
            assertTrue(hosts.knows(host), host);
            assertDoesNotThrow(() -> hosts.check(host), host);
        }
        for (String host : List.of(
                "rebound.example:7070",
                "localhost.example",
                "127.0.0.1.example",
                "notlocalhost",
                "example.internal",
                "proxy.example.org",
                "x",
                "::1")) {
            assertFalse(hosts.knows(host), host);
            Problem problem = assertThrows(Problem.class, () -> hosts.check(host), host);
            assertEquals(421, problem.type().status());
        }
    }

    @Test
    void namesOfMembersAndOfTheHostsFileAreKnownAsSoonAsTheyAreThere() throws Exception {
        try (SingleNode node = SingleNode.start()) {
            Path file = directory.resolve("hosts");
            HostNames hosts = new HostNames(List.of(), node.replica(), new HostsFile(file), () -> true);
            assertFalse(hosts.knows("parley-2.example:7070"));
            assertFalse(hosts.knows("orders"));
            Replica.Result result = node.replica()
                    .submit(
                            Submission.of(new MemberCommand.RegisterMember(
                                    "m2", new UUID(1, 2), "http://parley-2.example:7070", EntryCodec.FORMAT_LEVEL)),
                            Duration.ofSeconds(5));
            assertTrue(result instanceof Replica.Result.Decided, result::toString);
            assertTrue(hosts.knows("parley-2.example:7070"));
            assertTrue(hosts.knows("M2"));
            Files.writeString(file, "127.0.0.1\tlocalhost Orders # payments\n0.0.0.0 blocked.example\n");
            assertTrue(hosts.knows("orders:7070"));
            assertFalse(hosts.knows("payments"));
            assertFalse(hosts.knows("blocked.example"));
        }
    }

    @Test
    void aNodeThatRefusesNothingLogsEachNameOnceAndOneHundredNamesAtMost() {
        Logger logger = (Logger) LoggerFactory.getLogger(HostNames.class);
        var logged = new ListAppender<ILoggingEvent>();
        logged.start();
        logger.addAppender(logged);
        logger.setAdditive(false);
        try (SingleNode node = SingleNode.start()) {
            HostNames hosts = new HostNames(List.of(), node.replica(), NO_FILE, () -> false);
            for (int i = 0; i < 1_000; i++) {
                hosts.check("n" + i / 2 + ".example");
            }
            assertEquals(100, logged.list.size());
            assertEquals("n1.example", logged.list.get(1).getKeyValuePairs().getFirst().value);
        } finally {
            logger.detachAppender(logged);
            logger.setAdditive(true);
        }
    }

    @Test
    void everyWayThatABrowserCanTakeRefusesAForeignName() throws Exception {
        try (TestServer server = TestServer.start();
                GrpcClient client = new GrpcClient(server.port())) {
            for (String request : List.of(
                    "GET /v1/kv/a HTTP/1.1",
                    "PUT /v1/kv/a HTTP/1.1",
                    "GET /livez HTTP/1.1",
                    "POST /v3/kv/range HTTP/1.1",
                    "GET /v1/watch/ws HTTP/1.1\r\nConnection: Upgrade\r\nUpgrade: websocket"
                            + "\r\nSec-WebSocket-Version: 13\r\nSec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==")) {
                HttpReply reply = server.raw(request + "\r\nHost: rebound.example:7070\r\nContent-Length: 0\r\n\r\n");
                assertEquals(421, reply.status(), request);
                assertEquals("misdirected-request", reply.problem());
                assertEquals("Host", reply.json().get("field").asString());
            }
            // Browsers cannot make gRPC calls here, so any authority is accepted.
            for (String authority : List.of("rebound.example:2379", "localhost:2379")) {
                assertEquals("3", statusOfCall(client, authority), authority); // there is no message, so no key
            }
        }
    }

    private static String statusOfCall(GrpcClient client, String authority) throws Exception {
        HttpFields headers =
                HttpFields.build().put("content-type", "application/grpc").put("te", "trailers");
        return client.call(HttpURI.from("http://" + authority + "/etcdserverpb.KV/Range"), headers)
                .finish()
                .end()
                .get("grpc-status");
    }
}
