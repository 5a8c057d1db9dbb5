package dev.parley.disaster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import dev.parley.http.TestPorts;
import dev.parley.http.cli.fixture.CommandRun;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.store.backup.ArchiveWriter;
import dev.parley.store.backup.OfflineTables;
import dev.parley.store.chat.OwnedHistory;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A backup succeeds only with all of the chat, from whichever endpoint has it. */
final class BackupEndpointsTest {
    @TempDir
    Path directory;

    @TempDir
    Path backups;

    private final List<HttpServer> nodes = new ArrayList<>();
    private final String down = "127.0.0.1:" + TestPorts.free(1);

    @AfterEach
    void stop() {
        nodes.forEach(node -> node.stop(0));
    }

    @Test
    void aBackupThatLacksChatIsKeptButFails() throws IOException {
        backUp(node(false), down).assertFails(1, "can be restored, but the backup may lack chat messages");

        assertEquals(List.of("file"), List.of(backups.toFile().list()));
        verify().assertFails(1, "may lack chat messages");
    }

    @Test
    void anotherEndpointMakesUpForItEvenIfANodeIsDown() throws IOException {
        backUp(node(false), down, node(true)).output();

        assertEquals(List.of("file"), List.of(backups.toFile().list()));
        assertTrue(verify().output().startsWith("sound"));
    }

    private CommandRun backUp(String... endpoints) {
        return new CommandRun(
                Map.of(Endpoint.VARIABLE, String.join(",", endpoints)),
                List.of("backup", "--out", backups.resolve("file").toString()));
    }

    private CommandRun verify() {
        return new CommandRun(
                Map.of(), List.of("verify", backups.resolve("file").toString()));
    }

    /** Starts a server that has only a backup, and returns its address. */
    private String node(boolean hasAllChat) throws IOException {
        Path home = Files.createDirectory(directory.resolve("n" + nodes.size()));
        var archive = new ByteArrayOutputStream();
        try (var chat = new OwnedHistory(home.resolve("chat"));
                var store = OfflineTables.open(home.resolve("tables"));
                var state = store.checkpoint();
                var rooms = chat.checkpoint(hasAllChat)) {
            ArchiveWriter.write(state, rooms, "parley", 1, archive);
        }
        HttpServer node = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        node.createContext("/v1/backup", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(200, archive.size());
                archive.writeTo(exchange.getResponseBody());
            }
        });
        node.start();
        nodes.add(node);
        return "127.0.0.1:" + node.getAddress().getPort();
    }
}
