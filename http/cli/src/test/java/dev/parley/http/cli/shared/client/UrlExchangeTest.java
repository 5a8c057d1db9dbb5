package dev.parley.http.cli.shared.client;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.cli.shared.output.WaitNotice;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

final class UrlExchangeTest {
    @Test
    void aConnectionIsNotPooledIfTheReaderStopsAtTheLastByte() throws Exception {
        try (var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            var exchange = new UrlConnectionTransport(Optional.empty(), Map::of, subject -> WaitNotice.none())
                    .prepare(
                            URI.create("http://127.0.0.1:" + server.getLocalPort()),
                            RetryRules.request("GET", "/", Map.of(), new byte[0]),
                            Duration.ofMinutes(1));
            var body = new FutureTask<>(() -> exchange.send().body().readNBytes(new byte[2], 0, 2));
            Thread.startVirtualThread(body);
            try (Socket client = server.accept()) {
                client.setSoTimeout(20_000);
                // Without Keep-Alive, the pool itself would close the connection after five seconds.
                client.getOutputStream()
                        .write(
                                "HTTP/1.1 200 OK\r\nConnection: keep-alive\r\nKeep-Alive: timeout=600\r\nContent-Length: 2\r\n\r\n{}"
                                        .getBytes(US_ASCII));

                assertEquals(2, body.get());
                byte[] untilClosed = client.getInputStream().readAllBytes();
                assertTrue(new String(untilClosed, US_ASCII).startsWith("GET / "));
            }
        }
    }
}
