package dev.parley.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** A node that does with one request after the other what a test says, and remembers them. */
final class FakeNode implements AutoCloseable {
    private final HttpServer server;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Queue<Answer> answers = new ArrayDeque<>();
    final List<Asked> asked = new CopyOnWriteArrayList<>();

    /** Method and target, without the timeout that every request has, and one header. */
    record Asked(String request, String idempotencyKey, String client, String authorization) {}

    @FunctionalInterface
    interface Answer {
        void to(HttpExchange exchange) throws IOException;
    }

    private FakeNode(HttpServer server, List<Answer> answers) {
        this.server = server;
        this.answers.addAll(answers);
    }

    /** @param answers in turn; the last one again and again */
    static FakeNode start(Answer... answers) {
        try {
            HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
            FakeNode node = new FakeNode(server, List.of(answers));
            server.setExecutor(node.threads);
            server.createContext("/", node::answer);
            server.createContext("/readyz", of(200, "")::to);
            server.start();
            return node;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    static Answer of(int status, String body) {
        return exchange -> {
            exchange.getRequestBody().readAllBytes();
            exchange.sendResponseHeaders(status, body.isEmpty() ? -1 : body.length());
            exchange.getResponseBody().write(body.getBytes(UTF_8));
            exchange.close();
        };
    }

    static Answer problem(int status, String type) {
        return of(status, "{\"type\":\"urn:parley:problem:" + type + "\",\"title\":\"t\",\"detail\":\"d\"}");
    }

    /** Reads the request and hangs up. */
    static Answer broken() {
        return exchange -> {
            exchange.getRequestBody().readAllBytes();
            exchange.close();
        };
    }

    /** Sends these events and hangs up. */
    static Answer events(String text) {
        return exchange -> {
            exchange.getResponseHeaders().set("Content-Type", "text/event-stream");
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(text.getBytes(UTF_8));
            exchange.close();
        };
    }

    private void answer(HttpExchange exchange) throws IOException {
        Answer next;
        synchronized (answers) {
            next = answers.size() > 1 ? answers.remove() : answers.element();
        }
        var headers = exchange.getRequestHeaders();
        asked.add(new Asked(
                exchange.getRequestMethod() + " "
                        + exchange.getRequestURI().toString().replaceFirst("[?&]timeout=\\d+ms", ""),
                String.valueOf(headers.getFirst("Idempotency-Key")),
                String.valueOf(headers.getFirst("Parley-Client")),
                String.valueOf(headers.getFirst("Authorization"))));
        next.to(exchange);
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    List<String> requests() {
        return asked.stream().map(Asked::request).toList();
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
