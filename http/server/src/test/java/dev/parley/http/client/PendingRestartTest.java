package dev.parley.http.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.client.ClientSettings;
import dev.parley.client.ConfigBinding;
import dev.parley.client.ParleyClient;
import dev.parley.client.PropertyLayers;
import dev.parley.http.server.TestServer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A binding of a program that uses the property {@code url} only when it starts, against a node. */
@Tag("slow")
@Timeout(300)
class PendingRestartTest {
    @AutoClose
    private final TestServer server = TestServer.start();

    @TempDir
    Path cache;

    private final List<ParleyClient> clients = new ArrayList<>();

    private final class Program {
        final ConfigBinding<PropertyLayers> binding;
        final List<Object> urls = new CopyOnWriteArrayList<>();

        Program(String name) {
            clients.add(ParleyClient.of(ClientSettings.of("127.0.0.1:" + server.port())
                    .withName(name)
                    .withCache(cache.resolve(name))));
            binding = clients.getLast()
                    .app("orders", "prod")
                    .bindLayers(
                            this::apply,
                            () -> true,
                            () -> urls.getFirst().equals(urls.getLast()) ? Map.of() : Map.of("url", urls.getLast()));
        }

        private void apply(PropertyLayers layers) {
            urls.add(layers.layers().getFirst().properties().getLast().value());
            if (urls.getFirst().equals("bad")) {
                throw new IllegalStateException("the start has failed");
            }
        }
    }

    @BeforeEach
    void fill() {
        server.node().useNewestFormat();
        setUrl("first");
    }

    @AfterEach
    void closeClients() {
        clients.forEach(ParleyClient::close);
    }

    private void setUrl(String url) {
        server.put("/v1/config/orders/prod/url", '"' + url + '"');
    }

    private String rollOut(String name, String value) {
        String body = "{'changes':[{'path':'orders/prod/%s','value':'%s'}],'stages':[{'percent':100,'for':'1h'}]}";
        return server.post("/v1/config-rollouts", body.formatted(name, value).replace('\'', '"'))
                .header("Location")
                .orElseThrow();
    }

    private void await(String expected, String target, String pointer) throws InterruptedException {
        while (!server.get(target).json().at(pointer).asString("").equals(expected)) {
            Thread.sleep(50);
        }
    }

    @Test
    void onlyTheRollOutThatChangesTheNameNeedsARestart() throws InterruptedException {
        new Program("web-1");
        await("needs a restart", rollOut("url", "second"), "/reports/0/reason");
        await("needs a restart for url", "/v1/config-instances/orders", "/items/0/reason");

        String other = rollOut("page-size", "2");
        await("applied", other, "/reports/0/status");
        assertTrue(server.get(other).json().at("/reports/0/reason").isMissingNode());
    }

    @Test
    void theStartAfterAFailedOneUsesTheValuesOfTheLastGoodStart() throws InterruptedException {
        Program running = new Program("web-1");
        setUrl("bad");
        await("needs a restart for url", "/v1/config-instances/orders", "/items/0/reason");
        running.binding.close();

        for (int round = 0; round < 2; round++) {
            assertThrows(IllegalStateException.class, () -> new Program("web-1"));
            Program restarted = new Program("web-1");
            assertEquals(List.of("first", "bad"), restarted.urls);
            restarted.binding.close();
        }
        setUrl("second");
        assertEquals(List.of("second"), new Program("web-1").urls);
    }

    @Test
    void aStartThatFailsLateRestoresTheCacheAndRejectsItsRollOut() throws InterruptedException {
        new Program("web-1").binding.close();
        setUrl("second");
        new Program("web-1").binding.rejectStart("a runner has failed");
        Program restarted = new Program("web-1");
        assertEquals(List.of("first", "second"), restarted.urls);
        restarted.binding.close();

        String rollout = rollOut("url", "third");
        new Program("web-1").binding.rejectStart("a runner has failed");
        await("web-1 rejected it: a runner has failed", rollout, "/reason");
    }
}
