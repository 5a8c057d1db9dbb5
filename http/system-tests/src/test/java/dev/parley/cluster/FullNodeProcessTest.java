package dev.parley.cluster;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.stream.Collectors.joining;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.fixture.ParleyProcess;
import dev.parley.http.TestPorts;
import dev.parley.http.server.GrpcClient;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.eclipse.jetty.http.HttpFields;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node with a tiny heap, at its limits of connections and leases at once. */
@Tag("extended")
class FullNodeProcessTest {
    private static final String WATCH = "GET /v1/watch?key=greeting";
    private static final String EVENTS = "Accept: text/event-stream";
    private static final String WEBSOCKET = "Connection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13\r\n"
            + "Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==";
    private static final String GRPC_UNAVAILABLE = "14";
    private static final String GRANT = "{\"ttl\":\"1h\"}";

    private final int port = TestPorts.free(1);
    private final List<Socket> sockets = new ArrayList<>();

    @Test
    void aFullNodeExplainsItsRefusalsAndKeepsServing(@TempDir Path directory) throws Exception {
        try (var node = ParleyProcess.start(
                directory, Map.of("_JAVA_OPTIONS", "-Xmx96m"), "dev", "--port", Integer.toString(port))) {
            node.awaitLine(line -> line.startsWith("ready"));
            fillWithLeases();
            BufferedReader firstWatch = send(WATCH, EVENTS, "");
            assertEquals("HTTP/1.1 200 OK", firstWatch.readLine());
            BufferedReader connected = send("GET /livez", "Accept: */*", "");
            Socket connection = sockets.getLast();
            assertEquals("HTTP/1.1 200 OK", connected.readLine());
            fillWithWatches();
            assertContains("node-full", request(WATCH, ""));
            assertContains("node-full", readAll(send(WATCH, WEBSOCKET, "")));
            assertRefusesEtcdWatch();
            // These sockets never send a request, and outnumber those that a full node accepts.
            for (int i = 0; i < 400; i++) {
                sockets.add(new Socket("127.0.0.1", port));
            }

            assertContains("limit of connections", readAll(send(WATCH, EVENTS, "")));
            assertContains("as many leases as fit", request("POST /v1/leases", GRANT));
            assertContains("as many leases as fit", request("POST /v3/lease/grant", "{\"TTL\":60}"));
            assertContains("200 OK", request("GET /readyz", ""));
            assertContains("201 Created", request("PUT /v1/kv/greeting", "hello"));
            assertTrue(firstWatch.lines().anyMatch(line -> line.contains("hello")));
            String poll = message("GET /v1/config/a", "Prefer: wait=1\r\nConnection: close", "");
            connection.getOutputStream().write(poll.getBytes(US_ASCII));
            assertContains("no-such-path", readAll(connected));

            request("DELETE /v1/kv?prefix=leased/3", "");
            assertContains("201 Created", request("POST /v1/leases", GRANT));
            closeSockets();
            await().atMost(ParleyProcess.PATIENCE).until(() -> {
                request("PUT /v1/kv/greeting", "a watch notices a closed connection when it has an event");
                return opensWatch();
            });
        }
    }

    @Test
    void aNodeWithFewDescriptorsRefusesWatchesAndDoctorSaysWhy(@TempDir Path directory) throws Exception {
        List<String> shell = new ArrayList<>(List.of("-c", "ulimit -n 512 && exec \"$@\"", "sh"));
        shell.addAll(ParleyProcess.java());
        shell.addAll(List.of("dev", "--port", Integer.toString(port)));
        try (var node = ParleyProcess.startOther(directory, "sh", shell.toArray(String[]::new))) {
            node.awaitLine(line -> line.startsWith("ready"));
            while (opensWatch()) {
                assertTrue(sockets.size() < 512 - 64, "the node keeps no reserve");
            }
            // Sockets that never send a request take descriptors too.
            for (int i = 0; i < 110; i++) {
                sockets.add(new Socket("127.0.0.1", port));
            }
            assertContains("201 Created", request("PUT /v1/kv/greeting", "hello"));
            try (var doctor = ParleyProcess.start(directory, "doctor", "--endpoint", "http://127.0.0.1:" + port)) {
                doctor.awaitLine(line -> line.contains("ulimit -Hn"));
            }
            String log = Files.readString(directory.resolve("data/dev/parley.log"));
            assertFalse(log.contains("Too many open files"), log);
        }
    }

    /** The status matters, because etcd's clients reopen a watch only after {@code UNAVAILABLE}. */
    private void assertRefusesEtcdWatch() throws Exception {
        try (var client = new GrpcClient(port)) {
            HttpFields trailers = client.call("etcdserverpb.Watch/Watch").end();
            assertEquals(GRPC_UNAVAILABLE, trailers.get("grpc-status"));
            assertContains("limit of connections", trailers.get("grpc-message"));
        }
    }

    /** Asks for 23,000 leases, on many connections so that the writes are batched. */
    private void fillWithLeases() throws IOException {
        List<BufferedReader> responses = new ArrayList<>();
        for (int client = 0; client < 230; client++) {
            String target = "PUT /v1/kv/leased/" + client + "/%d?ttl=1h";
            responses.add(send(IntStream.rangeClosed(1, 100)
                    .mapToObj(i -> message(target.formatted(i), i < 100 ? "Accept: */*" : "Connection: close", ""))
                    .collect(joining())));
        }
        var all = new StringBuilder();
        for (BufferedReader response : responses) {
            all.append(readAll(response));
        }
        assertTrue(all.indexOf("node-full") >= 0, "the node accepts more leases than its budget holds");
    }

    private void fillWithWatches() throws IOException {
        int watches = 0;
        while (opensWatch()) {
            assertTrue(++watches < 1_400, "the node accepts more connections than its budget holds");
        }
        assertTrue(watches > 1_000, "the node refused after " + watches + " watches");
    }

    /** A refused stream has the status 200 too, so that a browser reconnects, but its response is complete. */
    private boolean opensWatch() throws IOException {
        return send(WATCH, EVENTS, "")
                .lines()
                .takeWhile(line -> !line.isEmpty())
                .noneMatch(line -> line.startsWith("Content-Length"));
    }

    private String request(String target, String body) throws IOException {
        return readAll(send(target, "Connection: close", body));
    }

    private BufferedReader send(String target, String header, String body) throws IOException {
        return send(message(target, header, body));
    }

    private static String message(String target, String header, String body) {
        return "%s HTTP/1.1\r\nHost: localhost\r\n%s\r\nContent-Length: %d\r\n\r\n%s"
                .formatted(target, header, body.length(), body);
    }

    private BufferedReader send(String messages) throws IOException {
        var socket = new Socket("127.0.0.1", port);
        sockets.add(socket);
        socket.setSoTimeout(30_000);
        socket.getOutputStream().write(messages.getBytes(US_ASCII));
        return new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII));
    }

    private static String readAll(BufferedReader response) throws IOException {
        try (response) {
            return response.lines().collect(joining("\n"));
        }
    }

    private static void assertContains(String expected, String response) {
        assertTrue(response.contains(expected), response);
    }

    @AfterEach
    void closeSockets() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
    }
}
