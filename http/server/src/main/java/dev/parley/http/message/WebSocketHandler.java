package dev.parley.http.message;

import java.time.Duration;

/**
 * Serves one WebSocket connection. One call comes at a time; while it blocks, no further message of the client is read, and other
 * connections go on.
 */
public interface WebSocketHandler {
    /**
     * What a connection may do.
     *
     * @param messageBytesMax of one message of the client; a larger one ends the connection with code 1009
     * @param idleMax after which a silent connection is closed
     */
    record Limits(int messageBytesMax, Duration idleMax) {}

    Limits limits();

    /** Whether no call waits for a disk or the network. The server then calls the handler on the thread that reads from all clients. */
    default boolean neverBlocks() {
        return false;
    }

    void opened(WebSocketSession session);

    /** @throws WebSocketClosing to end the connection */
    void text(String message);

    /** @throws WebSocketClosing to end the connection */
    void binary(byte[] message);

    /** The client answered a ping. */
    default void pong() {}

    /** Called once, also when the connection broke. */
    void closed();
}
