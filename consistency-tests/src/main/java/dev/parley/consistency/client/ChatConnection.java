package dev.parley.consistency.client;

import dev.parley.consistency.json.Json;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** The WebSocket of one user in a chat room, which notes what the node says about that user's own presence. */
public final class ChatConnection implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private final WebSocket socket;
    private final Frames frames;

    private ChatConnection(WebSocket socket, Frames frames) {
        this.socket = socket;
        this.frames = frames;
    }

    /** Returns the connection once the node has sent the room's history, and so counts the user as present. */
    public static Optional<ChatConnection> open(HttpClient http, NodeClient node, String room, String user) {
        var frames = new Frames(user);
        URI url = URI.create(
                node.base().toString().replaceFirst("(?i)^http", "ws") + "/v1/chat/rooms/" + room + "/ws?user=" + user);
        CompletableFuture<WebSocket> opening = node.credentials()
                .authorize(http.newWebSocketBuilder().connectTimeout(TIMEOUT))
                .buildAsync(url, frames);
        if (completes(opening) && completes(frames.history)) {
            return Optional.of(new ChatConnection(opening.join(), frames));
        }
        var unused = opening.thenAccept(WebSocket::abort);
        return Optional.empty();
    }

    /** Whether a frame has said that this connection's own user has left. */
    public boolean hasReportedLeft() {
        return frames.hasReportedLeft;
    }

    /** Whether the node still answers on this connection. Call it once. */
    public boolean isOpen() {
        return completes(socket.sendPing(ByteBuffer.allocate(0))) && completes(frames.pong) && !frames.closed.isDone();
    }

    /** Closes the connection, and returns whether the node has confirmed that. */
    public boolean leave() {
        return completes(socket.sendClose(WebSocket.NORMAL_CLOSURE, "")) && completes(frames.closed);
    }

    @Override
    public void close() {
        socket.abort();
    }

    private static boolean completes(CompletableFuture<?> step) {
        try {
            step.get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
            return true;
        } catch (ExecutionException | TimeoutException failed) {
            return false;
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private static final class Frames implements WebSocket.Listener {
        private final String user;
        private final StringBuilder partial = new StringBuilder();
        private final CompletableFuture<Boolean> history = new CompletableFuture<>();
        private final CompletableFuture<Boolean> pong = new CompletableFuture<>();
        private final CompletableFuture<Boolean> closed = new CompletableFuture<>();
        private volatile boolean hasReportedLeft;

        Frames(String user) {
            this.user = user;
        }

        @Override
        public CompletionStage<?> onText(WebSocket socket, CharSequence text, boolean isLast) {
            partial.append(text);
            if (isLast) {
                Json frame = EventStream.parse(partial.toString());
                partial.setLength(0);
                if (frame.get("type").asText().equals("history")) {
                    history.complete(true);
                } else if (frame.get("left").asText().equals(user)) {
                    hasReportedLeft = true;
                }
            }
            return WebSocket.Listener.super.onText(socket, text, isLast);
        }

        @Override
        public CompletionStage<?> onPong(WebSocket socket, ByteBuffer message) {
            pong.complete(true);
            return WebSocket.Listener.super.onPong(socket, message);
        }

        @Override
        public CompletionStage<?> onClose(WebSocket socket, int status, String reason) {
            closed.complete(true);
            return WebSocket.Listener.super.onClose(socket, status, reason);
        }
    }
}
