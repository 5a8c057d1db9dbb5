package dev.parley.http.cli.bench.load;

import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.client.SharedJson;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Changes the configuration that a {@link PollingFleet} follows: two layers of 50 entries and one secret, about 4 kB in a response. */
final class FleetConfig implements AutoCloseable {
    private static final String APPLICATION = "bench-fleet";
    private static final String PROFILE = "prod";

    private static final String LAYER = APPLICATION + "/" + PROFILE + "/";
    private static final int ENTRIES_PER_LAYER = 50;

    /** Sorts last in the last layer, so a client finds the version at the end of a response. */
    private static final String VERSION_PATH = LAYER + "version";

    private static final List<String> OTHER_PATHS = Stream.of(APPLICATION + "/_base/base", LAYER + "setting")
            .flatMap(stem -> IntStream.range(0, ENTRIES_PER_LAYER).mapToObj(number -> stem + number))
            .toList();

    private static final String SECRET_PATH = LAYER + "password";
    private static final String RELEASES = "/v1/config-releases";
    private static final String REASON = "parley bench rejects every roll-out";
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final HttpClient http;
    private final InetSocketAddress node;
    private final BenchAccess access;

    /** Requests are sent one after the other, so that they need only one connection. */
    private CompletableFuture<?> lastRequest = CompletableFuture.completedFuture("");

    FleetConfig(InetSocketAddress node, BenchAccess access) {
        this.node = node;
        this.access = access;
        HttpClient.Builder client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1);
        access.tls().ifPresent(client::sslContext);
        http = client.build();
    }

    static String pollPath(String client) {
        return "/v1/config-apps/" + APPLICATION + "?as=layers&secrets=open&profiles=" + PROFILE + "&client=" + client;
    }

    void create(String version) throws IOException {
        ObjectNode release = changeTo(version);
        release.withArray("changes")
                .addObject()
                .put("path", SECRET_PATH)
                .put("value", sealIfPossible("the value of a secret"));
        for (String path : OTHER_PATHS) {
            release.withArray("changes").addObject().put("path", path).put("value", "the value of a setting");
        }
        post(RELEASES, release);
        await();
    }

    /** A node without a key for secrets can still be measured, with a plain value. */
    private String sealIfPossible(String secret) throws IOException {
        ObjectNode body = Endpoint.JSON.createObjectNode().put("layer", LAYER).put("value", secret);
        var sealing = http.sendAsync(request("/v1/config-seals", body), HttpResponse.BodyHandlers.ofString());
        lastRequest = sealing;
        await();
        JsonNode response = SharedJson.read(sealing.join().body().getBytes(StandardCharsets.UTF_8));
        if (!response.has("sealed") && !response.path("type").asString("").endsWith(":key-missing")) {
            throw new IOException("the node refused to seal a secret: " + response);
        }
        return response.path("sealed").asString(secret);
    }

    void change(String version) {
        post(RELEASES, changeTo(version));
    }

    void startRollout(String version) {
        ObjectNode rollout = changeTo(version);
        rollout.putArray("stages").addObject().put("percent", 100).put("for", "5m");
        post("/v1/config-rollouts", rollout);
    }

    CompletableFuture<?> reject(String client, String session, String etag) {
        send(request(pollPath(client))
                .header("Parley-Session", session)
                .header("Parley-Verdict", "rejected")
                .header("Parley-Reason", REASON.replace(" ", "%20"))
                .header("If-None-Match", etag)
                .build());
        return lastRequest;
    }

    void delete() throws IOException {
        ObjectNode release = Endpoint.JSON.createObjectNode();
        ArrayNode changes = release.putArray("changes");
        Stream.concat(OTHER_PATHS.stream(), Stream.of(SECRET_PATH, VERSION_PATH))
                .forEach(path -> changes.addObject().put("path", path).put("delete", true));
        post(RELEASES, release);
        await();
    }

    private static ObjectNode changeTo(String version) {
        ObjectNode body = Endpoint.JSON.createObjectNode();
        body.putArray("changes").addObject().put("path", VERSION_PATH).put("value", version);
        return body;
    }

    private HttpRequest.Builder request(String path) {
        String scheme = access.tls().isPresent() ? "https://" : "http://";
        var request = HttpRequest.newBuilder(URI.create(scheme + node.getHostString() + ":" + node.getPort() + path))
                .timeout(TIMEOUT);
        access.addTo(request);
        return request;
    }

    private HttpRequest request(String path, ObjectNode body) {
        return request(path)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(body.toString()))
                .build();
    }

    private void post(String path, ObjectNode body) {
        send(request(path, body));
    }

    private void send(HttpRequest request) {
        lastRequest = lastRequest
                .thenCompose(previous -> http.sendAsync(request, HttpResponse.BodyHandlers.ofString()))
                .thenAccept(response -> {
                    if (response.statusCode() / 100 != 2) {
                        throw new CompletionException(
                                new IOException(request.uri().getPath() + " was refused: " + response.body()));
                    }
                });
    }

    void requireNoFailure() throws IOException {
        if (lastRequest.isDone()) {
            await();
        }
    }

    private void await() throws IOException {
        try {
            lastRequest.join();
        } catch (CompletionException failure) {
            throw new IOException("the configuration cannot be changed: " + failure.getCause(), failure);
        }
    }

    @Override
    public void close() {
        http.shutdownNow();
    }
}
