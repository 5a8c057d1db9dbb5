package dev.parley.http.message;

import java.util.Base64;
import java.util.Optional;

/** The request that turns a connection into a WebSocket, RFC 6455 section 4.2.1. */
public final class WebSocketHandshake {
    private static final String VERSION = "Sec-WebSocket-Version";
    private static final int KEY_BYTES = 16;

    private WebSocketHandshake() {}

    /** Whether a request asks for a WebSocket. */
    public static boolean isIn(Request request) {
        return request.method().equals("GET") && request.lists("Upgrade", "websocket");
    }

    /** @throws Problem when the request is no handshake, or a malformed one */
    static void require(Request request) {
        if (!isIn(request)) {
            throw Problem.header(
                    "Upgrade",
                    "This endpoint accepts only WebSocket connections. Send a handshake with Upgrade: websocket.");
        }
        if (!request.lists("Connection", "Upgrade")) {
            throw Problem.header("Connection", "A WebSocket handshake must include the header Connection: Upgrade.");
        }
        if (!request.header(VERSION).equals(Optional.of("13"))) {
            throw Problem.header(VERSION, "Only version 13 of the WebSocket protocol is supported.")
                    .withHeader(VERSION, "13");
        }
        if (request.header("Sec-WebSocket-Key")
                .filter(WebSocketHandshake::isKey)
                .isEmpty()) {
            throw Problem.header("Sec-WebSocket-Key", "Sec-WebSocket-Key must be 16 bytes, encoded in base64.");
        }
    }

    private static boolean isKey(String text) {
        try {
            return Base64.getDecoder().decode(text).length == KEY_BYTES;
        } catch (IllegalArgumentException malformed) {
            return false;
        }
    }
}
