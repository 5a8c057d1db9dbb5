package dev.parley.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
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
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Level 2 of the log's format lets the events of a process carry the trace of the request that they follow from. A cluster in
 * which one node reads level 1 only goes without, and has it from when that node is replaced.
 */
@Tag("extended")
@Tag("shift-7")
final class UpgradeProcessTest {
    private static final int NEWEST = EntryCodec.FORMAT_LEVEL;

    @TempDir
    Path directory;

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final List<ParleyProcess> started = new ArrayList<>();
    private final int port = TestPorts.free(3);
    private int requests;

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

    /** Registers a process under a trace of its own. @return the trace */
    private String register(int node, String name) {
        String trace = String.format("%032x", ++requests);
        String body =
                "{\"name\":\"" + name + "\",\"kind\":\"heartbeat\",\"arguments\":{\"key\":\"beats/" + name + "\"}}";
        HttpRequest.Builder request = request(node, "/v1/singletons?timeout=30s")
                .header("traceparent", "00-" + trace + "-b7ad6b7169203331-01")
                .POST(HttpRequest.BodyPublishers.ofString(body));
        ParleyProcess.await("registration of " + name, () -> isCreated(request));
        return trace;
    }

    /** False while the ensemble elects a leader, because the node that was stopped may have led it. Nothing was applied then. */
    private boolean isCreated(HttpRequest.Builder request) {
        try {
            HttpResponse<String> answer = send(request);
            if (answer.statusCode() == 503) {
                return false;
            }
            assertEquals(201, answer.statusCode(), answer.body());
            return true;
        } catch (IOException unanswered) {
            throw new AssertionError(unanswered);
        }
    }

    /** What the events of a process, as a node lists them, say they follow from. */
    private List<String> causes(int node, String process) {
        List<String> causes = new ArrayList<>();
        for (JsonNode event :
                json(node, "/v1/events?category=processes&limit=1000").path("events")) {
            if (event.at("/data/name").asText().equals(process)) {
                causes.add(event.path("name").asText() + " "
                        + event.path("correlation_id").asText());
            }
        }
        return causes;
    }

    @Test
    @DisplayName("a node that reads only the former format gets nothing newer, and its replacement switches it on")
    void theNewFormatIsUsedOnceEveryNodeReadsIt() throws IOException {
        Path former = FormerBuild.compile(directory.resolve("former"), 1);
        ParleyProcess[] nodes = new ParleyProcess[4];
        for (int node = 1; node <= 3; node++) {
            nodes[node] = started(ParleyProcess.startWith(former, directory, node(node)));
        }
        ParleyProcess.await("a cluster of the former build", () -> levels(3).equals(List.of(1, 1, 1)));
        try (var writes = new BalancedWrites(port, 3)) {
            ParleyProcess.await("writes", () -> writes.written() > 0);
            replace(nodes[1], 1);
            ParleyProcess.await("one replaced", () -> levels(3).equals(List.of(NEWEST, 1, 1)));
            replace(nodes[2], 2);
            ParleyProcess.await("two replaced", () -> levels(3).equals(List.of(NEWEST, NEWEST, 1)));
            assertEquals(List.of(), writes.refused());
        }

        register(1, "early");
        List<String> without = List.of("process_registered ", "process_started ");
        for (int node = 1; node <= 3; node++) {
            int each = node;
            ParleyProcess.await(
                    "no trace at n" + each, () -> causes(each, "early").equals(without));
            assertEquals(200, send(request(each, "/readyz")).statusCode(), "n" + each);
        }

        ParleyProcess replacement = replace(nodes[3], 3);
        ParleyProcess.await("the newest level everywhere", () -> levels(1).equals(List.of(NEWEST, NEWEST, NEWEST)));
        ParleyProcess.await("the feature by itself", () -> {
            String name = "probe" + requests;
            String trace = register(2, name);
            ParleyProcess.await("its events", () -> !causes(2, name).isEmpty());
            return causes(2, name).getFirst().endsWith(trace);
        });
        String trace = register(1, "late");
        List<String> with = List.of("process_registered " + trace, "process_started " + trace);
        for (int node = 1; node <= 3; node++) {
            int each = node;
            ParleyProcess.await(
                    "the trace at n" + each, () -> causes(each, "late").equals(with));
        }

        replacement.terminate();
        replacement.awaitExit(ParleyProcess.PATIENCE);
        register(1, "without-n3");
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
