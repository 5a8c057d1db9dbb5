package dev.parley.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.http.cli.fixture.ProtectedNode;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A binding whose user may read only the layers of one environment, as the user of a service does. */
final class LimitedBindingTest {
    @ParameterizedTest
    @ValueSource(strings = {"shop/test/pool", "shop/_base/pool"})
    void aFolderBecomesEmptyWhileItsServiceHasAnotherEntry(String other, @TempDir Path directory) throws Exception {
        try (var node = new ProtectedNode(directory)) {
            node.addLimitedUser("shop", "read config shop/test/*", "read config shop/_base/*");
            node.output("admin", "config unprotect --env prod");
            node.output("admin", "config set " + other + " 10");
            node.output("admin", "config set shop/test/flags/sale true");
            ClientSettings settings = ClientSettings.of(
                            "http://127.0.0.1:" + node.server().port())
                    .withAccessFile(directory.resolve("shop"));
            try (var parley = ParleyClient.of(settings)) {
                BlockingQueue<Map<?, ?>> values = new LinkedBlockingQueue<>();
                parley.bind("shop/test/flags/", Map.class, values::add);
                assertEquals(Map.of("sale", true), values.take());

                node.server().delete("/v1/config/shop/test/flags/sale", node.header("admin"));

                assertEquals(Map.of(), values.poll(30, TimeUnit.SECONDS));
            }
        }
    }
}
