package dev.parley.http.cli.training;

import dev.parley.http.cli.bench.load.BenchAccess;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Resumes watches over WebSockets. In a rolling restart, a node receives the watches of the next node seconds after its own start, so the
 * JVM has no time to find out that this code is hot.
 */
final class ResumedWatches implements WebSocket.Listener {
    private static final String KEY = "train-watched";
    private static final int WATCHES_PER_SOCKET = 100;
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final CompletableFuture<Integer> caughtUp = new CompletableFuture<>();
    private int messages;

    private ResumedWatches() {}

    static void repeat(String url, BenchAccess access, Duration time) throws IOException {
        HttpClient.Builder client = HttpClient.newBuilder();
        access.tls().ifPresent(client::sslContext);
        HttpClient http = client.build();
        URI address = URI.create(url.replaceFirst("http", "ws") + "/v1/watch/ws");
        HttpRequest.Builder put = HttpRequest.newBuilder(URI.create(url + "/v1/kv/" + KEY))
                .timeout(TIMEOUT)
                .PUT(HttpRequest.BodyPublishers.ofString("x"));
        access.forEachHeader(put::header);
        try {
            http.sendAsync(put.build(), HttpResponse.BodyHandlers.discarding()).join();
            for (long end = System.nanoTime() + time.toNanos(); System.nanoTime() - end < 0; ) {
                WebSocket.Builder socket = http.newWebSocketBuilder().connectTimeout(TIMEOUT);
                access.forEachHeader(socket::header);
                var watches = new ResumedWatches();
                watches.resume(socket.buildAsync(address, watches).join());
            }
        } catch (CompletionException failure) {
            throw new IOException("the watches did not resume: " + failure.getCause(), failure);
        } finally {
            http.shutdownNow();
        }
    }

    private void resume(WebSocket socket) {
        try {
            for (int id = 1; id <= WATCHES_PER_SOCKET; id++) {
                socket.sendText("{\"create\":{\"id\":" + id + ",\"prefix\":\"" + KEY + "\",\"from\":1}}", true)
                        .join();
            }
            caughtUp.orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
        } finally {
            socket.abort();
        }
    }

    /** Each watch gets a confirmation and one event. */
    @Override
    public @Nullable CompletionStage<?> onText(WebSocket socket, CharSequence part, boolean last) {
        if (last && ++messages == 2 * WATCHES_PER_SOCKET) {
            caughtUp.complete(messages);
        }
        socket.request(1);
        return null;
    }
}
