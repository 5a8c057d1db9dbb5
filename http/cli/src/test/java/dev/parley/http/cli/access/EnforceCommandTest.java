package dev.parley.http.cli.access;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.http.cli.fixture.CommandRun;
import dev.parley.http.cli.shared.client.AccessFile;
import dev.parley.http.server.TestServer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class EnforceCommandTest {
    @Test
    void aHookWithoutAnOwnerNeedsForce(@TempDir Path directory) {
        try (TestServer server = TestServer.start()) {
            server.node().useNewestFormat();
            server.put("/v1/hooks/pager", "{\"event\":\"degraded\",\"url\":\"http://127.0.0.1:9/\"}");
            server.put("/v1/access/users/ann", "{\"roles\":[\"root\"]}");
            Path file = directory.resolve("ann.access");
            AccessFile.write(
                    file,
                    server.post("/v1/access/tokens", "{\"user\":\"ann\"}")
                            .json()
                            .path("token")
                            .asString());
            Map<String, String> environment = Map.of(
                    "PARLEY_ENDPOINT", "http://127.0.0.1:" + server.port(), AccessFile.VARIABLE, file.toString());

            new CommandRun(environment, List.of("access", "enforce")).assertFails(1, "hook pager");
            assertEquals("off", server.get("/v1/access").json().path("mode").asString());

            assertEquals(0, new CommandRun(environment, List.of("access", "enforce", "--force")).exitCode());
            assertEquals(401, server.get("/v1/access").status());
        }
    }
}
