package dev.parley.cluster;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.parley.http.cli.shared.client.Endpoint;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import tools.jackson.databind.JsonNode;

/** A service outside of the cluster that processes of kind {@code callback} and {@code cron} call. */
final class CalledService implements AutoCloseable {
    private final List<JsonNode> calls = new CopyOnWriteArrayList<>();
    private final HttpClient http = HttpClient.newHttpClient();
    private final HttpServer server;
    private final URI cluster;
    private volatile String lease = "";

    /** @param cluster where it is granted its leases */
    CalledService(URI cluster) {
        this.cluster = cluster;
        try {
            server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        } catch (IOException notStarted) {
            throw new UncheckedIOException(notStarted);
        }
        server.createContext("/", this::handle);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.start();
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort() + "/";
    }

    private void handle(HttpExchange exchange) throws IOException {
        JsonNode call = Endpoint.JSON.readTree(exchange.getRequestBody());
        String answer =
                switch (call.path("action").asString()) {
                    case "start" -> "{\"lease\":\"" + granted() + "\"}";
                    case "stop" ->
                        "{\"state_base64\":\""
                                + Base64.getEncoder()
                                        .encodeToString(
                                                call.path("token").asString().getBytes(StandardCharsets.UTF_8))
                                + "\"}";
                    default -> "{}";
                };
        calls.add(call);
        byte[] bytes = answer.getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(200, bytes.length);
        exchange.getResponseBody().write(bytes);
        exchange.close();
    }

    private String granted() throws IOException {
        HttpRequest request = HttpRequest.newBuilder(cluster.resolve("/v1/leases"))
                .POST(HttpRequest.BodyPublishers.ofString("{\"ttl\":\"1h\"}"))
                .build();
        try {
            lease = Endpoint.JSON
                    .readTree(http.send(request, HttpResponse.BodyHandlers.ofString())
                            .body())
                    .path("id")
                    .asString();
            return lease;
        } catch (InterruptedException interrupted) {
            throw new IllegalStateException(interrupted);
        }
    }

    /** The one it was granted last. */
    String lease() {
        return lease;
    }

    /** In the order in which they were answered. */
    List<JsonNode> calls(String action) {
        return calls.stream()
                .filter(call -> call.path("action").asString().equals(action))
                .toList();
    }

    @Override
    public void close() {
        server.stop(0);
        http.close();
    }
}
