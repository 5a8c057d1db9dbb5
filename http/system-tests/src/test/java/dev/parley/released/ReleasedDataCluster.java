package dev.parley.released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import dev.parley.http.TestPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Three nodes, each of which runs a released build or today's. */
final class ReleasedDataCluster implements AutoCloseable {
    static final int NODES = 3;
    static final String CHAT = "/v1/chat/rooms/upgrade/messages";
    private static final String CHANNEL = "/v1/channels/upgrade/messages";

    private final Path directory;
    private final ReleasedDataFixture release;
    private final Map<String, String> environment;
    private final int port = TestPorts.free(NODES + 1);
    private final ReleasedDataNode[] running = new ReleasedDataNode[NODES + 2];
    private final List<ReleasedDataClient> clients = IntStream.range(port, port + NODES)
            .mapToObj(ReleasedDataClient::new)
            .toList();

    private final List<String> said = new ArrayList<>();
    private boolean lastNodeJoins;

    ReleasedDataCluster(Path directory, ReleasedDataFixture release) throws IOException {
        this(directory, release, Map.of());
    }

    /** @param environment further variables of all nodes */
    ReleasedDataCluster(Path directory, ReleasedDataFixture release, Map<String, String> environment)
            throws IOException {
        this.environment = environment;
        this.directory = directory;
        this.release = release;
        Files.writeString(directory.resolve("secret"), "the-secret-of-this-test-alone\n");
    }

    List<ReleasedDataClient> clients() {
        return clients;
    }

    String endpoints() {
        return clients.stream()
                .map(client -> "http://127.0.0.1:" + client.port())
                .collect(Collectors.joining(","));
    }

    ReleasedDataNode node(int node) {
        return running[node];
    }

    @Override
    public void close() {
        for (ReleasedDataNode node : running) {
            if (node != null) {
                node.close();
            }
        }
    }

    /** Of node 1 to 3. */
    ReleasedDataClient client(int node) {
        return clients.get(node - 1);
    }

    /** The last node joins from now on, and the list of peers names a lost founder at another address in its place. */
    void loseLastFounder() {
        lastNodeJoins = true;
    }

    private List<String> ensembleFlags(int node) {
        if (lastNodeJoins && node == NODES) {
            return List.of("--join=http://127.0.0.1:" + port);
        }
        String peers = IntStream.rangeClosed(1, NODES)
                .mapToObj(peer -> {
                    int http = port + (lastNodeJoins && peer == NODES ? NODES : peer - 1);
                    return peer + "=127.0.0.1:" + (http + 15_000) + ":" + (http + 20_000) + ":" + (http + 10_000) + "/"
                            + http;
                })
                .collect(Collectors.joining(","));
        return List.of(
                "--zookeeper.embedded.server-id=" + Math.min(node, NODES), "--zookeeper.embedded.peers=" + peers);
    }

    /** @param node 4 is the {@linkplain #loseLastFounder lost founder} */
    void start(int node, String classPath, String... settings) {
        List<String> arguments = new ArrayList<>(List.of(
                "node",
                "--node.id=n" + node,
                "--cluster.id=upgraded",
                "--cluster.secret-file=" + directory.resolve("secret"),
                "--http.port=" + (port + node - 1),
                "--data.directory=" + directory.resolve("n" + node),
                "--logging.file=-"));
        arguments.addAll(ensembleFlags(node));
        arguments.addAll(List.of(settings));
        running[node] = ReleasedDataNode.start(
                classPath,
                ReleasedDataNode.MAIN,
                environment,
                port + node - 1,
                directory.resolve("n" + node + ".out"),
                release.withSettings(arguments.toArray(String[]::new)));
    }

    void startAll(String classPath, String... settings) {
        for (int node = 1; node <= NODES; node++) {
            start(node, classPath, settings);
        }
        for (int node = 1; node <= NODES; node++) {
            running[node].ready();
        }
    }

    void restart(int node, String classPath, String... settings) {
        running[node].stop();
        start(node, classPath, settings);
        running[node].ready();
    }

    void restore(String classPath, Path backup, String target) {
        try (ReleasedDataNode restore = ReleasedDataNode.start(
                classPath,
                port,
                directory.resolve("restore.out"),
                "restore",
                backup.toString(),
                "--data",
                directory.resolve(target).toString(),
                "--cluster.id=upgraded")) {
            restore.succeed();
        }
    }

    void assertWholeChat() {
        for (ReleasedDataClient client : clients) {
            assertEquals(said, client.get(CHAT).findValuesAsText("text"), "the whole chat, in its order");
        }
    }

    /** A write that is sent to every node is done once, and all nodes have the same history and the same keys after it. */
    void allHoldTheSame(String when) {
        Set<String> states = clients.stream()
                .map(client -> {
                    JsonNode written = client.sendJson("PUT", "/v1/kv/state", "1", "Idempotency-Key", when)
                            .json();
                    String at = "?revision=" + written.path("revision").asText();
                    return written + " " + client.get("/v1/root" + at) + " " + client.get("/v1/digest" + at);
                })
                .collect(Collectors.toSet());
        assertEquals(1, states.size(), () -> when + " the nodes differ: " + states);
    }

    /** What goes over the links between nodes and not through the log: each node gets the messages of every other. */
    void say(String text) {
        for (ReleasedDataClient client : clients) {
            String message = text + " through " + client.port();
            said.add(message);
            assertEquals(
                    201,
                    client.sendJson("POST", CHAT, "{\"text\":\"" + message + "\"}")
                            .status());
            assertEquals(
                    202,
                    client.sendJson("POST", CHANNEL, "{\"data\":\"" + message + "\"}")
                            .status());
            for (ReleasedDataClient reader : clients) {
                String what = "message '" + message + "' on port " + reader.port();
                ReleasedDataNode.await(
                        "chat " + what,
                        () -> reader.get(CHAT).findValuesAsText("text").contains(message));
                ReleasedDataNode.await(
                        "channel " + what,
                        () -> reader.get(CHANNEL).findValuesAsText("data").contains(message));
            }
        }
    }
}
