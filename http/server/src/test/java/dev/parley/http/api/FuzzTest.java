package dev.parley.http.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import dev.parley.coordination.FixedView;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.api.route.Route;
import dev.parley.http.message.Answer;
import dev.parley.http.server.FixedReplica;
import dev.parley.http.server.HttpReply;
import dev.parley.http.server.TestServer;
import dev.parley.store.replica.Replica;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Sends random methods, paths, headers, encodings and bodies, and well-formed requests with damaged bytes. The server must neither
 * fail nor hang nor answer with HTML, and a refused request must change nothing.
 */
@Tag("slow")
class FuzzTest {
    private static final int REQUESTS = 500;
    private static final int CALLS = 10_000;
    private static final int SOCKETS = 100;

    /** What one request may allocate on its way through the parsers and a handler. */
    private static final long BYTES_MAX = 64 << 20;

    /** Routes that wait for other nodes or the clock of this machine, and the one that needs hashes of the state. */
    private static final List<String> ELSEWHERE = List.of(
            "/internal",
            "/v1/chat",
            "/v1/groups",
            "/v1/channels",
            "/v1/backup",
            "/v1/backup/log",
            "/v1/events",
            "/v1/root",
            "/v3/watch"); // lasts until its client ends it

    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    private static TestServer server;

    @BeforeAll
    static void start() {
        server = TestServer.start();
        server.put("/v1/kv/a", "x");
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void nothingAClientSendsIsAFault(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        for (int i = 0; i < REQUESTS; i++) {
            byte[] request = random.nextInt(3) == 0 ? FuzzRequests.damaged(random) : FuzzRequests.generated(random);
            long before = server.revision();
            byte[] answer = server.rawUntilClosed(request);
            check("seed " + seed + ", request " + i + ": " + shown(request), answer, before);
        }
        assertEquals(0, server.http().faults());
        assertEquals(201, server.put("/v1/kv/still-serving-" + seed, "x").status());
    }

    private static void check(String what, byte[] answer, long before) {
        String text = new String(answer, StandardCharsets.ISO_8859_1);
        assertFalse(text.toLowerCase(Locale.ROOT).contains("<html"), () -> what + "\n" + text);
        assertFalse(text.contains("org.eclipse.jetty") || text.contains("\tat "), () -> what + "\n" + text);
        if (answer.length == 0) {
            return; // a request that never became whole, or a client that said so
        }
        assertTrue(text.startsWith("HTTP/1.1 "), () -> what + "\n" + text);
        HttpReply reply;
        try {
            reply = HttpReply.read(new ByteArrayInputStream(answer), true);
        } catch (IOException malformed) {
            throw new AssertionError(what + "\n" + text, malformed);
        }
        assertTrue(reply.status() != 500, () -> what + "\n" + text);
        List<String> names =
                reply.headers().stream().map(line -> line.split(":")[0]).toList();
        assertEquals(names.stream().distinct().toList(), names, what);
        if (reply.status() >= 400) {
            assertEquals(
                    "application/problem+json", reply.header("Content-Type").orElse("none"), () -> what + "\n" + text);
            if (!text.substring(10).contains("HTTP/1.1 ")) { // or damaged bytes were several requests
                assertEquals(before, server.revision(), () -> what + "\n" + text);
            }
        }
    }

    /** Far more requests than over the network, and of every route that needs no other node. */
    @Test
    @Timeout(60)
    void noRequestFailsOrHangsOrTakesMuchMemory() throws IOException {
        SplittableRandom random = new SplittableRandom(4);
        AtomicLong seconds = new AtomicLong(); // no wait lasts when each look at the clock takes a second
        LongSupplier nanos = () -> seconds.incrementAndGet() * 1_000_000_000;
        Replica replica = new FixedReplica(
                submission -> new Replica.Result.Unknown(), new Replica.Reading.Ready(FixedView.ofPuts("a", 9, 2), 0));
        List<Route> routes = TestServer.routes().stream()
                .filter(route -> ELSEWHERE.stream().noneMatch(route.template()::startsWith))
                .toList();
        Function<ApiRequest, Answer> api = server.api(replica, nanos);
        Map<String, String> faults = new TreeMap<>();
        for (int i = 0; i < CALLS; i++) {
            Route route = FuzzRequests.pick(random, routes);
            String method =
                    FuzzRequests.pick(random, List.copyOf(route.handlers().keySet()));
            ApiRequest request = FuzzRequests.parsed(random, route.template(), method, nanos);
            String target = request.path() + "?" + request.query();
            long before = THREADS.getCurrentThreadAllocatedBytes();
            Answer answer = api.apply(request);
            write(answer);
            boolean costly = THREADS.getCurrentThreadAllocatedBytes() - before > BYTES_MAX;
            boolean unmarked = answer.isLasting() && !route.events();
            if (answer.status() == 500 || costly || unmarked) {
                faults.putIfAbsent(
                        method + " " + route.template(), answer.status() + " for request " + i + ", " + target);
            }
        }
        assertEquals(Map.of(), faults);
    }

    private static void write(Answer answer) throws IOException {
        if (answer.stream().isPresent()) {
            try (Answer.Stream body = answer.stream().get()) {
                if (!answer.isLasting()) {
                    body.writeTo(OutputStream.nullOutputStream());
                }
            }
        }
    }

    @Test
    void noFrameOfAWebSocketIsAFault() {
        SplittableRandom random = new SplittableRandom(5);
        for (int i = 0; i < SOCKETS; i++) {
            String path = random.nextBoolean() ? "/v1/watch/ws" : "/v1/chat/rooms/r/ws?user=a|b";
            ByteArrayOutputStream sent = new ByteArrayOutputStream();
            sent.writeBytes(
                    ("GET " + path + " HTTP/1.1\r\nHost: localhost\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n"
                                    + "Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n\r\n")
                            .getBytes(StandardCharsets.US_ASCII));
            byte[] frames = FuzzRequests.frames(random);
            sent.writeBytes(frames);
            String answer = new String(server.rawUntilClosed(sent.toByteArray()), StandardCharsets.ISO_8859_1);
            String what = "socket " + i + ": " + shown(frames);
            assertTrue(answer.startsWith("HTTP/1.1 101 "), () -> what + "\n" + answer);
            assertFalse(answer.contains("internal error"), what);
        }
        assertEquals(0, server.http().faults());
    }

    private static String shown(byte[] request) {
        String text = new String(request, StandardCharsets.ISO_8859_1);
        return text.length() > 1_500 ? text.substring(0, 1_500) + "…" : text;
    }
}
