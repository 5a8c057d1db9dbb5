package dev.parley.http.server.grpc;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import dev.parley.http.etcd.EtcdCall;
import dev.parley.http.etcd.RandomRequests;
import dev.parley.http.etcd.message.Compare;
import dev.parley.http.etcd.message.Empty;
import dev.parley.http.etcd.message.PutRequest;
import dev.parley.http.etcd.message.TxnRequest;
import dev.parley.http.etcd.message.WatchRequest;
import dev.parley.http.etcd.message.WatchResponse;
import dev.parley.http.server.GrpcClient;
import dev.parley.http.server.TestServer;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.eclipse.jetty.http.HttpFields;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Sends random and damaged requests to every call of the etcd API. Each call must end with a status that does not report a bug, and must
 * give back its memory. {@code -Dfuzz.seed} and {@code -Dfuzz.rounds} run other and longer sequences.
 */
@Tag("slow")
class GrpcFuzzTest {
    private static final long SEED = Long.getLong("fuzz.seed", 1);
    private static final int ROUNDS = Integer.getInteger("fuzz.rounds", 12);
    private static final String WATCH = "etcdserverpb.Watch/Watch";

    /** Just enough for the final put, so a leak makes that put fail. */
    private static final int HEAP_BYTES = 1_000_000;

    private final Random random = new Random(SEED);
    private final RandomRequests requests = new RandomRequests(random);
    private final TestServer server = TestServer.startWithHeap(HEAP_BYTES);
    private final List<EtcdCall> calls = RandomRequests.calls(server);
    private GrpcClient client;

    @BeforeEach
    void connect() throws Exception {
        server.node().useNewestFormat();
        client = new GrpcClient(server.port());
    }

    @AfterEach
    void theNodeStillServesAndHoldsNoMemory() {
        try (server;
                GrpcClient closing = client) {
            PutRequest largest = PutRequest.newBuilder()
                    .setKey(ByteString.copyFromUtf8("largest"))
                    .setValue(ByteString.copyFrom(new byte[(HEAP_BYTES - 100) / 2]))
                    .build();
            await().until(() -> "0"
                    .equals(closing.call("etcdserverpb.KV/Put")
                            .send(largest)
                            .end()
                            .get("grpc-status")));
        }
    }

    @Test
    void wellFormedMessagesWithRandomContent() throws Exception {
        Set<String> statuses = new HashSet<>();
        for (int round = 0; round < ROUNDS; round++) {
            for (EtcdCall call : calls) {
                Message request = requests.next(call.request());
                String status = exchange(call, framed(request.toByteArray()), true);
                assertNotEquals("13", status, () -> call.rpc() + " " + request);
                statuses.add(status);
            }
        }
        assertTrue(
                statuses.containsAll(Set.of("0", "3", "5", "11")), () -> "the requests reach too little: " + statuses);
    }

    @Test
    void damagedMessagesAndFrames() throws Exception {
        for (int round = 0; round < ROUNDS; round++) {
            for (EtcdCall call : calls) {
                byte[] message = requests.next(call.request()).toByteArray();
                boolean isFramed = random.nextBoolean();
                exchange(call, isFramed ? framed(damaged(message)) : damaged(framed(message)), isFramed);
            }
        }
    }

    /** The node may answer or hang up, but it must close the connection after the client has. */
    @Test
    void damagedConnections() throws IOException {
        for (int round = 0; round < 20 * ROUNDS; round++) {
            EtcdCall call = calls.get(random.nextInt(5));
            byte[] sent = damaged(GrpcClient.rawCall("/" + call.rpc(), requests.next(call.request())));
            try (Socket socket = new Socket("127.0.0.1", server.port())) {
                socket.setSoTimeout(30_000);
                try {
                    socket.getOutputStream().write(sent);
                    socket.shutdownOutput();
                    socket.getInputStream().transferTo(OutputStream.nullOutputStream());
                } catch (SocketException reset) {
                    // The node closed the connection with input unread.
                }
            }
        }
    }

    /** These 400 kB would become 200,000 objects. */
    @Test
    void aMessageOfTinyPartsIsRefusedBeforeItIsParsed() throws Exception {
        TxnRequest tiny = TxnRequest.newBuilder()
                .addAllCompare(Collections.nCopies(200_000, Compare.getDefaultInstance()))
                .build();
        assertEquals("8", client.call("etcdserverpb.KV/Txn").send(tiny).end().get("grpc-status"));
    }

    /** @return the status, or an empty string for a stream that is still open and was canceled */
    private String exchange(EtcdCall call, byte[] bytes, boolean isFramed) throws Exception {
        HttpFields headers = HttpFields.build()
                .put("content-type", "application/grpc")
                .put("grpc-timeout", "100m"); // locks and campaigns wait for each other
        GrpcClient.Call open = client.call(call.rpc(), headers).sendRaw(bytes);
        if (call.rpc().equals(WATCH) && isFramed) {
            open.send(WatchRequest.newBuilder()
                    .setProgressRequest(Empty.getDefaultInstance())
                    .build());
            await().pollDelay(Duration.ZERO)
                    .pollInterval(Duration.ofMillis(2))
                    .until(() -> open.ended().isDone() || hasProgress(open, startRevision(bytes)));
        } else {
            open.finish();
        }
        if ((call.rpc().endsWith("/Watch") || call.rpc().endsWith("/Observe"))
                && !open.ended().isDone()) {
            open.cancel();
            return "";
        }
        HttpFields end = open.end();
        String context = "seed " + SEED + ", " + call.rpc() + " " + Arrays.toString(Arrays.copyOf(bytes, 64));
        assertEquals(200, open.status(), context);
        assertNotNull(end.get("grpc-status"), context);
        assertNotEquals("internal error; see the node's log for details", end.get("grpc-message"), context);
        return end.get("grpc-status");
    }

    private static long startRevision(byte[] framed) {
        try {
            return WatchRequest.parseFrom(Arrays.copyOfRange(framed, GrpcWriter.HEAD_BYTES, framed.length))
                    .getCreateRequest()
                    .getStartRevision();
        } catch (InvalidProtocolBufferException damaged) {
            return 0;
        }
    }

    /** As in etcd, a watch that starts in the future gets no progress, so its creation is the last response. */
    private static boolean hasProgress(GrpcClient.Call watch, long startRevision) throws Exception {
        while (watch.hasMessage()) {
            WatchResponse response = watch.next(WatchResponse.getDefaultInstance());
            if (response.getCreated()
                    ? startRevision > response.getHeader().getRevision()
                    : response.getWatchId() == -1) {
                return true;
            }
        }
        return false;
    }

    private static byte[] framed(byte[] message) {
        return ByteBuffer.allocate(GrpcWriter.HEAD_BYTES + message.length)
                .put((byte) 0)
                .putInt(message.length)
                .put(message)
                .array();
    }

    /** Cuts the bytes, extends them, or changes a few. */
    private byte[] damaged(byte[] bytes) {
        int length = random.nextInt(3) == 0 ? random.nextInt(bytes.length + 9) : bytes.length;
        byte[] damaged = Arrays.copyOf(bytes, length);
        for (int changes = random.nextInt(4); changes > 0 && length > 0; changes--) {
            damaged[random.nextInt(Math.min(length, 256))] = (byte) random.nextInt(256);
        }
        return damaged;
    }
}
