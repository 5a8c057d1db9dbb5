package dev.parley.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.client.ParleyException.Outcome;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Execution(ExecutionMode.CONCURRENT)
class FailOverTest {
    private static ParleyClient client(FakeNode... nodes) {
        return ParleyClient.of(settings(nodes));
    }

    private static ClientSettings settings(FakeNode... nodes) {
        return ClientSettings.of(List.of(nodes).stream().map(FakeNode::url).toArray(String[]::new))
                .withName("web-17")
                .withTimeout(Duration.ofSeconds(30));
    }

    /** The first request of a JVM may take longer than one attempt is given, and its retry would confuse tests that count requests. */
    @BeforeAll
    static void loadTheHttpClient() {
        try (var node = FakeNode.start(FakeNode.of(200, "{}"))) {
            ParleyClient.of(settings(node).withTimeout(Duration.ofMinutes(2)))
                    .keys()
                    .put("a", "1");
        }
    }

    /** A refusal that says nothing about earlier attempts ends the retries, so that no timeout has to. */
    private static Outcome outcomeOfPutAfter(FakeNode.Answer... answers) {
        List<FakeNode.Answer> all = new ArrayList<>(List.of(answers));
        all.add(FakeNode.problem(403, "forbidden"));
        try (var node = FakeNode.start(all.toArray(FakeNode.Answer[]::new))) {
            return outcome(() -> client(node).keys().put("a", "1"));
        }
    }

    @Test
    void aWriteWithoutAnAnswerIsRepeatedElsewhereUnderTheSameKey() {
        try (var first = FakeNode.start(FakeNode.broken());
                var second = FakeNode.start(FakeNode.of(200, "{}"))) {
            KeyClient keys = client(first, second).keys();
            keys.put("a", "1");
            assertEquals(List.of("PUT /v1/kv/a"), first.requests());
            assertEquals(first.asked, second.asked);
            keys.put("a", "2");
            assertEquals(1, first.asked.size(), "the node that answered is asked first");
            assertNotEquals(
                    second.asked.get(0).idempotencyKey(), second.asked.get(1).idempotencyKey());
        }
    }

    @Test
    void theOutcomeIsUnknownOnceAnAttemptMayHaveSucceeded() {
        FakeNode.Answer noQuorum = FakeNode.problem(503, "no-quorum");
        assertEquals(Outcome.NOT_APPLIED, outcomeOfPutAfter(noQuorum, noQuorum));
        assertEquals(Outcome.UNKNOWN, outcomeOfPutAfter(FakeNode.broken(), noQuorum));
        assertEquals(Outcome.UNKNOWN, outcomeOfPutAfter(FakeNode.problem(504, "unknown-outcome"), noQuorum));
    }

    @Test
    void aDoubtRemainsWhenTheTimeIsUp() {
        // On a slow machine the time may be up before anything was sent, which is another case.
        for (Duration timeout = Duration.ofSeconds(1); ; timeout = timeout.multipliedBy(2)) {
            try (var broken = FakeNode.start(FakeNode.broken())) {
                KeyClient keys =
                        ParleyClient.of(settings(broken).withTimeout(timeout)).keys();
                Outcome outcome = outcome(() -> keys.put("a", "1"));
                if (!broken.asked.isEmpty()) {
                    assertEquals(Outcome.UNKNOWN, outcome);
                    return;
                }
                assertTrue(timeout.toMinutes() < 1, "the node was never asked");
            }
        }
    }

    @Test
    void aWriteThatNeverHadAConnectionIsNotApplied() throws IOException {
        List<Socket> queued = new ArrayList<>();
        try (var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThrows(SocketTimeoutException.class, () -> {
                while (queued.size() < 100) {
                    Socket socket = new Socket();
                    queued.add(socket);
                    socket.connect(server.getLocalSocketAddress(), 200);
                }
            });
            KeyClient keys = keysAt("http", server);
            assertEquals(Outcome.NOT_APPLIED, outcome(() -> keys.put("a", "1")));
            assertEquals(Outcome.NOT_APPLIED, outcome(() -> keys.delete("a")));
        } finally {
            for (Socket socket : queued) {
                socket.close();
            }
        }
    }

