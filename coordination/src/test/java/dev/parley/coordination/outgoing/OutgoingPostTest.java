package dev.parley.coordination.outgoing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.DataInputStream;
import java.io.IOException;
import java.lang.reflect.Field;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.eclipse.jetty.client.HttpClient;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class OutgoingPostTest {
    private static final OutgoingPost.Patience LONG = new OutgoingPost.Patience(1_000, Duration.ofMinutes(1));

    /** As in GitHub's documentation of its webhooks. */
    private static final BodySignature SIGNATURE = new BodySignature("It's a Secret to Everybody");

    private final List<OutgoingPost> opened = new ArrayList<>();

    @AfterEach
    void closeClients() {
        opened.forEach(OutgoingPost::close);
    }

    private OutgoingPost post(AddressRule rule) {
        return post(() -> rule);
    }

    private OutgoingPost post(Supplier<AddressRule> rule) {
        opened.add(new OutgoingPost(rule, Optional.of(SIGNATURE)));
        return opened.getLast();
    }

    private static AddressRule except(Set<InetSocketAddress> members) {
        return new AddressRule(members, Set.of(), List.of(), false);
    }

    private static ServerSocket listen() throws IOException {
        return new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    }

    /** Answers one request without a body. Completes with the request's head once the client has hung up. */
    private static CompletableFuture<String> serve(ServerSocket server, String answer, boolean endsOutput) {
        var head = new CompletableFuture<String>();
        Thread.ofVirtual().start(() -> {
            var request = new StringBuilder();
            try (Socket client = server.accept()) {
                var in = new DataInputStream(client.getInputStream());
                while (!request.toString().endsWith("\r\n\r\n")) {
                    request.append((char) in.readUnsignedByte());
                }
                client.getOutputStream().write(answer.getBytes(StandardCharsets.ISO_8859_1));
                if (endsOutput) {
                    client.shutdownOutput();
                }
                in.readAllBytes();
            } catch (IOException reset) {
                // A client that leaves part of the answer unread resets the connection.
            }
            head.complete(request.toString());
        });
        return head;
    }

    private static String send(OutgoingPost post, ServerSocket server, String target, int bodyBytesMax)
            throws Exception {
        URI url = URI.create("http://127.0.0.1:" + server.getLocalPort() + target);
        OutgoingAnswer answer =
                post.send(url, "hook", Map.of(), new byte[0], new OutgoingPost.Patience(bodyBytesMax, LONG.within()));
        return answer.status() + " " + new String(answer.body(), StandardCharsets.ISO_8859_1);
    }

    private String read(String answer, int bodyBytesMax) throws Exception {
        try (var server = listen()) {
            var unused = serve(server, answer, true);
            return send(opened.isEmpty() ? post(except(Set.of())) : opened.getLast(), server, "", bodyBytesMax);
        }
    }

    /** Jetty clears the buffer of a failed response too late, which would erase another response that has reused the buffer. */
    @Test
    void noResponsePassesThroughABufferThatJettyReuses() throws Exception {
        String body = "response".repeat(100);
        for (int i = 0; i < 3; i++) {
            assertEquals("200 " + body, read("HTTP/1.1 200 OK\r\nContent-Length: 800\r\n\r\n" + body, 1_000));
        }
        Field field = OutgoingPost.class.getDeclaredField("client");
        field.setAccessible(true);
        var jetty = (HttpClient) field.get(opened.getLast());

        for (boolean direct : List.of(true, true, true, false, false, false)) {
            ByteBuffer next = jetty.getByteBufferPool()
                    .acquire(jetty.getResponseBufferSize(), direct)
                    .getByteBuffer();
            String content =
                    StandardCharsets.ISO_8859_1.decode(next.duplicate().clear()).toString();
            assertFalse(content.contains(body), "direct: " + direct);
        }
    }

    @Test
    void theRuleIsAppliedToEachRequestAndNoCookieIsKept() throws Exception {
        try (var server = listen()) {
            var rule = new AtomicReference<>(except(Set.of()));
            OutgoingPost post = post(rule::get);
            for (int i = 0; i < 2; i++) {
                var head = serve(server, "HTTP/1.1 200 OK\r\nSet-Cookie: a=b\r\nContent-Length: 0\r\n\r\n", false);
                assertEquals("200 ", send(post, server, "/", 9));
                assertFalse(head.get(1, TimeUnit.MINUTES).matches("(?s).*(Cookie|Accept-Encoding).*"), head::join);
            }
            rule.set(except(Set.of(new InetSocketAddress(server.getInetAddress(), server.getLocalPort()))));
            IOException refused = assertThrows(IOException.class, () -> send(post, server, "/", 9));
            assertTrue(String.valueOf(refused.getMessage()).contains("node in this cluster"), refused::toString);
        }
    }

    @Test
    void anEndlessAnswerIsCutAtTheLimitAndItsConnectionIsClosed() throws Exception {
        for (int limit : List.of(0, 2)) {
            try (var server = listen()) {
                var hungUp = serve(server, "HTTP/1.1 200 OK\r\n\r\nabc", false);
                assertEquals("200 " + "abc".substring(0, limit), send(post(except(Set.of())), server, "/", limit));
                hungUp.get(1, TimeUnit.MINUTES);
            }
        }
    }

    @Test
    void aRefusalKeepsItsHeadersAndItsReasonEvenIfItNeverEnds() throws Exception {
        try (var server = listen()) {
            var unused = serve(server, "HTTP/1.1 429 x\r\nRETRY-AFTER: 7\r\n\r\nslow\r\n\u001b down", false);
            URI url = URI.create("http://127.0.0.1:" + server.getLocalPort());
            OutgoingAnswer answer = post(except(Set.of()))
                    .send(url, "hook", Map.of(), new byte[0], new OutgoingPost.Patience(0, LONG.within()));
            assertEquals(Optional.of("7"), answer.header("retry-after"));
            assertEquals("slow down", answer.excerpt());
        }
    }

    @Test
    void theTargetIsSentAsItWasWritten() throws Exception {
        OutgoingPost post = post(except(Set.of()));
        for (String target : List.of("/a%2Fb", "/a//b/../c;d", "//a", "/?a=%ff&b=+&&c", "/%25")) {
            try (var server = listen()) {
                var head = serve(server, "HTTP/1.1 204\r\n\r\n", true);
                send(post, server, target, 0);
                assertTrue(head.get(1, TimeUnit.MINUTES).startsWith("POST " + target + " HTTP/1.1\r\n"), head::join);
            }
        }
    }

    @Test
    void aRequestHasItsSignatureAndTheNameThatWasAskedFor() throws Exception {
        try (var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            var received = new CompletableFuture<String>();
            Thread.ofVirtual().start(() -> {
                try (Socket client = server.accept()) {
                    var request = new StringBuilder();
                    while (!request.toString().endsWith("World!")) {
                        request.append((char) client.getInputStream().read());
                    }
                    received.complete(request.toString());
                    client.getOutputStream()
                            .write("HTTP/1.1 302 Found\r\nLocation: /elsewhere\r\n\r\n"
                                    .getBytes(StandardCharsets.UTF_8));
                } catch (IOException failure) {
                    received.completeExceptionally(failure);
                }
            });
            URI url = URI.create("http://localhost:" + server.getLocalPort() + "/a%20b?c=d");
            OutgoingAnswer answer = post(except(Set.of()))
                    .send(
                            url,
                            "hook",
                            Map.of("Parley-Event", "x"),
                            "Hello, World!".getBytes(StandardCharsets.UTF_8),
                            LONG);
            assertEquals(302, answer.status());
            String request = received.get();
            assertTrue(request.startsWith("POST /a%20b?c=d HTTP/1.1\r\n"), request);
            assertTrue(request.contains("\r\nHost: localhost:" + server.getLocalPort()), request);
            assertTrue(
                    request.contains("\r\nX-Hub-Signature-256: sha256="
                            + "757107ea0eb2509fc211221cce984b8a37570b6d7586c22c46f4379c8b043e17\r\n"),
                    request);
        }
    }

    @Test
    void aPortThatIsRefusedSeesNoConnection() throws Exception {
        try (var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            AddressRule rule = except(Set.of(new InetSocketAddress(server.getInetAddress(), server.getLocalPort())));
            URI url = URI.create("http://localhost:" + server.getLocalPort());
            IOException refused =
                    assertThrows(IOException.class, () -> post(rule).send(url, "hook", Map.of(), new byte[0], LONG));
            assertTrue(String.valueOf(refused.getMessage()).contains("node in this cluster"), refused::toString);
            server.setSoTimeout(1);
            assertThrows(SocketTimeoutException.class, server::accept);
        }
    }

    @Test
    void silenceEndsInTime() throws Exception {
        try (var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            URI url = URI.create("http://127.0.0.1:" + server.getLocalPort());
            var patience = new OutgoingPost.Patience(0, Duration.ofMillis(50));
            assertThrows(TimeoutException.class, () -> post(except(Set.of()))
                    .send(url, "hook", Map.of(), new byte[1 << 22], patience));
        }
    }

    @Test
    void answersAreReadInEveryFormOfHttp() throws Exception {
        assertEquals("401 no", read("HTTP/1.1 401 Unauthorized\r\nContent-Length: 2\r\n\r\nno", 9));
        assertEquals("200 ab", read("HTTP/1.1 200 OK\nContent-Length: 2\n\nab", 9));
        assertEquals("200 ab", read("HTTP/1.1 200 OK\r\nContent-Encoding: gzip\r\n\r\nab", 9));
        assertEquals("204 ", read("HTTP/1.1 204\r\n\r\n", 9));
        assertEquals("200 ab", read("HTTP/1.1 200 OK\r\ncontent-length: 2\r\n\r\nabc", 9));
        assertEquals("200 abc", read("HTTP/1.0 200 OK\r\n\r\nabc", 9));
        assertEquals("200 a", read("HTTP/1.0 200 OK\r\n\r\nabc", 1));
        assertEquals("500 ", read("HTTP/1.1 500 \r\nContent-Length: 5\r\n\r\n", 0));
        assertEquals(
                "201 x", read("HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 201 Created\r\nContent-Length: 1\r\n\r\nx", 9));
        String chunks =
                "HTTP/1.1 200 OK\r\nTransfer-Encoding: Chunked\r\n\r\n2;x=y\r\nab\r\nA\r\n0123456789\r\n0\r\n\r\n";
        assertEquals("200 ab0123456789", read(chunks, 99));
        assertEquals("200 ab0", read(chunks, 3));
        for (String broken : List.of(
                "",
                "SSH-2.0\r\n\r\n",
                "HTTP/1.1 200 OK\r\nContent-Length: 5\r\n\r\nabc",
                "HTTP/1.1 200 OK\r\nContent-Length: -5\r\n\r\nabc",
                "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n-1\r\n",
                "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n5\r\nabc",
                "HTTP/1.1 200 OK\r\nX: " + "a".repeat(70_000))) {
            assertThrows(IOException.class, () -> read(broken, 9), broken);
        }
    }
}
