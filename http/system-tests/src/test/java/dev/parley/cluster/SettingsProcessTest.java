package dev.parley.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import dev.parley.fixture.ParleyProcess;
import dev.parley.http.TestPorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Gives nodes settings that all differ from the defaults, and looks from outside whether they have taken effect. */
@Tag("extended")
@Tag("shift-3")
class SettingsProcessTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final HttpClient client = HttpClient.newHttpClient();
    private final int port = TestPorts.free(3);

    @TempDir
    Path directory;

    /** What the nodes are allowed to call. */
    private HttpServer service;

    /** The Authorization header of the last request for each path of the service. */
    private final Map<String, String> credentials = new ConcurrentHashMap<>();

    @BeforeEach
    void serve() throws IOException {
        service = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        service.createContext("/", exchange -> {
            credentials.put(
                    exchange.getRequestURI().getPath(),
                    String.valueOf(exchange.getRequestHeaders().getFirst("Authorization")));
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        service.start();
    }

    @AfterEach
    void stop() {
        service.stop(0);
    }

    @Test
    void settingsTakeEffectFromAFileTheEnvironmentAndFlags() throws IOException, InterruptedException {
        var peers = settings("peers", 0);
        var alone = settings("alone", 1);
        var connect = settings("connect", 2);
        Path file = Files.writeString(directory.resolve("node.yaml"), peers.yaml());
        List<String> flags =
                Stream.concat(Stream.of("node"), alone.flags().stream()).toList();
        List<String> node = List.of("node");
        try (var first = start(Map.of(), List.of("node", "--config=" + file));
                var second = start(Map.of(), flags);
                var third = start(connect.environment(), node)) {
            first.awaitLine(line -> line.startsWith("ready "));
            second.awaitLine(line -> line.startsWith("ready "));
            third.awaitLine(line -> line.startsWith("ready "));
            // A node that has accepted its settings finds its directory in use and ends with 1.
            try (var accepted = start(peers.environment(), node);
                    var acceptedToo = start(alone.environment(), node);
                    var refused = start(Map.of("PARLEY_HTTP_PROT", "7070"), node)) {
                assertInEffect(peers, "orders", "embedded");
                assertInEffect(alone, "orders", "embedded");
                assertInEffect(connect, "invoices", "external");
                assertEquals(
                        List.of(1, 1, 64),
                        List.of(
                                accepted.awaitExit(ParleyProcess.PATIENCE),
                                acceptedToo.awaitExit(ParleyProcess.PATIENCE),
                                refused.awaitExit(ParleyProcess.PATIENCE)));
            }
        }
    }

    private ParleyProcess start(Map<String, String> environment, List<String> arguments) {
        return ParleyProcess.start(directory, environment, arguments.toArray(String[]::new));
    }

    private SettingsForms settings(String ensemble, int number) throws IOException {
        Path home = Files.createDirectory(directory.resolve(ensemble));
        Files.writeString(home.resolve("secret"), "a-secret-of-this-cluster\n");
        return SettingsForms.of(
                ensemble, home, port + number, service.getAddress().getPort(), port + 10_000);
    }

    private void assertInEffect(SettingsForms settings, String cluster, String zookeeper)
            throws IOException, InterruptedException {
        Map<String, String> values = settings.byKey();
        String url = values.get("http.advertise-url");
        JsonNode status = JSON.readTree(ask("GET", url + "/v1/status", "").body());
        assertEquals("n7", status.at("/node").asString());
        assertEquals(cluster, status.at("/cluster").asString());
        assertEquals(zookeeper, status.at("/zookeeper/mode").asString());
        JsonNode member = JSON.readTree(ask("GET", url + "/v1/members/n7", "").body());
        assertEquals(url, member.at("/url").asString());
        assertEquals(JSON.valueToTree(Map.of("zone", "a", "disk", "ssd")), member.at("/labels"));
        assertTrue(Files.isDirectory(Path.of(values.get("data.directory"), "tables")));
        assertTrue(Files.readString(Path.of(values.get("logging.file"))).startsWith("{"));

        // Each of these writes names a web page that only cors.origins allows.
        String allowed = "http://" + values.get("hooks.hosts");
        String other = allowed.replace("localhost", "127.0.0.1");
        String read = "{\"get\":{\"key\":\"a\"}}";
        assertAnswers(201, url, "PUT /v1/kv/" + "k".repeat(100), "v");
        assertAnswers(400, url, "PUT /v1/kv/" + "k".repeat(101), "v");
        assertAnswers(201, url, "PUT /v1/kv/a", "v".repeat(2048));
        assertAnswers(413, url, "PUT /v1/kv/a", "v".repeat(2049));
        assertAnswers(200, url, "POST /v1/txn", "{\"success\":[" + String.join(",", read, read, read) + "]}");
        assertAnswers(400, url, "POST /v1/txn", "{\"success\":[" + String.join(",", read, read, read, read) + "]}");
        assertAnswers(201, url, "PUT /v1/config/a", "\"" + "v".repeat(4094) + "\"");
        assertAnswers(413, url, "PUT /v1/config/a", "\"" + "v".repeat(4095) + "\"");
        assertAnswers(201, url, "PUT /v1/hooks/a", "{\"event\":\"node_left\",\"url\":\"" + allowed + "\"}");
        assertAnswers(422, url, "PUT /v1/hooks/b", "{\"event\":\"node_left\",\"url\":\"" + other + "\"}");
        String call = "{\"kind\":\"callback\",\"arguments\":{\"url\":\"%s\"}}";
        assertAnswers(201, url, "PUT /v1/processes/a", call.formatted(allowed));
        assertAnswers(422, url, "PUT /v1/processes/b", call.formatted(other));
        String command = "{\"kind\":\"command\",\"arguments\":{\"command\":\"%s\"}}";
        assertAnswers(201, url, "PUT /v1/processes/c", command.formatted("stop"));
        assertAnswers(422, url, "PUT /v1/processes/d", command.formatted("start"));

        // The service responds without a result, so the health query does not pass.
        String rollout = """
                {"changes":[{"path":"b","value":1}],"stages":[{"percent":50,"for":"1h"}],"healthy":"up"}""";
        assertAnswers(422, url, "POST /v1/config-rollouts", rollout);
        assertEquals(
                "Basic " + Base64.getEncoder().encodeToString("parley:a-secret-of-this-cluster".getBytes(UTF_8)),
                credentials.remove("/prometheus/api/v1/query"));

        // Without audit.level, a cluster that has no users would not log these writes.
        Path audit = Path.of(values.get("data.directory"), "audit", "audit.log");
        assertTrue(Files.readString(audit).contains("/v1/kv/"));
    }

    private void assertAnswers(int status, String url, String request, String body)
            throws IOException, InterruptedException {
        String[] parts = request.split(" ");
        var answer = ask(parts[0], url + parts[1], body);
        assertEquals(status, answer.statusCode(), () -> request + ": " + answer.body());
    }

    private HttpResponse<String> ask(String method, String url, String body) throws IOException, InterruptedException {
        return client.send(
                HttpRequest.newBuilder(URI.create(url))
                        .method(method, BodyPublishers.ofString(body))
                        .header("Origin", "https://app.example")
                        .header("Content-Type", "application/json")
                        .build(),
                BodyHandlers.ofString());
    }
}
