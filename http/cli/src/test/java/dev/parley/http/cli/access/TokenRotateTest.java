package dev.parley.http.cli.access;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.parley.http.cli.Main;
import dev.parley.http.cli.shared.client.AccessFile;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.StandardOutput;
import dev.parley.http.cli.shared.terminal.StreamKind;
import dev.parley.http.cli.shared.terminal.Terminal;
import dev.parley.http.server.TestServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class TokenRotateTest {
    private final ByteArrayOutputStream said = new ByteArrayOutputStream();

    @TempDir
    Path directory;

    private int rotate(TestServer server, Path file) {
        var terminal = Terminal.of(
                InputStream.nullInputStream(),
                StreamKind.OTHER,
                new StandardOutput(said, StreamKind.OTHER),
                said,
                Map.of("PARLEY_ENDPOINT", "127.0.0.1:" + server.port()));
        return Main.run(List.of("token", "rotate", file.toString()), terminal);
    }

    @Test
    void theFileGetsANewTokenOfItsUserAndTheFormerOneEnds() throws IOException {
        try (TestServer server = TestServer.start()) {
            server.node().useNewestFormat();
            server.put("/v1/access/users/ann", "{\"roles\":[\"root\"]}");
            server.put("/v1/access/users/bob", "{\"roles\":[]}");
            Path file = directory.resolve("bob.access");
            AccessFile.write(
                    file,
                    server.post("/v1/access/tokens", "{\"user\":\"bob\"}")
                            .json()
                            .path("token")
                            .asString());
            Path copy = Files.copy(file, directory.resolve("copy.access"));
            String former = AccessFile.firstLine(file);
            assertEquals(204, server.put("/v1/access", "{\"mode\":\"enforce\"}").status());

            await().until(() -> server.get("/v1/status").status() == 401);

            assertEquals(ExitCode.OK, rotate(server, file), said::toString);

            String next = AccessFile.firstLine(file);
            assertNotEquals(former, next);
            assertEquals(
                    "bob", server.get("/v1/access", next).json().path("user").asString());
            await().until(() -> server.get("/v1/kv/a", former).status() == 401);
            assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));

            assertEquals(ExitCode.FAILED, rotate(server, copy));
            assertEquals(former, AccessFile.firstLine(copy));
        }
    }
}
