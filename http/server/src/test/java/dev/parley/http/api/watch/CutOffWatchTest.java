package dev.parley.http.api.watch;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.server.SseClient;
import dev.parley.http.server.TestServer;
import dev.parley.store.replica.SingleNode;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Watches on a node that cannot confirm its position. */
class CutOffWatchTest {
    private static final String POLL = "Accept: application/json";

    private final SingleNode node = SingleNode.start();
    private final WatchedReplica replica = new WatchedReplica(node.replica());
    private final AtomicLong nanos = new AtomicLong();
    private final TestServer server = TestServer.start(replica, nanos::get);

    @AfterEach
    void stop() {
        server.close();
        node.close();
    }

    @Test
    void streamsAndSocketsEndAfterTheirEventsUnlessTheyAreStale() throws Exception {
        server.put("/v1/kv/k", "1");
        int readsBefore = replica.linearizableReads.get();
        replica.isCutOff = true;
        try (HttpClient http = HttpClient.newHttpClient();
                SocketWatcher socket = new SocketWatcher(http, "linearizable");
                SocketWatcher staleSocket = new SocketWatcher(http, "stale");
                SseClient keys = SseClient.open(server, "/v1/watch?key=k&from=1");
                SseClient config = SseClient.open(server, "/v1/config-watch?prefix=a&from=1&client=web");
                SseClient ledger = SseClient.open(server, "/v1/ledgers/l/watch?from=1");
                SseClient stale = SseClient.open(server, "/v1/watch?key=k&consistency=stale")) {
            assertEquals(1, afterBookmarks(keys).revision());
            socket.awaitText("created");
            staleSocket.awaitText("created");
            await().atMost(Duration.ofMinutes(1)).until(() -> replica.linearizableReads.get() > readsBefore);

            nanos.addAndGet(PositionCheck.UNCONFIRMED_MAX.toNanos());

            for (SseClient stream : List.of(keys, config, ledger)) {
                assertEquals("closing", afterBookmarks(stream).name());
                assertTrue(stream.isAtEnd());
            }
            assertEquals(1001, socket.closed.get(1, TimeUnit.MINUTES));
            staleSocket.awaitText("bookmark");
            assertEquals(
                    List.of("bookmark", "bookmark"),
                    List.of(stale.next().name(), stale.next().name()));
        }
    }

    private static SseClient.Message afterBookmarks(SseClient stream) {
        SseClient.Message message = stream.next();
        return message.name().equals("bookmark") ? afterBookmarks(stream) : message;
    }

    @Test
    void onlyAnEmptyPollNeedsAQuorum() {
        server.put("/v1/kv/k", "1");
        replica.isCutOff = true;
        assertEquals(200, server.get("/v1/watch?key=k&from=1&wait=0s", POLL).status());
        assertEquals(503, server.get("/v1/watch?prefix=k&from=2&wait=0ms", POLL).status());
        for (String path : List.of("/v1/watch?key=k", "/v1/config-watch?path=k", "/v1/ledgers/l/watch?key=k")) {
            assertEquals(503, server.get(path + "&from=2&wait=0s", POLL).status());
            assertEquals(
                    200,
                    server.get(path + "&from=2&wait=0s&consistency=stale", POLL).status());
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aPollDeliversAChangeThatArrivesWhileItConfirms(boolean fails) {
        replica.isCutOff = fails;
        replica.beforeLinearizableRead = () -> server.put("/v1/kv/k", "late");
        assertTrue(server.get("/v1/watch?key=k&from=1&wait=0s", POLL).body().contains("\"late\""));
    }

    private final class SocketWatcher implements WebSocket.Listener, AutoCloseable {
        final CompletableFuture<Integer> closed = new CompletableFuture<>();
        private final Queue<String> parts = new ConcurrentLinkedQueue<>();
        private final WebSocket socket;

        SocketWatcher(HttpClient http, String consistency) {
            socket = http.newWebSocketBuilder()
                    .buildAsync(URI.create("ws://127.0.0.1:" + server.port() + "/v1/watch/ws"), this)
                    .join();
            socket.sendText(
                            "{\"create\":{\"id\":1,\"key\":\"k\",\"from\":2,\"consistency\":\"" + consistency + "\"}}",
                            true)
                    .join();
        }

        void awaitText(String text) {
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> String.join("", parts).contains(text));
        }

        @Override
        public CompletionStage<?> onText(WebSocket from, CharSequence part, boolean last) {
            parts.add(part.toString());
            from.request(1);
            return null;
        }

        @Override
        public CompletionStage<?> onClose(WebSocket from, int code, String reason) {
            closed.complete(code);
            return null;
        }

        @Override
        public void close() {
            socket.abort();
        }
    }
}
