package dev.parley.http.node.peer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.sun.net.httpserver.HttpServer;
import dev.parley.coordination.failure.ConnectionFailures;
import dev.parley.coordination.failure.FailureCause;
import dev.parley.coordination.gossip.LinkType;
import dev.parley.coordination.gossip.PeerAddress;
import dev.parley.coordination.gossip.Transport;
import dev.parley.coordination.tls.PeerHttp;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PeerTransportTest {
    private static final Transport.Receiver IGNORING = new Transport.Receiver() {
        @Override
        public void received(byte[] message) {}

        @Override
        public void closed() {}
    };

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            403 | {"type":"urn:parley:problem:wrong-secret"} | WRONG_SECRET
            403 | denied                                     | FOREIGN_RESPONSE
            200 | {}                                         | FOREIGN_RESPONSE
            """)
    void onlyANodeCanRejectTheSecretOfALink(int status, String body, FailureCause expected) throws IOException {
        var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(status, body.length());
                exchange.getResponseBody().write(body.getBytes(UTF_8));
            }
        });
        server.start();
        var peer =
                new PeerAddress("n2", "http://127.0.0.1:" + server.getAddress().getPort());
        var now = new AtomicLong();
        var failures = new ConnectionFailures(now::get);

        try (var transport = new PeerTransport("0123456789abcdef", PeerHttp.PLAIN, () -> false, failures)) {
            await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
                // A cause that also occurs in restarts is reported only once it has lasted.
                now.addAndGet(Duration.ofSeconds(5).toNanos());
                assertThrows(Transport.LinkFailure.class, () -> transport.connect(peer, LinkType.DATA, IGNORING));
                assertEquals(1, failures.current().size());
                assertEquals(expected, failures.current().getFirst().cause());
            });
        } finally {
            server.stop(0);
        }
    }
}
