package dev.parley.consistency.client;

import dev.parley.consistency.cluster.ClusterCredentials;
import dev.parley.consistency.json.Json;
import dev.parley.consistency.json.JsonParser;
import dev.parley.consistency.json.JsonSyntaxException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** Reads streams of events. Messages that arrived before a connection broke are kept. */
public final class EventStream implements AutoCloseable {
    private final ClusterCredentials credentials;
    private final HttpClient http;

    public EventStream(ClusterCredentials credentials) {
        this.credentials = credentials;
        this.http = credentials
                .httpClient()
                .version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(Duration.ofSeconds(2))
                .build();
    }

    /** A message; {@code name} and {@code id} are empty when it had none. */
    public record Message(String name, String id, Json.Obj data) {}

    /**
     * The result of one connection.
     *
     * @param status of the answer; 0 when there was none
     * @param refusal the body of an answer whose status is not 200
     */
    public record Session(int status, List<Message> messages, Json refusal) {
        public Session {
            messages = List.copyOf(messages);
        }
    }

    /** How messages follow each other in a stream. */
    @FunctionalInterface
    public interface Format {
        /** Reads until {@code last} accepts a message, or the stream ends. */
        void read(BufferedReader lines, Predicate<Message> last) throws IOException;
    }

    /** Reads server-sent events until {@code last} accepts a message, the stream ends, or the time is over. */
    public Session read(URI url, Map<String, String> headers, Duration time, Predicate<Message> last) {
        HttpRequest.Builder request = HttpRequest.newBuilder(url);
        headers.forEach(request::header);
        return read(request, EventStream::serverSentEvents, time, last);
    }

    /** As {@link #read(URI, Map, Duration, Predicate)}, in another format. */
    public Session read(HttpRequest.Builder request, Format format, Duration time, Predicate<Message> last) {
        credentials.authorize(request).timeout(time.plusSeconds(2));
        List<Message> messages = new ArrayList<>();
        int status = 0;
        try {
            HttpResponse<InputStream> response = http.send(request.build(), HttpResponse.BodyHandlers.ofInputStream());
            status = response.statusCode();
            try (InputStream body = response.body()) {
                if (status != 200) {
                    return new Session(
                            status, List.of(), parse(new String(body.readAllBytes(), StandardCharsets.UTF_8)));
                }
                CompletableFuture.delayedExecutor(time.toMillis(), TimeUnit.MILLISECONDS)
                        .execute(() -> closeQuietly(body));
                format.read(new BufferedReader(new InputStreamReader(body, StandardCharsets.UTF_8)), message -> {
                    messages.add(message);
                    return last.test(message);
                });
            }
        } catch (IOException brokenOrOver) {
            // The messages that arrived are returned.
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        return new Session(status, messages, Json.NULL);
    }

    static void serverSentEvents(BufferedReader lines, Predicate<Message> last) throws IOException {
        String name = "";
        String id = "";
        String data = "";
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            if (line.startsWith("event: ")) {
                name = line.substring(7);
            } else if (line.startsWith("id: ")) {
                id = line.substring(4);
            } else if (line.startsWith("data: ")) {
                data = line.substring(6);
            } else if (line.isEmpty() && !data.isEmpty()) {
                if (parse(data) instanceof Json.Obj object && last.test(new Message(name, id, object))) {
                    return;
                }
                name = "";
                id = "";
                data = "";
            }
        }
    }

    /** The JSON null when it was cut off. */
    public static Json parse(String text) {
        try {
            return JsonParser.parse(text);
        } catch (JsonSyntaxException cut) {
            return Json.NULL;
        }
    }

    static void closeQuietly(InputStream body) {
        try {
            body.close();
        } catch (IOException closed) {
            // It was closed already.
        }
    }

    @Override
    public void close() {
        http.shutdownNow();
    }
}
