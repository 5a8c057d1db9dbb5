package dev.parley.http.server;

import dev.parley.http.message.WebSocketClosing;
import dev.parley.http.message.WebSocketHandler;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpURI;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.websocket.server.ServerWebSocketContainer;

/** The open WebSocket connections of this node. Any thread. */
final class WebSockets {
    /** How long clients get to take the close frame when the node stops: one second. */
    private static final int CLOSE_CHECKS_MAX = 100;

    private static final long CLOSE_CHECK_NANOS = 10_000_000;

    private final Set<WebSocketConnection> open = ConcurrentHashMap.newKeySet();

    /**
     * Turns the connection of a request into a WebSocket.
     *
     * @return false when the handshake is malformed; then nothing was sent
     */
    boolean upgrade(Request request, Response response, Callback callback, WebSocketHandler handler) {
        if (handler.neverBlocks()) {
            ClientEndPoint.of(request).ifPresent(ClientEndPoint::readOnSelector);
        }
        return ServerWebSocketContainer.get(request.getContext())
                .upgrade(
                        (handshake, answer, refused) -> new WebSocketConnection(handler, open),
                        new Handshake(request),
                        response,
                        callback);
    }

    /**
     * A handshake as Jetty reads it. Jetty does not take {@code Upgrade} as the list that it is, and fails on an address with characters that
     * browsers send and {@link java.net.URI} refuses, such as {@code |}. No handler asks for the address again.
     */
    private static final class Handshake extends Request.Wrapper {
        private static final HttpURI ADDRESS = HttpURI.from("http://localhost/");

        private final HttpFields headers;

        Handshake(Request request) {
            super(request);
            headers = HttpFields.build(request.getHeaders()).put(HttpHeader.UPGRADE, "websocket");
        }

        @Override
        public HttpFields getHeaders() {
            return headers;
        }

        @Override
        public HttpURI getHttpURI() {
            return ADDRESS;
        }
    }

    /** Tells the clients that the node stops, and gives them a moment to hear it. */
    void closeAll() {
        open.forEach(connection -> connection.close(WebSocketClosing.STOPPING, "the node is stopping"));
        for (int check = 0; check < CLOSE_CHECKS_MAX && !open.isEmpty(); check++) {
            LockSupport.parkNanos(CLOSE_CHECK_NANOS);
        }
    }
}
