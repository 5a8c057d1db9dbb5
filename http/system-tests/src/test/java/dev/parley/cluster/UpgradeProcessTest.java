package dev.parley.cluster;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.fixture.ParleyProcess;
import dev.parley.http.TestPorts;
import dev.parley.http.cli.node.ClusterLayout;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.store.command.EntryCodec;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * A cluster uses a new format level only from the moment at which its last node reads that level. Until then, the nodes can be replaced
 * without a refused write, and afterwards the former build is locked out.
 */
@Tag("extended")
@Tag("shift-7")
final class UpgradeProcessTest {
    private static final int NEWEST = EntryCodec.FORMAT_LEVEL;
    private static final int FORMER = NEWEST - 1;

    @TempDir
    Path directory;

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final List<ParleyProcess> started = new ArrayList<>();
    private final int port = TestPorts.free(3);

    @AfterEach
    void close() {
        started.forEach(ParleyProcess::close);
        http.close();
    }

    private String[] node(int number) {
        var layout = ClusterLayout.in(directory.resolve("data"), 3, port);
        List<String> arguments = new ArrayList<>(List.of("node"));
        var settings = new TreeMap<>(layout.settings(number, layout.secretFile(new SplittableRandom(1))));
        settings.forEach((key, value) -> arguments.add("--" + key + "=" + value));
        arguments.add("--http.stop-delay=3s");
        return arguments.toArray(String[]::new);
    }

    private ParleyProcess started(ParleyProcess process) {
        started.add(process);
        return process;
    }

    private HttpResponse<String> send(HttpRequest.Builder request) throws IOException {
        try {
            return http.send(request.timeout(Duration.ofSeconds(60)).build(), HttpResponse.BodyHandlers.ofString());
        } catch (InterruptedException interrupted) {
            throw new IllegalStateException(interrupted);
        }
    }

    private boolean listens(int node) {
        try {
            send(request(node, "/livez"));
            return true;
        } catch (IOException unanswered) {
            return false;
        }
    }

    private HttpRequest.Builder request(int node, String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + (port + node - 1) + path));
    }

    private JsonNode json(int node, String path) {
        try {
            HttpResponse<String> answer = send(request(node, path));
            return answer.statusCode() == 200 ? Endpoint.JSON.readTree(answer.body()) : MissingNode.getInstance();
        } catch (IOException gone) {
            return MissingNode.getInstance();
        }
    }

    private List<Integer> levels(int node) {
        List<Integer> levels = new ArrayList<>();
        json(node, "/v1/members")
                .path("members")
                .forEach(member -> levels.add(member.path("format_level").asInt()));
        return levels;
    }

    private boolean usesLevel(int node, int level) {
        String metrics =
                assertDoesNotThrow(() -> send(request(node, "/metrics"))).body();
        return metrics.lines().anyMatch(line -> line.matches("parley_format_level(\\{.*})? " + level + "(\\.0)?"));
    }

    private boolean isReady(int node) {
        return listens(node)
                && assertDoesNotThrow(() -> send(request(node, "/readyz"))).statusCode() == 200;
    }

    @Test
    void theNewFormatIsUsedOnceEveryNodeReadsIt() throws IOException {
        Path former = FormerBuild.compile(directory.resolve("former"), FORMER);
        ParleyProcess[] nodes = new ParleyProcess[4];
        for (int node = 1; node <= 3; node++) {
            nodes[node] = started(ParleyProcess.startWith(former, directory, node(node)));
        }
        ParleyProcess.await("a cluster of the former build", () -> levels(3).equals(List.of(FORMER, FORMER, FORMER)));
        try (var writes = new BalancedWrites(port, 3)) {
            ParleyProcess.await("writes", () -> writes.written() > 0);
            replace(nodes[1], 1);
            ParleyProcess.await("one replaced", () -> levels(3).equals(List.of(NEWEST, FORMER, FORMER)));
            replace(nodes[2], 2);
            ParleyProcess.await("two replaced", () -> levels(3).equals(List.of(NEWEST, NEWEST, FORMER)));
            assertEquals(List.of(), writes.refused());
        }

        for (int node = 1; node <= 3; node++) {
            int each = node;
            ParleyProcess.await("the former level at n" + each, () -> isReady(each) && usesLevel(each, FORMER));
        }

        ParleyProcess replacement = replace(nodes[3], 3);
        ParleyProcess.await("the newest level everywhere", () -> levels(1).equals(List.of(NEWEST, NEWEST, NEWEST)));
        ParleyProcess.await("the newest level in use", () -> usesLevel(1, NEWEST) && usesLevel(3, NEWEST));

        replacement.terminate();
        replacement.awaitExit(ParleyProcess.PATIENCE);
        ParleyProcess.await("n1 without n3", () -> isReady(1));
        ParleyProcess back = started(ParleyProcess.startWith(former, directory, node(3)));
        Path log = directory.resolve("data/n3/parley.log");
        ParleyProcess.await("a word about the format", () -> contains(log, "entry-of-newer-format"));
        ParleyProcess.await("n3 listens", () -> listens(3));
        assertEquals(503, send(request(3, "/readyz")).statusCode());
        assertEquals(200, send(request(1, "/readyz")).statusCode());
        assertTrue(back.isAlive(), "its ZooKeeper server is a third of the quorum");
    }

    /** By this build, with the same data. */
    private ParleyProcess replace(ParleyProcess former, int node) {
        former.terminate();
        former.awaitExit(ParleyProcess.PATIENCE);
        return started(ParleyProcess.start(directory, node(node)));
    }

    private static boolean contains(Path log, String text) {
        try {
            return Files.readString(log).contains(text);
        } catch (IOException unreadable) {
            return false;
        }
    }
}
