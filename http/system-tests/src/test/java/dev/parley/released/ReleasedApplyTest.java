package dev.parley.released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.http.TestPorts;
import dev.parley.http.cli.fixture.CommandRun;
import dev.parley.http.cli.shared.terminal.StreamKind;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node of release 1.1 cannot compare files, so today's command line does that for it, by today's rules. */
@Tag("extended")
@Tag("shift-3")
final class ReleasedApplyTest {
    @Test
    void filesAreAppliedToAReleasedNode(@TempDir Path directory) throws IOException {
        String released = ReleasedDataFixture.all()
                .filter(release -> release.getName().equals("d8884408"))
                .findFirst()
                .orElseThrow()
                .getPayload()
                .classPath();
        int port = TestPorts.free(1);
        try (ReleasedDataNode node = ReleasedDataNode.start(
                released,
                port,
                directory.resolve("out"),
                "dev",
                "--port=" + port,
                "--data=" + directory.resolve("data"))) {
            node.ready();
            var client = new ReleasedDataClient(port);
            client.sendJson("PUT", "/v1/config/orders/prod/DB_POOL", "10");
            Path file = Files.writeString(directory.resolve("orders-prod.yml"), "db: {pool: 20}");

            new CommandRun(
                            Map.of("PARLEY_ENDPOINT", "127.0.0.1:" + port),
                            "config apply --profiles prod " + file,
                            InputStream.nullInputStream(),
                            StreamKind.OTHER)
                    .output();

            assertEquals(
                    "{\"DB_POOL\":20,\"db.pool\":20}",
                    client.get("/v1/config-apps/orders?profiles=prod").toString());
        }
    }
}
