package dev.parley.http.cli.shared.client;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.parley.client.ParleyClient;
import dev.parley.coordination.TcpProxy;
import dev.parley.http.cli.fixture.CommandRun;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.server.TestServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Scanner;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A proxy in front of the test server stands for a second node, which can hang. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
final class SilentEndpointTest {
    private static TestServer server;
    private final TcpProxy front = TcpProxy.to(server.port());

    @BeforeAll
    static void start() {
        server = TestServer.start();
        server.node().useNewestFormat();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @AfterEach
    void closeProxy() {
        front.close();
    }

    private static CommandRun runAt(String endpoints, String line) {
        return new CommandRun(Map.of(Endpoint.VARIABLE, endpoints), line, new byte[0]);
    }

    private CommandRun run(String line) {
        return runAt(front.connectString() + ",127.0.0.1:" + server.port(), line);
    }

    private static String direct(String line) {
        return runAt("127.0.0.1:" + server.port(), line).output().strip();
    }

    private void hang() {
        front.blockClients();
        front.silence();
    }

    private static void eventually(Callable<Boolean> condition) {
        await().atMost(CommandRun.TIMEOUT).until(condition);
    }

    private static void awaitWaiters(String lock, int count) {
        eventually(() -> server.get("/v1/locks/" + lock).json().path("waiting").size() == count);
    }

    @ParameterizedTest
    @ValueSource(strings = {"http", "https"})
    void aReadLeavesASilentNodeWithoutWaitingForItsTimeout(String scheme) {
        server.put("/v1/kv/read", "value");
        hang();
        var nodes = NodeUrl.parseList(
                "nodes", scheme + "://" + front.connectString() + ",127.0.0.1:" + server.port(), false);
        var request = new NodeRequest(nodes, "GET", "/v1/kv/read", new byte[0], Map.of(), Duration.ofDays(1));
        eventually(() ->
                request.send(NodeAnswer::read, FailureMessages::refused).text().equals("value"));
    }

    @Test
    void aLargeWriteLeavesASilentNode() {
        hang();
        run("kv put large " + "x".repeat(900_000)).output();
        assertEquals(900_000, direct("kv get large").length());
    }

    @Test
    void aWriteThatCannotBeRepeatedIsNotSentToASilentNode() {
        hang();
        byte[] line = "{\"put\":{\"key\":\"loaded\",\"value\":\"1\"}}\n".getBytes(StandardCharsets.UTF_8);
        new CommandRun(
                        Map.of(Endpoint.VARIABLE, front.connectString() + ",127.0.0.1:" + server.port()),
                        "kv load",
                        line)
                .output();
        assertEquals("1", direct("kv get loaded"));
    }

    @Test
    void aWriteWhoseResponseIsLostSucceedsOnce() throws IOException {
        try (var dying = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            CommandRun put = runAt(
                    "127.0.0.1:" + dying.getLocalPort() + ",127.0.0.1:" + server.port(),
                    "kv put once $ --if-revision 0");
            try (Socket client = dying.accept()) {
                var request = new Scanner(client.getInputStream(), StandardCharsets.UTF_8).useDelimiter("\r\n\r\n");
                server.raw(request.next() + "\r\n\r\n$");
            }
            put.output();
            assertEquals(1, server.get("/v1/history/once").json().path("items").size());
        }
    }

    @Test
    @Tag("extended")
    void ifAllNodesAreSilentTheyAreNamedAndAWriteIsInDoubt() {
        hang();
        List<String> nodes = List.of("/a", "/b", "/c").stream()
                .map(path -> "http://" + front.connectString() + path)
                .toList();
        CommandRun read = runAt(String.join(",", nodes), "status");
        CommandRun write = runAt(String.join(",", nodes), "kv put doubt 1");
        for (String node : nodes) {
            read.assertFails(ExitCode.UNAVAILABLE, node);
            write.assertFails(ExitCode.UNAVAILABLE, node);
        }
        write.assertFails(ExitCode.UNAVAILABLE, "the request may or may not have taken effect");
        assertFalse(read.errors().contains("taken effect"), read::errors);
    }

    @Test
    void aWatchDeliversAChangeThatWasMadeWhileItsNodeHung() {
        var client = ParleyClient.of("http://" + front.connectString(), "http://127.0.0.1:" + server.port());
        try (var watch = client.keys().watch("watched")) {
            hang();
            server.put("/v1/kv/watched", "1");
            eventually(watch.iterator()::hasNext);
        }
    }

    @Test
    void anObserverContinuesWithoutRepeatingTheLeader() {
        CommandRun observer = run("election observe observed --count 2");
        observer.awaitLine(1);
        front.close();
        eventually(() -> observer.errors().contains("reconnecting"));
        String token = direct("election campaign observed v --candidate a --lease " + direct("lease grant 1h"));
        assertEquals("- - -\n" + token + " a v\n", observer.output());
    }

    @Test
    @Tag("extended")
    void aWaiterKeepsItsPlaceWhenItsNodeHangs() {
        String token = direct("locks acquire queue --ttl 1h");
        CommandRun first = run("locks acquire queue --ttl 1h");
        awaitWaiters("queue", 1);
        server.post(
                "/v1/locks/queue", "{\"owner\":\"second\",\"ttl\":\"1h\",\"wait\":\"5m\"}", "Prefer: respond-async");
        hang();
        direct("locks release queue " + token);
        first.output();
        awaitWaiters("queue", 1);
    }

    @Test
    void aLeaderThatIsCutOffExitsWithoutWaitingToRevokeItsLease() {
        CommandRun leader = runAt(front.connectString(), "election campaign cut-off me --ttl 10s");
        leader.awaitLine(1);
        hang();
        leader.assertFails(ExitCode.FAILED, "the leadership of cut-off was lost");
        assertFalse(leader.errors().contains("may last"), leader::errors);
    }

    @ParameterizedTest
    @ValueSource(strings = {"expired", "replaced", "revoked"})
    @Tag("extended")
    void onlyARegistrationThatExpiredReturnsAfterAnOutage(String key) {
        try (CommandRun service = runAt(front.connectString(), "kv put " + key + " mine --ttl 10s --keep-alive")) {
            service.awaitLine(1);
            String lease = "/v1/leases/"
                    + server.get("/v1/kv?prefix=" + key)
                            .json()
                            .findPath("lease")
                            .asString();
            hang();
            if (key.equals("revoked")) {
                assertEquals(
                        204, server.delete(lease, "Parley-Author: operator").status());
            }
            // The outage must outlast the TTL, or the command would know that the lease cannot have expired.
            await().pollDelay(Duration.ofSeconds(10))
                    .atMost(CommandRun.TIMEOUT)
                    .until(() -> server.get(lease).status() == 404);
            if (key.equals("replaced")) {
                server.put("/v1/kv/" + key, "theirs");
            }
            front.unblockClients();
            if (key.equals("expired")) {
                eventually(() -> service.errors().contains("is registered again"));
                assertEquals("mine", direct("kv get " + key));
            } else {
                service.assertFails(ExitCode.FAILED, "was not registered again");
            }
        }
    }

    @Test
    void aKeyThatAProxyHasChangedIsNotWritten() throws IOException {
        try (var proxy = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            CommandRun put = runAt("127.0.0.1:" + proxy.getLocalPort(), "kv put /merged $");
            try (Socket client = proxy.accept()) {
                var request = new Scanner(client.getInputStream(), StandardCharsets.UTF_8).useDelimiter("\r\n\r\n");
                String merged = request.next().replaceFirst("//", "/") + "\r\n\r\n$";
                client.getOutputStream().write(server.rawUntilClosed(merged.getBytes(StandardCharsets.UTF_8)));
                put.assertFails(ExitCode.FAILED, "A proxy changed the path");
            }
        }
        assertEquals(404, server.get("/v1/kv/merged").status());
        direct("kv put /kept/../é 1");
        assertEquals("1", direct("kv get /kept/../é"));
    }
}
