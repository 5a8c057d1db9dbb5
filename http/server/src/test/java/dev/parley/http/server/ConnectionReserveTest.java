package dev.parley.http.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.parley.http.etcd.message.RangeRequest;
import dev.parley.http.message.HeapShare;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.eclipse.jetty.http.HttpFields;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

final class ConnectionReserveTest {
    private static final String PADDING = "X-Padding: " + "x".repeat(24_000);
    private static final String WAITS = "Prefer: wait=1";

    private final TestServer server = TestServer.startWithHeap(1 << 20);
    private final List<Socket> sockets = new ArrayList<>();
    private String root;
    private String orders;
    private String billing;

    @AfterEach
    void close() throws IOException {
        disconnect();
        server.close();
    }

    private void disconnect() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
    }

    private String user(String name, String role) {
        await().until(() -> server.put("/v1/access/users/" + name, "{\"roles\":[\"" + role + "\"]}")
                        .status()
                == 201);
        JsonNode made =
                server.post("/v1/access/tokens", "{\"user\":\"" + name + "\"}").json();
        return "Authorization: Bearer " + made.path("token").asString();
    }

    /** Sends a request on a new connection, and leaves that connection open. */
    private HttpReply connect(String path, String... headers) throws IOException {
        Socket socket = server.connect();
        sockets.add(socket);
        String head = "GET " + path + " HTTP/1.1\r\nHost: 127.0.0.1\r\n" + String.join("\r\n", headers) + "\r\n\r\n";
        socket.getOutputStream().write(head.getBytes(UTF_8));
        return HttpReply.read(new BufferedInputStream(socket.getInputStream()), false);
    }

    private JsonNode holders(String root) {
        return server.get("/v1/load", root)
                .json()
                .path("limits")
                .valueStream()
                .filter(limit -> limit.path("limit").asString().equals("connection-bytes"))
                .findFirst()
                .orElseThrow()
                .path("holders");
    }

    /** Enforces access control on a node that has room only in its reserve. */
    @BeforeEach
    void fillNode() {
        server.node().useNewestFormat();
        root = user("ann", "root");
        server.put("/v1/access/roles/team", "{\"permissions\":[\"read key *\"]}");
        orders = user("orders", "team");
        billing = user("billing", "team");
        server.put("/v1/kv/a", "1");
        server.put("/v1/access", "{\"mode\":\"enforce\"}");
        await().until(() -> server.get("/v1/status").status() == 401);
        HeapShare heap = server.http().heap();
        assertTrue(heap.tryReserve(heap.connectionBytesMax() * 9 / 10).isPresent());
    }

    private HttpReply useUpShareOfOrders() throws IOException {
        // Large headers fill the user's share with few connections, and small ones take the rest.
        while (connect("/v1/kv/a", orders, WAITS, PADDING).status() == 200) {
            assertTrue(sockets.size() < 100);
        }
        HttpReply refused = connect("/v1/kv/a", orders, WAITS);
        while (refused.status() == 200) {
            refused = connect("/v1/kv/a", orders, WAITS);
        }
        return refused;
    }

    private String grpcStatus(String header, String rpc, Message request) throws Exception {
        try (var client = new GrpcClient(server.port())) {
            return client.callAs(rpc, header.substring(header.lastIndexOf(' ') + 1))
                    .send(request)
                    .finish()
                    .end()
                    .get("grpc-status");
        }
    }

    @Test
    void etcdsClientsOfThatUserCanReadButOpenNoStream() throws Exception {
        useUpShareOfOrders();
        var read =
                RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("a")).build();
        assertEquals("0", grpcStatus(orders, "etcdserverpb.KV/Range", read));
        try (var client = new GrpcClient(server.port())) {
            String token = orders.substring(orders.lastIndexOf(' ') + 1);
            HttpFields end = client.callAs("etcdserverpb.Watch/Watch", token).end();
            assertEquals("14", end.get("grpc-status"));
        }
        assertEquals("0", grpcStatus(billing, "etcdserverpb.KV/Range", read));
    }

    @Test
    void aNodeIsFullOnlyForTheUserWhoFilledIt() throws IOException {
        HttpReply refused = useUpShareOfOrders();
        assertEquals("node-full", refused.problem());
        assertEquals("share", refused.json().path("exhausted").asString(), refused::body);
        assertEquals(Optional.of("close"), refused.header("Connection"));
        for (String path : List.of("/v1/kv/a", "/v1/leases")) {
            HttpReply brief = connect(path, orders);
            assertEquals(200, brief.status());
            assertEquals(Optional.of("close"), brief.header("Connection"), path);
        }
        for (String other : List.of(billing, root)) {
            HttpReply admitted = connect("/v1/kv/a", other, WAITS);
            assertEquals(200, admitted.status());
            assertFalse(admitted.header("Connection").isPresent());
        }
        assertEquals("orders", holders(root).at("/0/user").asString());

        disconnect();
        await().until(() -> holders(root).findValuesAsString("user").equals(List.of("ann")));
        assertEquals(200, connect("/v1/kv/a", orders, WAITS).status());
    }
}
