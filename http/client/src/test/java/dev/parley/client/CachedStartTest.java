package dev.parley.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.sun.net.httpserver.HttpExchange;
import dev.parley.client.FakeNode.Answer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When a binding must not start from its cache. {@code JavaAppClientTest} shows with a real node when it does. */
@Timeout(60)
class CachedStartTest {
    record Pool(int size) {}

    private final AtomicReference<Answer> answer = new AtomicReference<>(CachedStartTest::serve);
    private FakeNode node;

    @TempDir
    Path cache;

    @BeforeEach
    void start() {
        node = FakeNode.start(exchange -> answer.get().to(exchange));
    }

    @AfterEach
    void stop() {
        node.close();
    }

    private static void serve(HttpExchange exchange) throws IOException {
        String target = exchange.getRequestURI().toString();
        exchange.getResponseHeaders().set("Parley-Stable", "true");
        Answer served = FakeNode.of(
                200, target.contains("as=tree") ? "{\"db\":{\"size\":5}}" : "{\"revision\":2,\"layers\":[]}");
        if (exchange.getRequestHeaders().containsKey("If-None-Match")) {
            served = FakeNode.of(304, "");
        } else if (target.contains("from=")) {
            served = FakeNode.events("");
        } else if (target.contains("config-watch")) {
            served = FakeNode.events(
                    "event: snapshot\ndata: {\"items\":[{\"path\":\"db/size\",\"value\":5,\"mod_revision\":2}]}\n\n"
                            + "event: bookmark\nid: 2\ndata: {}\n\n");
        }
        served.to(exchange);
    }

    private ConfigBinding<Pool> bind(String kind, Duration timeout) {
        ParleyClient parley = ParleyClient.of(
                ClientSettings.of(node.url()).withTimeout(timeout).withCache(cache));
        return kind.equals("app") ? parley.app("orders").bind("db/", Pool.class) : parley.bind("db/", Pool.class);
    }

    private ConfigBinding<Pool> bind(String kind) {
        return bind(kind, Duration.ofSeconds(30));
    }

    private List<Path> cacheFiles() throws IOException {
        try (Stream<Path> files = Files.list(cache)) {
            return files.toList();
        }
    }

    private void assertNoStartDuringAnOutage(String kind) {
        answer.set(FakeNode.problem(503, "no-quorum"));
        assertThrows(ParleyException.class, () -> bind(kind, Duration.ofSeconds(1)));
    }

    @ParameterizedTest
    @CsvSource({"app,401", "app,403", "path,401", "path,403"})
    void aDenialAtTheStartFailsAndDeletesTheCache(String kind, int status) throws IOException {
        bind(kind).close();
        assertEquals(1, cacheFiles().size());
        answer.set(FakeNode.of(status, "a proxy's page"));
        assertThrows(ParleyException.class, () -> bind(kind));
        assertEquals(List.of(), cacheFiles());
    }

    @ParameterizedTest
    @CsvSource({"app", "path"})
    void aDenialOfARunningBindingDeletesTheCacheUntilAccessIsBack(String kind) throws Exception {
        try (ConfigBinding<Pool> pool = bind(kind)) {
            Path file = cacheFiles().get(0);
            answer.set(FakeNode.problem(403, "forbidden"));
            while (Files.exists(file)) {
                Thread.sleep(10);
            }
            assertEquals(new Pool(5), pool.get());
            assertNoStartDuringAnOutage(kind);
            answer.set(CachedStartTest::serve);
            while (!Files.exists(file)) {
                Thread.sleep(10);
            }
        }
    }

    @Test
    void anotherRefusalIsNotHiddenByTheCache() throws IOException {
        bind("app").close();
        answer.set(FakeNode.problem(400, "invalid-parameter"));
        assertEquals(
                "invalid-parameter",
                assertThrows(ParleyException.class, () -> bind("app")).type());
        assertFalse(cacheFiles().isEmpty());
    }

    @Test
    void aDamagedCacheIsIgnoredAndReplaced() throws IOException {
        bind("app").close();
        Path file = cacheFiles().get(0);
        String whole = Files.readString(file);
        Files.writeString(file, whole.substring(0, whole.length() / 2));
        assertNoStartDuringAnOutage("app");
        answer.set(CachedStartTest::serve);
        bind("app").close();
        assertEquals(whole, Files.readString(file));
    }

    @Test
    void aCacheThatCannotBeWrittenDoesNotStopTheProgram() throws IOException {
        Path notADirectory = Files.createFile(cache.resolve("file"));
        try (ConfigBinding<Pool> pool = ParleyClient.of(
                        ClientSettings.of(node.url()).withCache(notADirectory))
                .app("orders")
                .bind("db/", Pool.class)) {
            assertEquals(new Pool(5), pool.get());
        }
    }
}
