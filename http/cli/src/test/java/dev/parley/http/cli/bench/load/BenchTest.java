package dev.parley.http.cli.bench.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.parley.http.cli.bench.load.BenchPlan.Protocol;
import dev.parley.http.cli.bench.load.BenchPlan.Workload;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Against a server that counts: what the generator says it did must be what was done. */
final class BenchTest {
    private static final Pattern GATEWAY_KEY = Pattern.compile("\"key\":\"([^\"]+)\"");

    private static final int EVENTS = 7;

    /** Time passes by looking at the clock, so a slow machine does no less. */
    private static final long LOOK_NANOS = 200_000;

    private final AtomicLong clock = new AtomicLong();
    private final Map<String, String> stored = new ConcurrentHashMap<>();
    private final Set<String> read = ConcurrentHashMap.newKeySet();
    private final AtomicLong requests = new AtomicLong();
    private final AtomicLong released = new AtomicLong();
    private final CountDownLatch over = new CountDownLatch(1);
    private HttpServer server;

    @BeforeEach
    void listen() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 100);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.createContext("/", this::answer);
        server.start();
    }

    @AfterEach
    void stop() {
        over.countDown();
        server.stop(0);
    }

    @Test
    void aFillWritesEveryKeyOnce() {
        var report = run(Protocol.PARLEY, Workload.FILL, 50);

        assertEquals(50, stored.size());
        assertEquals(50, report.operations());
        assertEquals(50, requests.get());
        assertTrue(stored.containsKey("bench/000000049"), stored.keySet().toString());
        assertTrue(
                stored.values().stream().allMatch(value -> value.length() == 7),
                stored.values().toString());
    }

    @Test
    void putsAndGetsAreCountedAndTimed() {
        var puts = run(Protocol.PARLEY, Workload.PUT, 5);
        assertTrue(puts.operations() > 20 && puts.operations() <= requests.get(), puts.text());
        assertEquals(5, stored.size());
        assertEquals(puts.operations(), puts.latencyMicros().getTotalCount());

        var gets = run(Protocol.PARLEY, Workload.GET, 5);
        assertEquals(Map.of(), gets.failures());
        assertEquals(5, read.size());
    }

    @Test
    void theGatewayOfEtcdIsSpokenToInItsOwnWay() {
        run(Protocol.ETCD, Workload.FILL, 5);
        assertEquals(5, stored.size());
        run(Protocol.ETCD, Workload.GET, 5);
        assertEquals(5, read.size());

        var transactions = run(Protocol.ETCD, Workload.BULK, 30);
        assertEquals(Map.of(), transactions.failures());
        assertEquals(0, transactions.operations() % 30, "each transaction puts 30 keys");
    }

    @Test
    void ofABulkRequestTheLinesCountThatWereApplied() {
        var report = run(Protocol.PARLEY, Workload.BULK, 1000);

        assertTrue(report.operations() > 0, report.text());
        assertEquals(
                Map.of("bulk lines not applied", requests.get()).keySet(),
                report.failures().keySet());
    }

    @Test
    void everyLockThatIsGrantedIsReleasedAndCountsOnce() {
        for (Protocol protocol : List.of(Protocol.PARLEY, Protocol.ETCD)) {
            released.set(0);
            var report = run(protocol, Workload.LOCK, 5);

            assertEquals(Map.of(), report.failures());
            assertTrue(report.operations() > 3, report.text());
            assertTrue(Math.abs(report.operations() - released.get()) <= 3, report.operations() + ", " + released);
        }
    }

    @Test
    void eachEventOfEachStreamIsCounted() {
        for (Protocol protocol : List.of(Protocol.PARLEY, Protocol.ETCD)) {
            var report = run(protocol, Workload.EVENTS, 5);

            assertEquals(3 * EVENTS, report.operations());
            assertTrue(report.latencyMicros().getTotalCount() > 0, "the puts were timed");
        }
    }

    @Test
    void whatIsRefusedIsAFailureAndNoOperation() {
        var report = run(Protocol.PARLEY, Workload.GET, 5);

        assertEquals(0, report.operations());
        assertEquals(Set.of("404"), report.failures().keySet());
        assertTrue(report.json().contains("\"failures\":{\"404\":"), report.json());
    }

    private BenchReport run(Protocol protocol, Workload workload, int keys) {
        return Bench.run(
                new BenchPlan(
                        List.of(server.getAddress()),
                        protocol,
                        workload,
                        3,
                        Duration.ofMillis(400),
                        Duration.ZERO,
                        keys,
                        7,
                        50,
                        40,
                        2),
                1,
                () -> clock.addAndGet(LOOK_NANOS));
    }

    private void answer(HttpExchange exchange) throws IOException {
        requests.incrementAndGet();
        byte[] body = exchange.getRequestBody().readAllBytes();
        String text = new String(body, StandardCharsets.UTF_8);
        String path = exchange.getRequestURI().getPath();
        if (path.endsWith("/watch")) {
            stream(exchange);
            return;
        }
        String key = path.startsWith("/v1/kv/") ? path.substring("/v1/kv/".length()) : gatewayKey(text);
        int status = 200;
        String answer = "{}";
        String resource = path.startsWith("/v1/kv/") ? "key" : path.replaceFirst("/v1/locks/bench-[0-9a-f]+-0", "lock");
        switch (exchange.getRequestMethod() + " " + resource) {
            case "PUT key", "POST /v3/kv/put" -> stored.put(key, text);
            case "GET key", "POST /v3/kv/range" -> {
                status = stored.containsKey(key) ? 200 : 404;
                read.add(key);
            }
            case "POST /v3/kv/txn" -> {
                long keys = GATEWAY_KEY
                        .matcher(text)
                        .results()
                        .map(found -> found.group(1))
                        .distinct()
                        .count();
                status = keys == 30 ? 200 : 400;
            }
            case "POST lock" -> answer = "{\"name\":\"bench-0\",\"token\":7,\"lease\":\"1\"}";
            case "DELETE lock/holders/7" -> released.incrementAndGet();
            case "POST /v3/lock/lock" -> answer = "{\"header\":{\"revision\":\"1\"},\"key\":\"a2V5\"}";
            case "POST /v3/lock/unlock" -> {
                status = text.equals("{\"key\":\"a2V5\"}") ? 200 : 400;
                released.incrementAndGet();
            }
            case "POST /v1/bulk" -> {
                long lines = text.lines().count();
                answer = "{\"line\":1}\n{\"lines\":" + lines + ",\"applied\":" + (lines - 1)
                        + ",\"refused\":1,\"unknown\":0}\n";
            }
            default -> status = 400;
        }
        byte[] bytes = answer.getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(status, path.equals("/v1/bulk") ? 0 : bytes.length);
        exchange.getResponseBody().write(bytes);
        exchange.close();
    }

    /** Some events, and then silence. */
    private void stream(HttpExchange exchange) throws IOException {
        exchange.sendResponseHeaders(200, 0);
        String event = "{\"key\":\"a\",\"mod_revision\":5}\n";
        exchange.getResponseBody().write(event.repeat(EVENTS).getBytes(StandardCharsets.UTF_8));
        exchange.getResponseBody().flush();
        try {
            over.await();
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
        exchange.close();
    }

    private static String gatewayKey(String json) {
        var found = GATEWAY_KEY.matcher(json);
        return found.find() ? new String(Base64.getDecoder().decode(found.group(1)), StandardCharsets.UTF_8) : "";
    }
}
