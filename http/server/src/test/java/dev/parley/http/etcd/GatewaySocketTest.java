package dev.parley.http.etcd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.server.TestServer;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** A watch of etcd's JSON form on a WebSocket. */
class GatewaySocketTest {
    private final BlockingQueue<String> messages = new LinkedBlockingQueue<>();

    private final class Listener implements WebSocket.Listener {
        private final StringBuilder begun = new StringBuilder();

        @Override
        public CompletionStage<?> onText(WebSocket from, CharSequence part, boolean last) {
            begun.append(part);
            if (last) {
                messages.add(begun.toString());
                begun.setLength(0);
            }
            from.request(1);
            return null;
        }

        @Override
        public CompletionStage<?> onClose(WebSocket from, int code, String reason) {
            messages.add("closed with " + code);
            return null;
        }
    }

    private String next() throws InterruptedException {
        return String.valueOf(messages.poll(1, TimeUnit.MINUTES));
    }

    @Test
    void eachMessageIsAText() throws Exception {
        try (TestServer server = TestServer.start();
                HttpClient http = HttpClient.newHttpClient()) {
            server.node().useNewestFormat();
            WebSocket socket = http.newWebSocketBuilder()
                    .buildAsync(URI.create("ws://127.0.0.1:" + server.port() + "/v3/watch"), new Listener())
                    .join();
            socket.sendText("{\"create_request\":{\"key\":\"Y29sb3I=\"}}", true).join();
            assertTrue(next().endsWith("\"created\":true}}"));
            server.put("/v1/kv/color", "blue");
            String event = next();
            assertTrue(event.startsWith("{\"result\":{") && event.contains("\"value\":\"Ymx1ZQ==\""), event);
            socket.sendText("{\"cancel_request\":{}}", true).join();
            assertTrue(next().contains("\"canceled\":true"));
            socket.sendText("nonsense", true).join();
            assertTrue(next().startsWith("{\"error\":{\"grpc_code\":3,"));
            assertEquals("closed with 1000", next());
            assertEquals(0, server.http().faults());
        }
    }
}
