package dev.parley.http.api.access;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.parley.http.etcd.message.Empty;
import dev.parley.http.etcd.message.LeaderRequest;
import dev.parley.http.etcd.message.LeaseKeepAliveRequest;
import dev.parley.http.etcd.message.LockRequest;
import dev.parley.http.etcd.message.WatchCreateRequest;
import dev.parley.http.etcd.message.WatchRequest;
import dev.parley.http.etcd.message.WatchResponse;
import dev.parley.http.server.GrpcClient;
import dev.parley.http.server.ProcessNode;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Streams that were open before a right changed. Without that they would say something after 15 s, and go on. */
@Tag("slow")
final class OpenStreamsTest {
    /** Below the minute after which the server checks all streams anyway, which would hide a missed change. */
    private static final Duration SOON = Duration.ofSeconds(50);

    private static final String WATCH = "etcdserverpb.Watch/Watch";

    /** {@code orders/} as etcd wants it. */
    private static final String CREATE =
            "{\"create_request\":{\"key\":\"b3JkZXJzLw==\",\"range_end\":\"b3JkZXJzMA==\"}}";

    private static ProcessNode node;
    private static EnforcedServer enforced;
    private static GrpcClient grpc;
    private static String orders = "";
    private final HttpClient client = HttpClient.newHttpClient();

    @BeforeAll
    static void start(@TempDir Path output) throws Exception {
        node = new ProcessNode(output);
        enforced = new EnforcedServer(node.server());
        grpc = new GrpcClient(node.server().port());
        orders = enforced.user("orders", "read key orders/*");
        enforced.done("PUT /v1/processes/orders {\"kind\":\"heartbeat\",\"arguments\":{\"key\":\"beat\"}}");
        enforced.done("PUT /v1/kv/orders/leader x");
    }

    @AfterAll
    static void close() {
        grpc.close();
        node.close();
    }

    @BeforeEach
    void giveRights() {
        enforced.role("orders", "read key orders/*");
    }

    private static String[] parts(String header) {
        return header.split(": ", 2);
    }