    @Test
    void aWriteWhoseTlsHandshakeStallsIsNotApplied() throws IOException {
        try (var silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            assertEquals(
                    Outcome.NOT_APPLIED, outcome(() -> keysAt("https", silent).put("a", "1")));
        }
    }

    @Test
    void aWriteWithoutABodyIsInDoubtOnceItsHeadersAreSent() {
        try (var node = FakeNode.start(FakeNode.broken(), FakeNode.problem(403, "forbidden"))) {
            assertEquals(Outcome.UNKNOWN, outcome(() -> client(node).keys().delete("a")));
        }
    }

    @Test
    void anUnreadableAccessFileDoesNotSettleAnEarlierDoubt(@TempDir Path directory) throws IOException {
        Path access = Files.writeString(directory.resolve("web.access"), "Authorization: Bearer parley_1_a\n");
        try (var node = FakeNode.start(exchange -> {
            Files.delete(access);
            FakeNode.broken().to(exchange);
        })) {
            KeyClient keys =
                    ParleyClient.of(settings(node).withAccessFile(access)).keys();
            assertEquals(Outcome.UNKNOWN, outcome(() -> keys.put("a", "1")));
            assertEquals(Outcome.NOT_APPLIED, outcome(() -> keys.put("a", "1")));
        }
    }

    private static KeyClient keysAt(String scheme, ServerSocket server) {
        return ParleyClient.of(ClientSettings.of(scheme + "://127.0.0.1:" + server.getLocalPort())
                        .withTimeout(Duration.ofSeconds(1)))
                .keys();
    }

    private static Outcome outcome(Executable write) {
        return assertThrows(ParleyException.class, write).outcome();
    }

    @Test
    void aRefusalSettlesAnEarlierDoubtOnlyIfItWasDecidedWithTheKey() {
        try (var broken = FakeNode.start(FakeNode.broken());
                var decided = FakeNode.start(FakeNode.problem(409, "fenced"));
                var front = FakeNode.start(FakeNode.problem(403, "forbidden"))) {
            assertEquals(Outcome.NOT_APPLIED, outcome(() -> client(front).keys().put("a", "1")));
            assertEquals(
                    Outcome.UNKNOWN, outcome(() -> client(broken, front).keys().put("a", "1")));
            assertEquals(
                    Outcome.NOT_APPLIED,
                    outcome(() -> client(broken, decided).keys().put("a", "1")));
        }
    }

    @Test
    void anAnswerThatNoNodeGivesIsNoSuccess() {
        try (var other = FakeNode.start(FakeNode.of(200, "<html>"))) {
            var failure = assertThrows(
                    ParleyException.class, () -> client(other).keys().deleteAll(Keys.withPrefix("a")));
            assertEquals(Outcome.APPLIED, failure.outcome());
        }
    }

    @Test
    void aWatchGoesOnElsewhereAfterTheLastRevisionThatItTold() {
        String change = "id: %d\ndata: {\"revision\":%d,\"events\":[{\"type\":\"delete\",\"key\":\"a\"}]}\n\n";
        String bookmark = "event: bookmark\nid: %d\ndata: {\"revision\":%d}\n\n";
        try (var first = FakeNode.start(
                        FakeNode.events("retry: 1000\n\n" + bookmark.formatted(3, 3) + change.formatted(5, 5)
                                + "id: 6\ndata: {\"revision\":6,\"ev"),
                        FakeNode.problem(503, "stopping"));
                var second = FakeNode.start(
                        FakeNode.events(bookmark.formatted(5, 5) + change.formatted(6, 6) + bookmark.formatted(9, 9)),
                        FakeNode.of(410, "{\"type\":\"urn:parley:problem:compacted\",\"compacted_revision\":12}"));
                KeyWatch watch = client(first, second).keys().watch("a")) {
            var events = watch.iterator();
            assertEquals(5, ((WatchEvent.Changed) events.next()).revision());
            assertEquals(6, ((WatchEvent.Changed) events.next()).revision());
            assertEquals(new WatchEvent.Compacted(12), events.next());
            assertEquals(List.of("GET /v1/watch?key=a", "GET /v1/watch?key=a&from=6"), first.requests());
            assertEquals(List.of("GET /v1/watch?key=a&from=6", "GET /v1/watch?key=a&from=10"), second.requests());
        }
    }

