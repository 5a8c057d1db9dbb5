package dev.parley.http.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.http.message.WebSocketHandler;
import dev.parley.http.message.WebSocketSession;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.eclipse.jetty.websocket.api.Session;
import org.junit.jupiter.api.Test;

final class WebSocketConnectionTest {
    private final List<String> calls = new ArrayList<>();
    private final Set<WebSocketConnection> open = new HashSet<>();
    private final WebSocketConnection connection = new WebSocketConnection(new Recorder(), open);
    private Runnable whileOpening = () -> {};

    private final class Recorder implements WebSocketHandler {
        @Override
        public Limits limits() {
            return new Limits(1, Duration.ofSeconds(1));
        }

        @Override
        public void opened(WebSocketSession session) {
            whileOpening.run();
            calls.add("opened");
        }

        @Override
        public void text(String message) {}

        @Override
        public void binary(byte[] message) {}

        @Override
        public void pong() {}

        @Override
        public void closed() {
            calls.add("closed");
        }
    }

    private void open() {
        connection.onWebSocketOpen((Session) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Session.class}, (proxy, method, arguments) -> null));
    }

    private void breakConnection() {
        connection.onWebSocketError(new IOException("broken on purpose"));
    }

    @Test
    void aHandlerHearsOfACloseOnlyAfterItHasOpened() {
        whileOpening = this::breakConnection;
        open();
        assertEquals(List.of("opened", "closed"), calls);
        assertEquals(Set.of(), open);
    }

    @Test
    void aHandlerHearsOfALaterCloseOnce() {
        open();
        assertEquals(Set.of(connection), open);
        breakConnection();
        breakConnection();
        assertEquals(List.of("opened", "closed"), calls);
    }

    @Test
    void aConnectionThatBrokeIsNotOpened() {
        breakConnection();
        open();
        assertEquals(List.of("closed"), calls);
        assertEquals(Set.of(), open);
    }
}
