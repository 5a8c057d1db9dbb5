package dev.parley.http.cli.cert;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How {@code --secure} takes the answers of a cluster that has just begun. */
final class SecureNodesTest {
    private static final String USER = "/v1/access/users/admin";
    private static final String TOKENS = "/v1/access/tokens";
    private static final String MODE = "/v1/access";

    private final Queue<Integer> statuses = new ConcurrentLinkedQueue<>();
    private final List<String> asked = new CopyOnWriteArrayList<>();
    private HttpServer node;
    private SecureNodes secure;

    @BeforeEach
    void start(@TempDir Path data) throws IOException {
        secure = SecureNodes.in(data);
        node = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        node.createContext("/", exchange -> {
            try (exchange) {
                asked.add(exchange.getRequestURI().getPath());
                byte[] body = ("{\"token\":\"answer-" + asked.size() + "\"}").getBytes(UTF_8);
                exchange.sendResponseHeaders(statuses.remove(), body.length);
                exchange.getResponseBody().write(body);
            }
        });
        node.start();
    }

    @AfterEach
    void stop() {
        node.stop(0);
    }

    private void enforce(Integer... answers) {
        statuses.addAll(List.of(answers));
        secure.enforce("http://127.0.0.1:" + node.getAddress().getPort(), "secret");
    }

    @Test
    void whatWasRefusedForNowOrHasNoKnownOutcomeIsAskedAgain() throws IOException {
        enforce(503, 504, 201, 504, 201, 504, 200);
        assertEquals(List.of(USER, USER, USER, TOKENS, TOKENS, MODE, MODE), asked);
        assertEquals("Authorization: Bearer answer-5\n", Files.readString(secure.access()));
    }

    @Test
    void anyOtherRefusalIsFinal() {
        assertThrows(CertFailure.class, () -> enforce(403));
        assertEquals(List.of(USER), asked);
    }
}
