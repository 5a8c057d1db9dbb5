package dev.parley.http.etcd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.api.cluster.TestFacts;
import dev.parley.http.server.TestServer;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

class ClusterCallsTest {
    private final AtomicLong logBytesMax = new AtomicLong(Long.MAX_VALUE);

    private final class Facts extends TestFacts {
        @Override
        public long tableBytes() {
            return 12_345;
        }

        @Override
        public long logBytesMax() {
            return logBytesMax.get();
        }
    }

    private static JsonNode status(TestServer server) {
        return server.post("/v3/maintenance/status", "{}").json();
    }

    @Test
    void theStatusNamesTheLeaderTheSizeAndWhatIsWrong() {
        try (TestServer server = TestServer.start(new Facts())) {
            server.node().useNewestFormat();
            JsonNode healthy = status(server);
            assertEquals(Headers.idOf("n1"), healthy.path("leader").asLong());
            assertEquals("12345", healthy.path("dbSize").asString());
            assertTrue(healthy.path("errors").isMissingNode(), healthy::toString);

            logBytesMax.set(0);
            assertEquals(
                    "NOSPACE",
                    server.post("/v3/maintenance/alarm", "{}")
                            .json()
                            .at("/alarms/0/alarm")
                            .asString());
            logBytesMax.set(Long.MAX_VALUE);

            server.node().disconnect();
            server.node().awaitNotReady(Duration.ofSeconds(10));
            JsonNode alone = status(server);
            assertEquals(0, alone.path("leader").asLong());
            assertEquals("[\"etcdserver: no leader\"]", alone.path("errors").toString());
        }
    }
}
