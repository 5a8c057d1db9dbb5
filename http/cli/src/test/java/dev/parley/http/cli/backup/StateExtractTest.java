package dev.parley.http.cli.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.http.server.TestServer;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;

final class StateExtractTest {
    @Test
    void aLayerIsWrittenInItsOrder() {
        try (TestServer server = TestServer.start()) {
            server.node().useNewestFormat();
            server.put("/v1/config/shop/prod/db/pool", "1");
            server.put("/v1/config/shop/prod/db/url", "2");
            server.put("/v1/config/shop/prod/~key-order", "[\"db.url\",\"db.pool\"]");

            try (var view = server.node().replica().view().orElseThrow()) {
                var extract =
                        new StateExtract(view, "shop/prod/", view.position().revision(), 0, Assertions::fail);

                assertEquals(
                        "{\"db\":{\"url\":2,\"pool\":1}}",
                        extract.configuration(Assertions::fail).toString());
            }
        }
    }
}
