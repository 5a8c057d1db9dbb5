package dev.parley.consistency.client;

import dev.parley.consistency.json.Json;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.stream.Stream;

/** A stream of server-sent events or a WebSocket that collects its messages in the background, while its client sends other requests. */
public final class LiveStream implements AutoCloseable {
    private final List<EventStream.Message> messages = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Boolean> ended = new CompletableFuture<>();

    private LiveStream() {}

    /** Reads the body of a response with server-sent events. */
    static LiveStream ofEvents(InputStream body, Executor thread) {
        var stream = new LiveStream();
        var unused = stream.ended.thenRun(() -> EventStream.closeQuietly(body));
        thread.execute(() -> {
            try (var lines = new BufferedReader(new InputStreamReader(body, StandardCharsets.UTF_8))) {
                EventStream.serverSentEvents(lines, stream::addAndCheckEnd);
            } catch (IOException brokenOrClosed) {
                // The messages that arrived are kept.
            } finally {
                stream.close();
            }
        });
        return stream;
    }

    /** Opens a WebSocket, and sends its first message. A message of the node is named after its kind, like a server-sent event. */
    static CompletableFuture<LiveStream> ofSocket(WebSocket.Builder builder, URI url, String message) {
        var stream = new LiveStream();
        return builder.buildAsync(url, stream.new Frames()).thenCompose(socket -> {
            var unused = stream.ended.thenRun(socket::abort);
            return socket.sendText(message, true).thenApply(sent -> stream);
        });
    }

    private boolean addAndCheckEnd(EventStream.Message message) {
        messages.add(message);
        return Set.of("closing", "lagged", "cancelled").contains(message.name());
    }

    public List<EventStream.Message> messages() {
        return List.copyOf(messages);
    }

    public boolean hasEnded() {
        return ended.isDone();
    }

    @Override
    public void close() {
        ended.complete(true);
    }

    private final class Frames implements WebSocket.Listener {
        private final StringBuilder partial = new StringBuilder();

        @Override
        public CompletionStage<?> onText(WebSocket socket, CharSequence text, boolean isLast) {
            partial.append(text);
            if (isLast && EventStream.parse(partial.toString()) instanceof Json.Obj frame) {
                String name = Stream.of("created", "bookmark", "cancelled")
                        .filter(frame::has)
                        .findFirst()
                        .orElse("");
                partial.setLength(0);
                if (addAndCheckEnd(new EventStream.Message(name, "", frame))) {
                    close();
                }
            }
            return WebSocket.Listener.super.onText(socket, text, isLast);
        }

        @Override
        public CompletionStage<?> onClose(WebSocket socket, int status, String reason) {
            close();
            return WebSocket.Listener.super.onClose(socket, status, reason);
        }

        @Override
        public void onError(WebSocket socket, Throwable error) {
            close();
        }
    }
}
