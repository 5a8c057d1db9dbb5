package dev.parley.consistency.client;

import dev.parley.consistency.cluster.ClusterCredentials;
import dev.parley.consistency.cluster.Machine;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpResponse.BodySubscribers;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Sends requests to one node, each exactly once. It does not repeat or redirect requests, because the history of a run must show what happened. Safe for use by
 * many threads.
 */
public final class NodeClient implements AutoCloseable {
    static {
        // Without these, the client of the JDK would send some requests a second time.
        System.setProperty("jdk.httpclient.disableRetryConnect", "true");
        System.setProperty("jdk.httpclient.enableAllMethodRetry", "false");
    }

    /** The beginning of the error when a connection was accepted and then broke. */
    public static final String CONNECTION_LOST = "connection lost";

    private final String name;
    private final URI base;
    private final ClusterCredentials credentials;
    private final Duration timeout;
    private final Api api;
    private final HttpClient http;
    private final Optional<RequestLog> log;

    /** @param timeout how long to wait for an answer; after it the outcome of a write is unknown */
    public NodeClient(Machine machine, Duration timeout) {
        this(machine, machine.credentials(), timeout);
    }

    /** Creates a client that uses the given credentials instead of those of the machine's cluster. */
    public NodeClient(Machine machine, ClusterCredentials credentials, Duration timeout) {
        this(
                machine.name(),
                machine.url(),
                credentials,
                timeout,
                Api.PARLEY,
                credentials
                        .httpClient()
                        .version(HttpClient.Version.HTTP_1_1)
                        .connectTimeout(timeout.compareTo(Duration.ofSeconds(2)) < 0 ? timeout : Duration.ofSeconds(2))
                        .followRedirects(HttpClient.Redirect.NEVER)
                        .build(),
                Optional.empty());
    }

    private NodeClient(
            String name,
            URI base,
            ClusterCredentials credentials,
            Duration timeout,
            Api api,
            HttpClient http,
            Optional<RequestLog> log) {
        this.name = name;
        this.base = base;
        this.credentials = credentials;
        this.timeout = timeout;
        this.api = api;
        this.http = http;
        this.log = log;
    }

    /** Returns a client of the same node by another API. It has the same connections, and is closed with this client. */
    public NodeClient by(Api other) {
        return other == api ? this : new NodeClient(name, base, credentials, timeout, other, http, log);
    }

    /** Returns a client of the same node with another timeout. It has the same connections, and is closed with this client. */
    public NodeClient withTimeout(Duration other) {
        return new NodeClient(name, base, credentials, other, api, http, log);
    }

    /** Returns a client of the same node that notes its requests in a log. It has the same connections, and is closed with this client. */
    public NodeClient loggingTo(RequestLog requests) {
        return new NodeClient(name, base, credentials, timeout, api, http, Optional.of(requests));
    }

    /** The API by which workloads that know several ask the node. */
    public Api api() {
        return api;
    }

    public String name() {
        return name;
    }

    public URI base() {
        return base;
    }

    public ClusterCredentials credentials() {
        return credentials;
    }

    private HttpRequest.Builder request(String path) {
        return credentials.authorize(HttpRequest.newBuilder(URI.create(base + path)));
    }

    /** Sends a request without a body. {@code path} is the encoded path with the query. */
    public Reply send(String method, String path) {
        return send(method, path, Map.of(), "");
    }

    /** Sends a request. */
    public Reply send(String method, String path, Map<String, String> headers, String body) {
        HttpRequest.Builder request = request(path).timeout(timeout);
        headers.forEach(request::header);
        boolean bodiless = method.equals("GET") || method.equals("DELETE");
        request.method(method, bodiless ? BodyPublishers.noBody() : BodyPublishers.ofString(body));
        Optional<RequestLog.Entry> entry =
                log.map(requests -> requests.begin(name, method + " " + path, headers, body));
        Reply reply = exchange(request.build(), BodyHandlers.ofByteArray(), bytes -> bytes);
        entry.ifPresent(sent -> sent.complete(reply));
        return reply;
    }

