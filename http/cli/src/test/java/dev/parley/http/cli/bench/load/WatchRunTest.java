package dev.parley.http.cli.bench.load;

import static org.awaitility.Awaitility.await;

import dev.parley.http.server.TestServer;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class WatchRunTest {
    @Test
    void theWriterSendsTheTokenToo() {
        try (TestServer server = TestServer.start()) {
            server.node().useNewestFormat();
            server.put("/v1/access/users/ann", "{\"roles\":[\"root\"]}");
            String header = "Authorization: Bearer "
                    + server.post("/v1/access/tokens", "{\"user\":\"ann\"}")
                            .json()
                            .get("token")
                            .asString();
            server.put("/v1/access", "{\"mode\":\"enforce\"}");
            var plan = new WatchBench.Plan(
                    List.of(new InetSocketAddress("127.0.0.1", server.port())),
                    1,
                    false,
                    10,
                    Duration.ofMillis(500),
                    new BenchAccess(header + "\r\n", Optional.empty()));

            // On a busy machine a run can end before its first write.
            await().atMost(Duration.ofMinutes(1)).until(() -> {
                WatchRun.run(plan, System::nanoTime, () -> {});
                return server.get("/v1/kv/bench-watch/0", header).status() == 200;
            });
        }
    }
}
