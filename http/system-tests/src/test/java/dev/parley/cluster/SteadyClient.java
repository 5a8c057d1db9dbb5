package dev.parley.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.fixture.ParleyProcess;
import dev.parley.http.cli.fixture.BusyMachine;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import javax.net.ssl.SSLContext;

/**
 * Writes through one node of a cluster after the other, and reads each value back through the next. What was refused with 503 is sent
 * again to another node, as clients are told to. Everything else that is no success is a failure.
 */
final class SteadyClient implements AutoCloseable {
    /** The pause before a refused request is sent again, which leaves processor time to a starting node. */
    private static final long PAUSE_NANOS = 20_000_000;

    /**
     * Without the node that led it, ZooKeeper takes nothing for a while. On a busy machine that can be longer than the five seconds that a
     * request waits otherwise, after which a write that was sent is answered with 504.
     */
    static final String PATIENTLY = "?timeout=50s";

    private final int port;
    private final int nodes;
    private final HttpClient client;
    private final Thread thread = Thread.ofPlatform().daemon().unstarted(this::run);
    private final List<String> failures = new CopyOnWriteArrayList<>();
    private final AtomicInteger rounds = new AtomicInteger();

    /** Held during a round, so that a node is taken away only between two, as a load balancer does. */
    private final ReentrantLock routing = new ReentrantLock(true);

    private volatile int away = -1;
    private volatile String scheme = "http";
    private volatile String token = "";
    private volatile boolean ends;

    SteadyClient(int port, int nodes, SSLContext tls) {
        this.port = port;
        this.nodes = nodes;
        this.client = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .sslContext(tls)
                .build();
    }

    void begin() {
        thread.start();
    }

    /** Returns when no request is under way with the former one. */
    void useScheme(String other) {
        between(() -> scheme = other);
    }

    /** As {@link #useScheme}. @param other empty for none */
    void useToken(String other) {
        between(() -> token = other);
    }

    /** Asks only the other nodes while something is done with one. */
    void without(int node, Runnable meanwhile) {
        between(() -> away = node);
        meanwhile.run();
        away = -1;
    }

    private void between(Runnable change) {
        routing.lock();
        try {
            change.run();
        } finally {
            routing.unlock();
        }
    }

    /** Waits until each node has been written to and read from twice more, and fails if any request has failed so far. */
    void assertServed(String when) {
        int before = rounds.get();
        ParleyProcess.await("requests to all nodes", () -> rounds.get() > before + 2 * nodes || !failures.isEmpty());
        assertEquals(List.of(), failures, when);
    }

    private void run() {
        while (!ends) {
            BusyMachine.paced(() -> {
                between(() -> round(rounds.get()));
                rounds.incrementAndGet();
            });
        }
    }

    private void round(int number) {
        String path = "/v1/kv/key-" + number % 100 + PATIENTLY;
        String value = "value " + number;
        try {
            send(number, "PUT", path, value);
            String read = send(number + 1, "GET", path, "");
            if (!read.equals(value)) {
                failures.add(path + " has " + read + " instead of " + value);
            }
        } catch (IOException failure) {
            failures.add(path + " " + failure);
        }
    }

    /**
     * @param first the node to begin with
     * @return the body of the answer
     * @throws IOException when the request has failed
     */
    String send(int first, String method, String path, String body) throws IOException {
        long end = System.nanoTime() + ParleyProcess.PATIENCE.toNanos();
        for (int next = first; System.nanoTime() - end < 0 && !ends; next++) {
            if (next % nodes == away) {
                continue;
            }
            HttpResponse<String> answer = once(next % nodes, method, path, body, token);
            if (answer.statusCode() / 100 == 2) {
                return answer.body();
            }
            if (answer.statusCode() != 503
                    || !(method.equals("GET") || answer.body().contains("not-applied"))) {
                throw new IOException(answer + " " + answer.body());
            }
            LockSupport.parkNanos(PAUSE_NANOS);
        }
        throw new IOException("no node took " + method + " " + path);
    }

    /** @param shown a token; empty for none */
    HttpResponse<String> once(int node, String method, String path, String body, String shown) throws IOException {
        var request = HttpRequest.newBuilder(URI.create(scheme + "://127.0.0.1:" + (port + node) + path))
                .timeout(Duration.ofSeconds(60))
                .method(method, BodyPublishers.ofString(body));
        if (!shown.isEmpty()) {
            request.header("Authorization", "Bearer " + shown);
        }
        try {
            return client.send(request.build(), BodyHandlers.ofString());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IOException(interrupted);
        }
    }

    @Override
    public void close() {
        ends = true;
        client.shutdownNow();
    }
}