    /**
     * Saves the body of a successful answer to a file. The returned answer then has no body.
     *
     * @param idleTimeout how long the node may be silent; after that, or if the answer breaks off, the reply is lost and the file incomplete
     */
    public Reply save(String path, Path file, Duration idleTimeout) {
        HttpRequest request = request(path).timeout(idleTimeout).build();
        BodyHandler<InputStream> streamed = BodyHandlers.ofInputStream();
        BodyHandler<Body> handler = head -> head.statusCode() == 200
                ? BodySubscribers.mapping(streamed.apply(head), Body.Streamed::new)
                : BodySubscribers.mapping(BodySubscribers.ofByteArray(), Body.Whole::new);
        return exchange(request, handler, body -> switch (body) {
            case Body.Whole(byte[] bytes) -> bytes;
            case Body.Streamed(InputStream stream) -> {
                Download.copy(stream, file, idleTimeout);
                yield new byte[0];
            }
        });
    }

    /** Opens a stream of server-sent events, which one thread of the executor then reads. Returns nothing if the node does not open it. */
    public Optional<LiveStream> events(String path, Executor reader) {
        HttpRequest request = request(path).timeout(timeout).build();
        return logged("GET " + path, "", () -> inTime(
                        http.sendAsync(request, BodyHandlers.ofInputStream()).thenApply(response -> {
                            LiveStream stream = LiveStream.ofEvents(response.body(), reader);
                            return Optional.of(stream).filter(open -> response.statusCode() == 200);
                        }))
                .flatMap(stream -> stream));
    }

    /** Opens a WebSocket, and sends one message. Returns nothing if the node does not open it. */
    public Optional<LiveStream> socket(String path, String message) {
        URI url = URI.create(base.toString().replaceFirst("(?i)^http", "ws") + path);
        return logged(
                "WebSocket " + path,
                message,
                () -> inTime(LiveStream.ofSocket(
                        credentials.authorize(http.newWebSocketBuilder().connectTimeout(timeout)), url, message)));
    }

    private Optional<LiveStream> logged(String line, String message, Supplier<Optional<LiveStream>> open) {
        Optional<RequestLog.Entry> entry = log.map(requests -> requests.begin(name, line, Map.of(), message));
        Optional<LiveStream> stream = open.get();
        entry.ifPresent(sent -> sent.open(stream));
        return stream;
    }

    private <T> Optional<T> inTime(CompletableFuture<T> opening) {
        return opening.orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
                .thenApply(Optional::of)
                .exceptionally(failure -> Optional.empty())
                .join();
    }

    private sealed interface Body {
        record Whole(byte[] bytes) implements Body {}

        record Streamed(InputStream stream) implements Body {}
    }

    /** Processes a body. */
    private interface BodyReader<T> {
        byte[] read(T body) throws IOException;
    }

    private <T> Reply exchange(HttpRequest request, BodyHandler<T> handler, BodyReader<T> reader) {
        try {
            HttpResponse<T> response = http.send(request, handler);
            Map<String, String> received = new HashMap<>();
            response.headers().map().forEach((header, values) -> received.put(header, values.getFirst()));
            return new Reply.Answer(response.statusCode(), received, reader.read(response.body()));
        } catch (ConnectException | HttpConnectTimeoutException notConnected) {
            return new Reply.Lost(false, "not connected");
        } catch (HttpTimeoutException slow) {
            return new Reply.Lost(true, "timeout");
        } catch (IOException broken) {
            return new Reply.Lost(true, CONNECTION_LOST + ": " + broken.getMessage());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return new Reply.Lost(true, "interrupted");
        }
    }

    /** Returns the URL path of a key. */
    public static String key(String key) {
        return "/v1/kv/" + encode(key).replace("%2F", "/");
    }

    /** Percent-encodes for a query or a path. */
    public static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }

    @Override
    public void close() {
        http.shutdownNow();
    }
}
