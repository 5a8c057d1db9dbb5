package dev.parley.http.cli.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.cli.fixture.ProtectedNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Real programs under {@code --max-restarting 1}, with the token of {@code parley service new}, against a node in this JVM. */
@Tag("slow")
final class RestartLimitTest {
    /** Notes when it is up and down. With the value "fatal", neither it nor any later program can start. */
    private static final String SERVER = """
            cd "$DIR"
            [ "$POOL" != fatal ] || touch broken
            [ ! -e broken ] || exit 3
            trap 'echo down >>events; exit' TERM
            echo "up $POOL" >>events
            sleep 600 & wait""";

    private static final String SEMAPHORE = "restarts.shop.test";

    @TempDir
    Path directory;

    private final List<TestRun> runs = new ArrayList<>();
    private ProtectedNode node;

    @BeforeEach
    void start() throws IOException {
        node = new ProtectedNode(directory);
        node.output("admin", "service new shop --env test --out " + directory.resolve("instance"));
        set("1");
    }

    @AfterEach
    void stop() {
        runs.forEach(TestRun::close);
        node.close();
    }

    @Test
    void instancesRestartOneByOneWithTheNewestValue() throws Exception {
        startInstances("instance", 3);
        String token = node.output("admin", "locks acquire " + SEMAPHORE + " --limit 1000 --ttl 10m");
        set("2");
        await(() -> semaphore().path("waiting").size() == 3);

        runs.getFirst().close();
        assertEquals(2, semaphore().path("waiting").size());
        set("3");
        node.output("admin", "locks release " + SEMAPHORE + " " + token + " --semaphore");

        await(() -> events().size() == 8 && semaphore().path("holders").isEmpty());
        assertEquals(List.of("down", "down", "up 3", "down", "up 3"), events().subList(3, 8));
    }

    @Test
    void anInstanceThatGoesDownHoldsTheOthersBackUntilTheCorrection() throws Exception {
        startInstances("instance", 2);

        set("fatal");
        await(() -> logged("has failed after its restart"));
        Files.delete(directory.resolve("broken"));
        set("2");

        await(() -> events().contains("up 2"));
        assertEquals(List.of("up 1", "up 1", "down", "down", "up 2"), events());
    }

    @Test
    void aUserWithoutThePermissionIsWarnedAndStillGetsChanges() throws Exception {
        node.addLimitedUser("earlier", "read config *", "read secret *");
        startInstances("earlier", 1);
        await(() -> logged("restarts will not be limited: --max-restarting needs the permissions \"read lock "
                + SEMAPHORE + "\""));

        set("2");

        await(() -> events().contains("up 2"));
        assertTrue(logged("restarting without a turn"));
    }

    private void startInstances(String user, int count) {
        Map<String, String> variables = Map.of(
                "DIR",
                directory.toString(),
                "PARLEY_ACCESS_FILE",
                directory.resolve(user).toString());
        for (int i = 0; i < count; i++) {
            String words = "shop --env test --max-restarting 1 --splay 0s --settle 500ms --instance web-" + i;
            runs.add(new TestRun("127.0.0.1:" + node.server().port(), variables, SERVER, List.of(words.split(" "))));
        }
        await(() -> events().size() == count
                && node.output("admin", "config acks shop/test/").lines().count() == count);
    }

    private void set(String value) {
        node.output("admin", "config set shop/test/pool --string " + value);
    }

    private JsonNode semaphore() throws IOException {
        return node.server()
                .get("/v1/semaphores/" + SEMAPHORE, node.header("admin"))
                .json();
    }

    private List<String> events() throws IOException {
        Path file = directory.resolve("events");
        return Files.exists(file) ? Files.readAllLines(file) : List.of();
    }

    private boolean logged(String text) {
        return runs.stream().flatMap(run -> run.log.stream()).anyMatch(line -> line.contains(text));
    }

    private static void await(Callable<Boolean> condition) {
        Awaitility.await().atMost(Duration.ofMinutes(1)).until(condition);
    }
}
