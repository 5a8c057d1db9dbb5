package dev.parley.consistency.service;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.parley.consistency.cluster.ClusterException;
import dev.parley.consistency.json.Json;
import dev.parley.consistency.json.JsonParser;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.function.Function;

/** An HTTP server that passes the JSON body of each request to a function, on a thread of its own. */
public final class JsonServer implements AutoCloseable {

    public record Response(int status, Json body) {
        public static Response of(int status) {
            return new Response(status, new Json.Obj(Map.of()));
        }
    }

    private final HttpServer server;

    public JsonServer(InetSocketAddress address, Function<Json, Response> handler) {
        try {
            server = HttpServer.create(address, 0);
        } catch (IOException notBound) {
            throw new ClusterException("the service cannot listen on " + address, notBound);
        }
        server.createContext("/", exchange -> serve(exchange, handler));
        server.setExecutor(Thread::startVirtualThread);
        server.start();
    }

    private static void serve(HttpExchange exchange, Function<Json, Response> handler) throws IOException {
        try (exchange) {
            String request = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            Response response = handler.apply(JsonParser.parse(request));
            byte[] body = response.body().text().getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(response.status(), body.length);
            exchange.getResponseBody().write(body);
        }
    }

    public int port() {
        return server.getAddress().getPort();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