    /** @return completes when the stream ends */
    private CompletableFuture<Boolean> open(String path, String body, String... headers) throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(
                URI.create("http://127.0.0.1:" + enforced.server().port() + path));
        for (String header : headers) {
            request.header(parts(header)[0], parts(header)[1]);
        }
        if (!body.isEmpty()) {
            request.POST(HttpRequest.BodyPublishers.ofString(body));
        }
        HttpResponse<InputStream> stream = client.send(request.build(), HttpResponse.BodyHandlers.ofInputStream());
        assertEquals(200, stream.statusCode(), path);
        return CompletableFuture.supplyAsync(
                () -> {
                    try (InputStream in = stream.body()) {
                        in.transferTo(OutputStream.nullOutputStream());
                        return true;
                    } catch (IOException cut) {
                        return true;
                    }
                },
                Thread::startVirtualThread);
    }

    private CompletableFuture<Boolean> watch(String more, String... headers) throws Exception {
        return open("/v1/watch?prefix=orders/" + more, "", headers);
    }

    /** A WebSocket of the user orders. */
    private final class Socket implements WebSocket.Listener {
        private final BlockingQueue<String> texts = new LinkedBlockingQueue<>();
        private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
        private final WebSocket socket;

        Socket(String path) {
            socket = client.newWebSocketBuilder()
                    .header(parts(orders)[0], parts(orders)[1])
                    .buildAsync(URI.create("ws://127.0.0.1:" + enforced.server().port() + path), this)
                    .join();
        }

        Socket send(String text) {
            socket.sendText(text, true).join();
            return this;
        }

        /** Passes over messages until one has this in it. */
        Socket expect(String part) throws InterruptedException {
            List<String> others = new ArrayList<>();
            while (true) {
                String text = texts.poll(SOON.toSeconds(), TimeUnit.SECONDS);
                assertNotNull(text, () -> part + " is not in " + others);
                assertFalse(text.contains("hidden value"), text);
                if (text.contains(part)) {
                    return this;
                }
                others.add(text);
            }
        }

        @Override
        public CompletionStage<?> onText(WebSocket from, CharSequence data, boolean last) {
            texts.add(data.toString());
            return WebSocket.Listener.super.onText(from, data, last);
        }

        @Override
        public CompletionStage<?> onClose(WebSocket from, int status, String reason) {
            ended.complete(true);
            return WebSocket.Listener.super.onClose(from, status, reason);
        }

        @Override
        public void onError(WebSocket from, Throwable cut) {
            ended.complete(true);
        }
    }

    private static WatchRequest create(String key) {
        return WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)))
                .build();
    }

    /** @return completes when the call ends, which has sent its first answer */
    private static CompletableFuture<?> call(String rpc, Message first, boolean isOnly) throws Exception {
        GrpcClient.Call call = grpc.callAs(rpc, EnforcedServer.bare(orders)).send(first);
        if (isOnly) {
            call.finish();
        }
        call.next(Empty.getDefaultInstance());
        return call.ended();
    }

    private Map<String, CompletableFuture<?>> openEveryKind() throws Exception {
        String kinds = "key,config,ledger,channel,group,chat,lock,process";
        enforced.role("orders", ("read " + kinds.replace(",", " orders*,read ") + " orders*,read cluster").split(","));
        Map<String, CompletableFuture<?>> open = new LinkedHashMap<>();
        for (String path : List.of(
                "/v1/watch?prefix=orders/",
                "/v1/config-watch?prefix=orders/",
                "/v1/ledgers/orders/watch",
                "/v1/channels/orders/messages",
                "/v1/groups/orders/events",
                "/v1/chat/rooms/orders/events",
                "/v1/elections/orders/watch",
                "/v1/processes/orders/logs",
                "/v1/events")) {
            open.put(path, open(path, "", orders, "Accept: text/event-stream"));
        }
        open.put("/v3/watch", open("/v3/watch", CREATE, orders));
        open.put("/v3/election/observe", open("/v3/election/observe", "{\"name\":\"b3JkZXJz\"}", orders));
        for (String wanted : List.of("\"prefix\":\"orders/\"", "\"ledger\":\"orders\"")) {
            Socket socket = new Socket("/v1/watch/ws").send("{\"create\":{\"id\":1," + wanted + "}}");
            open.put("/v1/watch/ws with " + wanted, socket.expect("\"created\"").ended);
        }
        open.put("/v3/watch as a socket", new Socket("/v3/watch").send(CREATE).expect("\"created\"").ended);
        open.put("the socket of a chat", new Socket("/v1/chat/rooms/orders/ws?user=a").expect("history").ended);
        open.put("a watch by gRPC", call(WATCH, create("orders/1"), false));
        LeaderRequest election = LeaderRequest.newBuilder()
                .setName(ByteString.copyFromUtf8("orders"))
                .build();
        open.put("an election by gRPC", call("v3electionpb.Election/Observe", election, true));
        return open;
    }

    /** Nothing is written and no client sends anything, so only the withdrawal itself can end these streams. */
    @Test
    void everyKindOfStreamEndsWithTheRightToIt() throws Exception {
        Map<String, CompletableFuture<?>> open = openEveryKind();
        open.forEach((kind, ended) -> assertFalse(ended.isDone(), kind + " has ended by itself"));

        enforced.role("orders", "read key other", "read config other", "read ledger other");

        await().atMost(SOON).untilAsserted(() -> {
            open.values().removeIf(CompletableFuture::isDone);
            assertEquals(Set.of(), open.keySet(), "still open");
        });
    }

    @Test
    void aStreamOfKeepalivesEndsWithItsToken() throws Exception {
        JsonNode made = enforced.done("POST /v1/access/tokens {\"user\":\"ann\"}");
        GrpcClient.Call call = grpc.callAs(
                "etcdserverpb.Lease/LeaseKeepAlive", made.path("token").asString());
        call.send(LeaseKeepAliveRequest.newBuilder().setID(1).build()).next(Empty.getDefaultInstance());
        assertFalse(call.ended().isDone());
        enforced.done("DELETE /v1/access/tokens/" + made.path("id").asString());
        assertEquals("7", call.end().get("grpc-status"));
    }

    @Test
    void aDeniedWatchOfEtcdIsCanceledAndTheOthersGoOn() throws Exception {
        WatchResponse type = WatchResponse.getDefaultInstance();
        GrpcClient.Call call = grpc.callAs(WATCH, EnforcedServer.bare(orders));
        long allowed = call.send(create("orders/w")).next(type).getWatchId();
        assertEquals(
                WatchResponse.newBuilder()
                        .setWatchId(-1)
                        .setCreated(true)
                        .setCanceled(true)
                        .setCancelReason("rpc error: code = PermissionDenied desc = etcdserver: permission denied")
                        .build(),
                call.send(create("prices/w")).next(type).toBuilder()
                        .clearHeader()
                        .build());
        enforced.role("orders", "read key orders/*", "read key other"); // what was denied is not missed now
        enforced.done("PUT /v1/kv/prices/w x");
        enforced.done("PUT /v1/kv/orders/w x");
        WatchResponse next = call.next(type);
        assertEquals(allowed, next.getWatchId());
        assertEquals("orders/w", next.getEvents(0).getKv().getKey().toStringUtf8());
    }

    /** Clients of etcd name the first of all keys by none in a watch, and by a zero byte in a permission. */
    @Test
    void aWatchOfEtcdTakesTheRightToWhatItWatches() throws Exception {
        enforced.done(
                "POST /v3/auth/role/grant {\"name\":\"orders\",\"perm\":{\"key\":\"AA==\",\"range_end\":\"AA==\"}}");
        var all = WatchCreateRequest.newBuilder().setRangeEnd(ByteString.copyFrom(new byte[1]));
        GrpcClient.Call call = grpc.callAs(WATCH, EnforcedServer.bare(orders));
        call.send(WatchRequest.newBuilder().setCreateRequest(all).build());
        assertEquals("", call.next(WatchResponse.getDefaultInstance()).getCancelReason());
    }

    @Test
    void waitingForALockOfEtcdEndsWithTheRightToItsQueue() throws Exception {
        enforced.role("orders", "read key orders/*", "write key orders/*");
        enforced.done("PUT /v1/kv/orders/lock/held x");
        GrpcClient.Call call = grpc.callAs("v3lockpb.Lock/Lock", EnforcedServer.bare(orders));
        call.send(LockRequest.newBuilder()
                        .setName(ByteString.copyFromUtf8("orders/lock"))
                        .build())
                .finish();
        await().until(() ->
                enforced.done("GET /v1/kv?prefix=orders/lock/").path("items").size() == 2);
        enforced.role("orders", "write key orders/*");
        assertEquals("7", call.end().get("grpc-status"));
    }

    @Test
    void aRefusedWatchLeavesTheOthersOfItsSocket() throws Exception {
        Socket socket = new Socket("/v1/watch/ws");
        socket.send("{\"create\":{\"id\":1,\"key\":\"orders/s\"}}").expect("\"created\"");
        socket.send("{\"create\":{\"id\":2,\"key\":\"prices/s\"}}").expect("\"missing\":\"read key prices/s\"");
        socket.send("{\"create\":{\"id\":3,\"ledger\":\"orders\"}}").expect("\"missing\":\"read ledger orders\"");
        enforced.done("PUT /v1/kv/prices/s hidden value");
        enforced.done("POST /v1/ledgers/orders/entries {\"key\":\"k\",\"value\":\"hidden value\"}");
        enforced.done("PUT /v1/kv/orders/s shown");
        socket.expect("shown");
    }

    @Test
    void aStreamDoesNotDependOnTheRightToAWatchThatHasEnded() throws Exception {
        enforced.role("orders", "read key orders/*", "read key a");
        Socket ours = new Socket("/v1/watch/ws");
        ours.send("{\"create\":{\"id\":1,\"prefix\":\"orders/\"}}").expect("\"created\"");
        ours.send("{\"create\":{\"id\":2,\"key\":\"a\"}}").expect("\"created\"");
        ours.send("{\"cancel\":{\"id\":2}}").expect("\"cancelled\"");
        Socket etcds = new Socket("/v3/watch").send(CREATE).expect("\"created\"");
        etcds.send("{\"create_request\":{\"key\":\"YQ==\",\"watch_id\":\"7\"}}").expect("\"created\"");
        etcds.send("{\"cancel_request\":{\"watch_id\":\"7\"}}").expect("\"canceled\"");
        Socket witness = new Socket("/v1/watch/ws")
                .send("{\"create\":{\"id\":1,\"key\":\"a\"}}")
                .expect("\"created\"");

        enforced.role("orders", "read key orders/*");
        await().atMost(SOON).until(witness.ended::isDone);
        enforced.done("PUT /v1/kv/orders/later shown");
        ours.expect("shown");
        etcds.expect("c2hvd24=");
    }

    @Test
    void aWatchOfALedgerOnASocketTakesNoRightToKeys() throws Exception {
        enforced.role("orders", "read ledger books");
        Socket socket = new Socket("/v1/watch/ws");
        socket.send("{\"create\":{\"id\":1,\"ledger\":\"books\"}}").expect("\"created\"");
        socket.send("{\"create\":{\"id\":2,\"key\":\"books\"}}").expect("\"missing\":\"read key books\"");
        enforced.done("POST /v1/ledgers/books/entries {\"key\":\"k\",\"value\":\"shown\"}");
        socket.expect("shown");
    }

    @Test
    void sendingOnTheSocketOfAChatTakesTheRightToWrite() throws Exception {
        enforced.role("orders", "read chat lobby");
        Socket socket = new Socket("/v1/chat/rooms/lobby/ws?user=a").expect("history");
        socket.send("{\"type\":\"message\",\"text\":\"refused\"}").expect("\"missing\":\"write chat lobby\"");
        enforced.role("orders", "read chat lobby", "write chat lobby");
        socket.send("{\"type\":\"message\",\"text\":\"kept\"}").expect("\"ack\"");
        assertEquals(
                List.of("kept"),
                enforced.done("GET /v1/chat/rooms/lobby/messages").findValuesAsString("text"));
    }

    @Test
    void aStreamStaysWhileWhatItTakesIsThere() throws Exception {
        CompletableFuture<Boolean> ended = watch("", orders);
        enforced.role("orders", "read key orders/*", "read key other");
        assertFalse(ended.isDone());
        enforced.role("orders", "write key orders/*");
        await().atMost(SOON).until(ended::isDone);
    }

    @Test
    void anOpenStreamEndsWithItsToken() throws Exception {
        JsonNode made = enforced.done("POST /v1/access/tokens {\"user\":\"orders\"}");
        CompletableFuture<Boolean> stays = watch("", orders);
        CompletableFuture<Boolean> ends =
                watch("", "Authorization: Bearer " + made.path("token").asString());
        enforced.done("DELETE /v1/access/tokens/" + made.path("id").asString());
        await().atMost(SOON).until(ends::isDone);
        assertFalse(stays.isDone());
    }

    @Test
    void aStreamThatBeganWithoutRightsEndsWhenTheyAreEnforced() throws Exception {
        enforced.done("PUT /v1/access {\"mode\":\"off\"}");
        CompletableFuture<Boolean> ended = watch("");
        enforced.done("PUT /v1/access {\"mode\":\"enforce\"}");
        await().atMost(SOON).until(ended::isDone);
    }

    private static String ticket(String proof) {
        return enforced.send("POST /v1/access/tickets", proof)
                .json()
                .path("ticket")
                .asString();
    }

    /** A browser sends no header with an EventSource or a WebSocket. */
    @Test
    void aTicketOpensOneStream() throws Exception {
        String ticket = ticket(orders);
        CompletableFuture<Boolean> ended = watch("&ticket=" + ticket);
        assertEquals(401, get("/v1/watch?prefix=orders/&ticket=" + ticket));
        assertFalse(ended.isDone());
        String other = ticket(orders);
        assertEquals(401, get("/v1/kv/orders/1?ticket=" + other), "no stream");
        assertEquals(401, get("/v1/kv/orders/1", "Authorization: Ticket " + other), "no token");
        assertEquals(403, get("/v1/watch?prefix=prices&ticket=" + other));
        enforced.role("orders", "write key orders/*");
        await().atMost(SOON).until(ended::isDone);
    }

    private static int get(String path, String... headers) {
        return enforced.server().get(path, headers).status();
    }

    @Test
    void aTicketEndsWithWhatItWasMadeFor() {
        enforced.done("PUT /v1/access/users/eve {\"roles\":[\"orders\"],\"password\":\"first\"}");
        JsonNode made = enforced.done("POST /v1/access/tokens {\"user\":\"orders\"}");
        String token = "Authorization: Bearer " + made.path("token").asString();
        String password = "Authorization: Basic ZXZlOmZpcnN0"; // eve:first
        List<String> tickets = List.of(ticket(token), ticket(token), ticket(password), ticket(password));
        String poll = "/v1/watch?prefix=orders/&wait=0s&ticket=";
        String json = "Accept: application/json";
        assertEquals(200, get(poll + tickets.get(0), json));
        assertEquals(200, get(poll + tickets.get(2), json));
        enforced.done("DELETE /v1/access/tokens/" + made.path("id").asString());
        enforced.done("PUT /v1/access/users/eve {\"roles\":[\"orders\"],\"password\":\"second\"}");
        assertEquals(401, get(poll + tickets.get(1), json));
        assertEquals(401, get(poll + tickets.get(3), json));
    }
}
