package dev.parley.http.api.watch;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.message.HeapShare;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.StreamMemory;
import dev.parley.http.server.SseClient;
import dev.parley.http.server.TestServer;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.replica.SingleNode;
import dev.parley.store.watch.Watch;
import dev.parley.store.watch.WatchCursor;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.ObjectMapper;

/** What watchers keep in memory while they wait. */
@Tag("slow")
class WaitingWatcherTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final int KEYS = 25;

    private final SingleNode node = SingleNode.start();
    private final WatchedReplica replica = new WatchedReplica(node.replica());
    private final TestServer server = TestServer.start(replica, System::nanoTime);
    private final WatcherRegistry watches = new WatcherRegistry(() -> false);

    @AfterEach
    void stop() {
        server.close();
        node.close();
    }

    /** Puts keys of random sizes, and returns their values in the order of the keys. */
    private List<String> fill(int valueCharsMax) {
        var random = new Random(valueCharsMax);
        List<String> values = new ArrayList<>();
        for (int i = 0; i < KEYS; i++) {
            values.add(i + "ü".repeat(random.nextInt(valueCharsMax)));
            server.put("/v1/kv/k%03d".formatted(i), values.getLast());
        }
        return values;
    }

    private long deleteAll() {
        assertEquals(200, server.delete("/v1/kv?prefix=k").status());
        return KEYS + 1;
    }

    private boolean keepsNoRevisionAndNoView() {
        System.gc();
        return replica.openViews.get() == 0 && replica.decodedKeys.stream().allMatch(key -> key.refersTo(null));
    }

    @Test
    void stalledClientsOfEveryKindKeepNoRevisionAndNoView() throws IOException {
        fill(350_000); // more than the kernel buffers for a connection
        long revision = deleteAll();
        String get = "GET /v1/watch?prefix=k&prev&from=" + revision + " HTTP/1.1\r\nHost: localhost\r\n";
        String create = "{\"create\":{\"id\":1,\"prefix\":\"k\",\"prev\":true,\"from\":" + revision + "}}";
        String etcd =
                "{\"create_request\":{\"key\":\"aw==\",\"range_end\":\"bA==\",\"prev_kv\":true,\"start_revision\":"
                        + revision + "}}";
        try (Socket stream = server.connect();
                Socket poll = server.connect();
                Socket socket = server.connect();
                Socket gateway = server.connect()) {
            exchange(stream, get + "\r\n", "events");
            exchange(poll, get + "Accept: application/json\r\n\r\n", "events");
            exchange(
                    socket,
                    "GET /v1/watch/ws HTTP/1.1\r\nHost: localhost\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n"
                            + "Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n\r\n",
                    "\r\n\r\n");
            socket.getOutputStream().write(new byte[] {(byte) 0x81, (byte) (0x80 | create.length()), 0, 0, 0, 0});
            exchange(socket, create, "events");
            exchange(
                    gateway,
                    "POST /v3/watch HTTP/1.1\r\nHost: localhost\r\nContent-Length: " + etcd.length() + "\r\n\r\n"
                            + etcd,
                    "events");

            await().atMost(TIMEOUT).until(this::keepsNoRevisionAndNoView);
            assertEquals(2, server.get("/v1/watches").json().path("count").asInt(), "the stream and the socket");
        }
    }

    private static void exchange(Socket socket, String sent, String awaited) throws IOException {
        socket.getOutputStream().write(sent.getBytes(StandardCharsets.UTF_8));
        var received = new StringBuilder();
        while (received.indexOf(awaited) < 0) {
            int next = socket.getInputStream().read();
            assertTrue(next >= 0, received::toString);
            received.append((char) next);
        }
    }

    @Test
    void anIdlePollKeepsNoView() throws IOException {
        try (Socket poll = server.connect()) {
            exchange(
                    poll,
                    "GET /v1/watch?key=k&wait=5m HTTP/1.1\r\nHost: localhost\r\nAccept: application/json\r\n\r\n",
                    "");
            await().atMost(TIMEOUT)
                    .until(() ->
                            server.get("/v1/watches").body().contains("long-poll") && replica.openViews.get() == 0);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {500, 70_000})
    void aWatcherWaitsForMemoryWithNothingAndThenSendsEverything(int valueCharsMax) throws Exception {
        List<String> values = fill(valueCharsMax);
        var share = new HeapShare(4 << 20);
        CompletableFuture<byte[]> message = afterWaitForMemory(share, deleteAll(), () -> {});

        assertEquals(
                values,
                new ObjectMapper().readTree(message.get(1, TimeUnit.MINUTES)).findValuesAsString("value"));
        assertTrue(share.part().take(4 << 20), "all memory has been released");
    }

    @Test
    void compactionOvertakesAWatcherThatWaits() {
        fill(1_000);
        long revision = deleteAll();
        var message = afterWaitForMemory(new HeapShare(4 << 20), revision, () -> {
            server.put("/v1/kv/other", "");
            assertEquals(
                    200,
                    server.post("/v1/compact", "{\"revision\":" + (revision + 1) + "}")
                            .status());
        });

        Throwable failure = assertThrows(ExecutionException.class, () -> message.get(1, TimeUnit.MINUTES));
        assertEquals(revision + 1, ((EventOutput.Overtaken) failure.getCause()).compactionRevision);
    }

    private CompletableFuture<byte[]> afterWaitForMemory(HeapShare share, long revision, Runnable meanwhile) {
        var feed = new KeyFeed(
                new WatchCursor(new Watch(KeyRange.ALL, Watch.Filter.DELETES), revision),
                new WatchEvents(Keyspace.KV, true, true, false),
                false,
                Optional.empty());
        var polls = new AtomicInteger();
        var memory = new StreamMemory(share.part(), () -> 0, () -> polls.incrementAndGet() < 0);
        var message = new CompletableFuture<byte[]>();
        try (HeapShare.Part others = share.part()) {
            others.require(4 << 20);
            Thread.startVirtualThread(() -> {
                var out = new ByteArrayOutputStream();
                try (var output = new EventOutput(replica, memory, watches.segments(), 0)) {
                    JsonWriter json = new JsonWriter(16).object();
                    feed.step(output.view().orElseThrow());
                    feed.write(json, out, output);
                    json.end().writeTo(out);
                } catch (IOException | RuntimeException failure) {
                    message.completeExceptionally(failure);
                }
                message.complete(out.toByteArray());
            });
            await().atMost(TIMEOUT).until(() -> polls.get() > 0 && keepsNoRevisionAndNoView());
            meanwhile.run();
        }
        return message;
    }

    @ParameterizedTest
    @ValueSource(ints = {5_000, 50_000})
    void aSnapshotHasEveryItemOnceWhateverItsSize(int valueCharsMax) {
        List<String> values = fill(valueCharsMax);
        List<String> received = new ArrayList<>();
        try (SseClient stream = SseClient.open(server, "/v1/watch?prefix=k&initial")) {
            for (var page = stream.next(); page.name().equals("snapshot"); page = stream.next()) {
                received.addAll(page.data().findValuesAsString("value"));
            }
        }
        assertEquals(values, received);
    }
}
