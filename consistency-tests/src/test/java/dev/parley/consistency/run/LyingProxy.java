package dev.parley.consistency.run;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.cluster.Machine;
import dev.parley.consistency.json.Json;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Forwards HTTP, streams and WebSockets to a real node, and plays a bug by changing requests or responses. */
final class LyingProxy implements AutoCloseable {
    private static final Set<String> HOP_HEADERS =
            Set.of("host", "content-length", "connection", "transfer-encoding", "upgrade");

    /** Changes the exchanges whose method and target match a pattern, such as {@code PUT /v1/kv/.*}. */
    record Lie(String pattern, Consumer<Exchange> before, Consumer<Exchange> after) {
        static final Lie NONE = request("", exchange -> {});

        static Lie request(String pattern, Consumer<Exchange> change) {
            return new Lie(pattern, change, exchange -> {});
        }

        /** In a stream, the change applies to each event. */
        static Lie response(String pattern, Consumer<Exchange> change) {
            return new Lie(pattern, exchange -> {}, change);
        }
    }

    final class Exchange {
        String method;
        String target;
        final Map<String, String> headers = new HashMap<>();
        String body;
        int status;
        final Map<String, String> responseHeaders = new HashMap<>();
        String response;
        boolean hidesDisconnect;

        /** Sends a request of the proxy's own. */
        Json ask(String ownMethod, String ownTarget) {
            return direct.send(ownMethod, ownTarget).json();
        }

        /** Keeps the request away from the node. */
        void swallow() {
            method = "GET";
            target = "/livez";
        }
    }

    private final NodeClient direct;
    private final Lie lie;
    private final ServerSocket listener = new ServerSocket(0, 128, InetAddress.getLoopbackAddress());
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

    LyingProxy(Machine node, Lie lie) throws IOException {
        this.direct = new NodeClient(node, Duration.ofSeconds(30));
        this.lie = lie;
        var unused = threads.submit(() -> {
            while (true) {
                Socket client = listener.accept();
                threads.execute(() -> serve(client));
            }
        });
    }

    URI url() {
        return URI.create("http://127.0.0.1:" + listener.getLocalPort());
    }

    private void serve(Socket client) {
        try (client) {
            client.setTcpNoDelay(true);
            var in = new BufferedInputStream(client.getInputStream());
            boolean isOpen = true;
            while (isOpen) {
                String head = readBlock(in, "\r\n\r\n");
                Exchange exchange = parse(head, in);
                isOpen = exchange.headers.containsKey("upgrade")
                        ? tunnel(head, in, client)
                        : forward(exchange, in, client);
            }
        } catch (IOException | InterruptedException ended) {
            // The client has gone, or the proxy is closing.
        }
    }

    private static String readBlock(InputStream in, String end) throws IOException {
        var block = new StringBuilder();
        while (block.indexOf(end, Math.max(0, block.length() - end.length())) < 0) {
            int next = in.read();
            if (next < 0) {
                throw new EOFException();
            }
            block.append((char) next);
        }
        return block.toString();
    }

    private Exchange parse(String head, InputStream in) throws IOException {
        var exchange = new Exchange();
        String[] request = head.split(" ", 3);
        exchange.method = request[0];
        exchange.target = request[1];
        head.strip()
                .lines()
                .skip(1)
                .map(line -> line.split(":", 2))
                .forEach(header -> exchange.headers.put(header[0].toLowerCase(Locale.ROOT), header[1].strip()));
        int length = Integer.parseInt(exchange.headers.getOrDefault("content-length", "0"));
        exchange.body = new String(in.readNBytes(length), ISO_8859_1);
        return exchange;
    }

    private boolean tunnel(String head, InputStream in, Socket client) throws IOException {
        try (var node = new Socket(direct.base().getHost(), direct.base().getPort())) {
            node.getOutputStream().write(head.getBytes(ISO_8859_1));
            var unused = threads.submit(() -> in.transferTo(node.getOutputStream()));
            node.getInputStream().transferTo(client.getOutputStream());
        }
        return false;
    }

    /** Returns whether the connection can carry another request. */
    private boolean forward(Exchange exchange, InputStream in, Socket client) throws IOException, InterruptedException {
        OutputStream out = client.getOutputStream();
        Lie applied = (exchange.method + " " + exchange.target).matches(lie.pattern()) ? lie : Lie.NONE;
        applied.before().accept(exchange);
        HttpResponse<InputStream> response = await(send(exchange), exchange, in, client);
        try (InputStream body = new BufferedInputStream(response.body())) {
            exchange.status = response.statusCode();
            response.headers().map().forEach((name, values) -> exchange.responseHeaders.put(name, values.getFirst()));
            if (exchange.responseHeaders.getOrDefault("content-type", "").contains("event-stream")) {
                out.write(head(exchange, "Connection: close").getBytes(ISO_8859_1));
                while (true) {
                    exchange.response = readBlock(body, "\n\n");
                    applied.after().accept(exchange);
                    out.write(exchange.response.getBytes(ISO_8859_1));
                }
            }
            exchange.response = new String(body.readAllBytes(), ISO_8859_1);
            applied.after().accept(exchange);
            String head = head(exchange, "Content-Length: " + exchange.response.length());
            out.write((head + exchange.response).getBytes(ISO_8859_1));
            return true;
        }
    }

    /** Passes the client's disconnect on to the node, which removes a waiter from its queue then. */
    private static <T> T await(Future<T> response, Exchange exchange, InputStream in, Socket client)
            throws IOException, InterruptedException {
        while (true) {
            try {
                return response.get(100, TimeUnit.MILLISECONDS);
            } catch (ExecutionException failed) {
                throw new IOException(failed);
            } catch (TimeoutException pending) {
                if (!exchange.hidesDisconnect && hasDisconnected(in, client)) {
                    response.cancel(true);
                    throw new EOFException();
                }
            }
        }
    }

    private static boolean hasDisconnected(InputStream in, Socket client) throws IOException {
        client.setSoTimeout(1);
        try {
            return in.read() < 0;
        } catch (SocketTimeoutException silent) {
            return false;
        } catch (SocketException reset) {
            return true;
        } finally {
            client.setSoTimeout(0);
        }
    }

    private Future<HttpResponse<InputStream>> send(Exchange exchange) {
        boolean hasBody = exchange.method.startsWith("P");
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(direct.base() + exchange.target))
                .method(exchange.method, HttpRequest.BodyPublishers.ofString(hasBody ? exchange.body : "", ISO_8859_1));
        exchange.headers.keySet().removeAll(HOP_HEADERS);
        exchange.headers.forEach(request::header);
        return http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofInputStream());
    }

    private static String head(Exchange exchange, String framing) {
        return exchange.responseHeaders.entrySet().stream()
                .filter(header -> !HOP_HEADERS.contains(header.getKey()))
                .map(header -> header.getKey() + ": " + header.getValue() + "\r\n")
                .collect(Collectors.joining("", "HTTP/1.1 " + exchange.status + " \r\n", framing + "\r\n\r\n"));
    }

    @Override
    public void close() throws IOException {
        listener.close();
        threads.shutdownNow();
        http.shutdownNow();
        direct.close();
    }
}