    @Test
    void aWatchEndsAtAnotherLogButNotAtANodeThatNamesNone() {
        String change = "id: %d\ndata: {\"revision\":%<d,\"events\":[]}\n\n";
        try (var node = FakeNode.start(
                        exchange -> {
                            exchange.getResponseHeaders().set("Parley-Log", "former");
                            FakeNode.events("event: bookmark\nid: 3\ndata: {}\n\n")
                                    .to(exchange);
                        },
                        FakeNode.events(change.formatted(4)),
                        exchange -> {
                            exchange.getResponseHeaders().set("Parley-Log", "new");
                            exchange.getResponseHeaders().set("Parley-Revision", "9");
                            FakeNode.events(change.formatted(9)).to(exchange);
                        });
                KeyWatch watch = client(node).keys().watch("a")) {
            var events = watch.iterator();
            assertEquals(new WatchEvent.Changed(4, List.of()), events.next());
            assertEquals(new WatchEvent.Compacted(9), events.next());
        }
    }

    @Test
    void aWeakEtagIsReadAsARevision() {
        try (var proxy = FakeNode.start(exchange -> {
            exchange.getResponseHeaders().set("ETag", "W/\"7\"");
            FakeNode.of(200, "v").to(exchange);
        })) {
            assertEquals(7, client(proxy).keys().get("a").orElseThrow().revision());
        }
    }

    @Test
    void aRenewalLeavesANodeThatPassesProbesButDoesNotAnswer() {
        try (var stuck = FakeNode.start(FakeNode.of(202, "{\"lease\":\"7\"}"), exchange -> {});
                var healthy = FakeNode.start(FakeNode.of(200, "{\"lease\":\"7\",\"token\":7}"));
                HeldLock lock =
                        client(stuck, healthy).lock("a", Duration.ofMinutes(1)).orElseThrow()) {
            assertEquals(7, lock.token());
            assertTrue(healthy.requests().contains("POST /v1/leases/7:keepalive"));
        }
    }

    @Test
    void aGrantedLeaseIsHeld() {
        try (var node = FakeNode.start(FakeNode.of(200, "{\"id\":\"7\"}"));
                HeldLease lease = client(node).lease(Duration.ofHours(1))) {
            assertTrue(lease.isHeld());
        }
    }

    @Test
    void aLeaseIsLostBeforeTheClusterMayEndIt() throws Exception {
        try (var node = FakeNode.start(FakeNode.of(200, "{\"id\":\"7\"}"), FakeNode.problem(503, "no-quorum"))) {
            long sent = System.nanoTime();
            HeldLease lease = client(node).lease(Duration.ofSeconds(1));
            lease.lost().toCompletableFuture().get(1, TimeUnit.MINUTES);
            assertTrue(System.nanoTime() - sent >= 900_000_000L, "it was renewed until then");
            assertTrue(!lease.isHeld());
        }
    }

    @Test
    void eachRequestSaysWhoAsks(@TempDir Path directory) throws Exception {
        Path access = Files.writeString(directory.resolve("web.access"), "Authorization: Bearer parley_1_a\n");
        try (var node = FakeNode.start(FakeNode.of(200, "v"))) {
            KeyClient keys = ParleyClient.of(settings(node)
                            .withLabel("zone", "a")
                            .withLabel("version", "3")
                            .withAccessFile(access))
                    .keys();
            keys.get("a");
            Files.writeString(access, "Authorization: Bearer parley_2_b\n");
            keys.get("a");
            Files.writeString(access, "eyJh.eyJ_.c-2");
            keys.get("a");
            assertEquals(
                    List.of("Bearer parley_1_a", "Bearer parley_2_b", "Bearer eyJh.eyJ_.c-2"),
                    node.asked.stream().map(FakeNode.Asked::authorization).toList());
            assertEquals("web-17,version=3,zone=a", node.asked.get(0).client());
        }
    }
}
