package dev.parley.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What a binding does when its application or profile has no entries. */
@Timeout(60)
class MissingLayersTest {
    private static final String OWN = "orders/prod/";
    private static final String SHARED = "application/prod/";

    record Pool(int size) {}

    private record Served(int revision, boolean isStable, int size, List<String> layers) {
        String etag() {
            return "\"" + revision + "\"";
        }
    }

    private final Logger logger = Logger.getLogger(ConfigBinding.class.getName());
    private final List<String> log = new CopyOnWriteArrayList<>();
    private final List<Served> history = new CopyOnWriteArrayList<>();
    private final Map<String, String> verdicts = new ConcurrentHashMap<>();
    private final FakeNode node = FakeNode.start(this::answer);

    @TempDir
    Path cache;

    @BeforeEach
    void recordLog() {
        logger.setFilter(record -> !log.add(record.getMessage()));
    }

    @AfterEach
    void stop() {
        logger.setFilter(null);
        node.close();
    }

    private void answer(HttpExchange exchange) throws IOException {
        String known = exchange.getRequestHeaders().getFirst("If-None-Match");
        String verdict = exchange.getRequestHeaders().getFirst("Parley-Verdict");
        if (known != null && List.of("healthy", "rejected").contains(verdict)) {
            verdicts.put(known, verdict);
        }
        Served served = history.get(history.size() - 1);
        exchange.getResponseHeaders().set("ETag", served.etag());
        exchange.getResponseHeaders().set("Parley-Stable", String.valueOf(served.isStable()));
        String layers = served.layers().stream()
                .map(prefix -> "{\"prefix\":\"" + prefix + "\",\"entries\":{\"db/size\":" + served.size() + "}}")
                .collect(Collectors.joining(","));
        String body = exchange.getRequestURI().toString().contains("as=tree")
                ? "{\"db\":{\"size\":" + served.size() + "}}"
                : "{\"revision\":" + served.revision() + ",\"layers\":[" + layers + "]}";
        (served.etag().equals(known) ? FakeNode.of(304, "") : FakeNode.of(200, body)).to(exchange);
    }

    private void serve(boolean isStable, int size, String... layers) {
        history.add(new Served(history.size() + 1, isStable, size, List.of(layers)));
    }

    private void assertOutcome(String verdict, int size, ConfigBinding<Pool> pool) throws InterruptedException {
        String etag = history.get(history.size() - 1).etag();
        while (!verdicts.containsKey(etag)) {
            Thread.sleep(10);
        }
        assertEquals(
                List.of(verdict, size),
                List.of(verdicts.remove(etag), pool.get().size()));
    }

    private AppClient app(String... profiles) {
        return ParleyClient.of(ClientSettings.of(node.url()).withCache(cache)).app("orders", profiles);
    }

    private ConfigBinding<Pool> bindKeeping() {
        return app("prod").bind("db/", Pool.class);
    }

    @Test
    void aProfileWithoutEntriesIsNamedOnce() throws InterruptedException {
        serve(true, 1, "orders/_base/", SHARED);
        try (ConfigBinding<Pool> pool = app("default", "prod", "rod").bind("db/", Pool.class)) {
            serve(true, 2, "orders/_base/", SHARED);
            assertOutcome("healthy", 2, pool);
        }
        assertEquals(List.of("the profile rod has no entries for orders"), log);
    }

    @Test
    void onRequestTheDeletionOfTheApplicationArrivesWithAWarning() throws InterruptedException {
        serve(true, 20, SHARED, OWN);
        try (ConfigBinding<Pool> pool = app("prod").followingEveryDeletion().bind("db/", Pool.class)) {
            serve(true, 1, SHARED);
            assertOutcome("healthy", 1, pool);
        }
        assertEquals(List.of("the application orders has no entries in _base or prod"), log);
    }

    @Test
    void theValuesAndTheCacheOutliveTheApplicationUntilItIsBack() throws InterruptedException {
        serve(true, 20, SHARED, OWN);
        try (ConfigBinding<Pool> pool = bindKeeping()) {
            serve(true, 1, SHARED);
            assertOutcome("rejected", 20, pool);
        }
        serve(true, 2, SHARED);
        try (ConfigBinding<Pool> restarted = bindKeeping()) {
            assertOutcome("rejected", 20, restarted);
            // The bound value is the one that was withheld, but now the application exists.
            serve(true, 2, SHARED, OWN);
            assertOutcome("healthy", 2, restarted);
        }
    }

    @Test
    void theRevertOfTheFirstValuesArrives() throws InterruptedException {
        serve(false, 20, SHARED, OWN);
        try (ConfigBinding<Pool> pool = bindKeeping()) {
            serve(true, 1, SHARED);
            assertOutcome("healthy", 1, pool);
        }
    }

    @Test
    void theValuesOfARevertedRolloutAreNotKept() throws InterruptedException {
        serve(true, 20, SHARED, OWN);
        try (ConfigBinding<Pool> pool = bindKeeping()) {
            serve(false, 5000, SHARED, OWN);
            assertOutcome("healthy", 5000, pool);
            serve(true, 1, SHARED);
            assertOutcome("rejected", 20, pool);
        }
    }
}
