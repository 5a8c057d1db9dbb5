package dev.parley.http.cli.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.coordination.config.layer.KeyOrder;
import dev.parley.http.cli.fixture.CommandRun;
import dev.parley.http.server.TestServer;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.replica.SingleNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class StateExtractTest {
    @Test
    void aLayerIsWrittenInItsOrder() {
        try (TestServer server = TestServer.start()) {
            server.node().useNewestFormat();
            server.put("/v1/config/shop/prod/db/pool", "1");
            server.put("/v1/config/shop/prod/db/url", "2");
            server.put("/v1/config/shop/prod/" + KeyOrder.ENTRY, "[\"db.url\",\"db.pool\"]");

            try (var view = server.node().replica().view().orElseThrow()) {
                var extract =
                        new StateExtract(view, "shop/prod/", view.position().revision(), 0, Assertions::fail);

                assertEquals(
                        "{\"db\":{\"url\":2,\"pool\":1}}",
                        extract.configuration(Assertions::fail).toString());
            }
        }
    }

    @Test
    void anExtractAboveTheLayersRestoresTheirOrders(@TempDir Path directory) throws IOException {
        try (TestServer server = TestServer.start();
                SingleNode node = SingleNode.atLevel(EntryCodec.LEVEL_OF_INTENDED_CONFIG - 1);
                TestServer older = TestServer.start(node.replica(), TestServer.KEYS)) {
            server.node().useNewestFormat();
            server.put("/v1/config/shop/prod/db/pool", "1");
            server.put("/v1/config/shop/prod/db/url", "2");
            server.put("/v1/config/shop/prod/" + KeyOrder.ENTRY, "[\"db.url\",\"db.pool\"]");
            Path file = directory.resolve("shop.json");
            try (var view = server.node().replica().view().orElseThrow()) {
                var extract = new StateExtract(view, "shop/", view.position().revision(), 0, Assertions::fail);
                Files.writeString(file, extract.configuration(Assertions::fail).toString());
            }
            run(server, "config plan " + file + " --to shop/ --prune --exit-code");
            run(server, "config delete --prefix shop/");
            server.delete("/v1/config/shop/prod/" + KeyOrder.ENTRY);

            run(server, "config apply " + file + " --to shop/");
            run(older, "config apply " + file + " --to shop/");

            String read = "/v1/config-apps/shop?profiles=prod";
            assertEquals("{\"db.url\":2,\"db.pool\":1}", server.get(read).body());
            assertEquals("{\"db.pool\":1,\"db.url\":2}", older.get(read).body());
        }
    }

    private static void run(TestServer server, String line) {
        try (var run = new CommandRun(server.port(), line, new byte[0])) {
            assertEquals(0, run.exitCode(), run::errors);
        }
    }
}
