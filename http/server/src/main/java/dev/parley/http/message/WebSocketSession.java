package dev.parley.http.message;

/** The sending half of a WebSocket connection. Any thread. */
public interface WebSocketSession {
    /**
     * Sends a text message and returns when it is handed to the network.
     *
     * @return false when the connection is broken, or the client took nothing for {@code patienceMillis}
     */
    boolean send(String message, long patienceMillis);

    /** Sends a part of a text message, as {@link #send} does. No other message may be sent before the last part. */
    boolean sendPart(String part, boolean last, long patienceMillis);

    /** Sends a binary message without waiting for it. The connection ends when it cannot be sent. */
    void offer(byte[] message);

    /** Asks the client for a sign of life, see {@link WebSocketHandler#pong}. */
    void ping();

    /**
     * Sends a close frame and ends the connection; at once, when the client does not listen. Only the first call counts, because a
     * second close frame would cut the connection before the first one has left.
     */
    void close(int code, String reason);

    /** Whether either side has begun to close the connection. The close frame is on its way and must not be cut off. */
    boolean isClosing();

    /**
     * Ends the connection without a close frame. Does nothing when a close has begun: a client that does not take the close frame is
     * ended by the connection's idle limit.
     */
    void cut();
}
