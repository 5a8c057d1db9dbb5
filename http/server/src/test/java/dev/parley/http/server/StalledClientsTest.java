package dev.parley.http.server;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import dev.parley.http.etcd.message.RangeRequest;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Clients that make no progress lose their share of the heap to clients that do. */
@Tag("slow")
class StalledClientsTest {
    private static final int VALUE_BYTES = 900_000;
    private static final String VALUE = "x".repeat(VALUE_BYTES);

    /** Shorter than the idle timeouts, which would free the memory too. */
    private static final Duration BEFORE_IDLE_TIMEOUT = Duration.ofSeconds(25);

    private final TestServer server = TestServer.startWithHeap(2 * VALUE_BYTES + 100_000);
    private final List<Socket> clients = new ArrayList<>();

    @AfterEach
    void close() throws IOException {
        for (Socket client : clients) {
            client.close();
        }
        server.close();
    }

    /**
     * Keeps starting clients that send the request and then stall. A fixed number would not do: the put that probes the memory can take it
     * before a client does, or evict a client if the machine has paused in between.
     */
    private void stallUntilMemoryIsFull(byte[] request) {
        awaitLargePut(503, () -> {
            try {
                Socket client = server.connect();
                clients.add(client);
                client.getOutputStream().write(request);
            } catch (IOException refused) {
                // The node had no memory for this client.
            }
        });
    }

    private void awaitLargePut(int status, Runnable meanwhile) {
        await().atMost(BEFORE_IDLE_TIMEOUT).until(() -> {
            meanwhile.run();
            return server.put("/v1/kv/other", VALUE).status() / 100 == status / 100;
        });
    }

    @Test
    void uploadsThatOnlyTrickleGiveWay() {
        String head = "PUT /v1/kv/a HTTP/1.1\r\nHost: localhost\r\nContent-Length: " + VALUE_BYTES + "\r\n\r\n";
        byte[] upload = (head + "x".repeat(VALUE_BYTES - 10_000)).getBytes(StandardCharsets.US_ASCII);
        stallUntilMemoryIsFull(upload);

        awaitLargePut(201, () -> clients.forEach(StalledClientsTest::sendOneByte));

        assertEquals(0, server.http().faults());
    }

    private static void sendOneByte(Socket client) {
        try {
            client.getOutputStream().write('x');
        } catch (IOException disconnected) {
            // The node has evicted this client.
        }
    }

    @Test
    void aGrpcCallThatReadsNothingGivesWay() {
        assertEquals(201, server.put("/v1/kv/large", VALUE.substring(200_000)).status());
        var range = RangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("large"))
                .build();
        stallUntilMemoryIsFull(GrpcClient.rawCall("/etcdserverpb.KV/Range", range, 1_000));

        awaitLargePut(201, () -> {});

        assertEquals(0, server.http().faults());
    }

    @Test
    void exportsThatAreNotReadGiveWay() {
        // The export has to be larger than the socket buffers, which grow to several megabytes.
        for (int i = 0; i < 20; i++) {
            assertEquals(
                    201,
                    server.put("/v1/kv/large/" + i, VALUE.substring(300_000)).status());
        }
        stallUntilMemoryIsFull(
                "GET /v1/export?prefix=large/ HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(StandardCharsets.US_ASCII));

        awaitLargePut(201, () -> {});
        assertEquals(0, server.http().faults());
    }
}
