package dev.parley.released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.fixture.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;

/** Three nodes, each of which runs a released build as a process, or today's build in the test's JVM. */
final class ReleasedDataCluster implements AutoCloseable {
    static final int NODES = 3;
    static final String CHAT = "/v1/chat/rooms/upgrade/messages";
    private static final String CHANNEL = "/v1/channels/upgrade/messages";

    enum Build {
        RELEASED,
        TODAY
    }

    private final Path directory;
    private final String jar;
    private final TestCluster today;
    private final Map<Integer, ReleasedDataNode> released = new HashMap<>();
    private final List<ReleasedDataClient> clients;
    private final List<String> said = new ArrayList<>();
    private final Map<String, String> commonSettings;

    ReleasedDataCluster(Path directory, ReleasedDataFixture release) throws IOException {
        this.directory = directory;
        jar = release.classPath();
        // Only the newest release starts often enough to make up for the training.
        if (release.equals(ReleasedDataFixture.newest())) {
            ReleasedProgram.train(jar, directory.resolve("training"));
        }
        today = TestCluster.withRoomFor(NODES, directory);
        clients = IntStream.rangeClosed(1, NODES)
                .mapToObj(node -> new ReleasedDataClient(today.port(node)))
                .toList();
        commonSettings = release.settings();
        commonSettings.put("cluster.id", "upgraded");
        commonSettings.put("processes.commands", ReleasedDataWrites.COMMAND);
        commonSettings.put("logging.file", "-");
    }

    String releasedJar() {
        return jar;
    }

    List<ReleasedDataClient> clients() {
        return clients;
    }

    String endpoints() {
        return clients.stream()
                .map(client -> "http://127.0.0.1:" + client.port())
                .collect(Collectors.joining(","));
    }

    /** What the node has printed in all its runs with the released build. */
    List<String> releasedOutput(int node) throws IOException {
        return Files.readAllLines(output(node));
    }

    private Path output(int node) {
        return directory.resolve("n" + node + ".out");
    }

    @Override
    public void close() {
        today.close();
        released.values().forEach(ReleasedDataNode::close);
    }

    /** Of node 1 to 3. */
    ReleasedDataClient client(int node) {
        return clients.get(node - 1);
    }

    /** Stops the node if it is running, and starts it without waiting for it. */
    void start(int node, Build build, Map<String, String> further) {
        stop(node);
        Map<String, String> settings = new HashMap<>(commonSettings);
        settings.putAll(today.founding(node, NODES));
        settings.putAll(further);
        if (build == Build.TODAY) {
            today.start(node, settings);
            return;
        }
        settings.put("node.id", "n" + node);
        settings.put("cluster.secret-file", today.secretFile().toString());
        settings.put("http.port", Integer.toString(today.port(node)));
        settings.put("data.directory", today.data(node).toString());
        List<String> arguments = new ArrayList<>(List.of("node"));
        settings.forEach((name, value) -> arguments.add("--" + name + "=" + value));
        released.put(
                node, ReleasedDataNode.start(jar, today.port(node), output(node), arguments.toArray(String[]::new)));
    }

    void start(int node, Build build) {
        start(node, build, Map.of());
    }

    void awaitReady(int node) {
        Optional.ofNullable(released.get(node)).ifPresentOrElse(ReleasedDataNode::ready, () -> today.awaitReady(node));
    }

    void stop(int node) {
        today.stop(node);
        Optional.ofNullable(released.remove(node)).ifPresent(ReleasedDataNode::stop);
    }

    void startAll(Build build) {
        IntStream.rangeClosed(1, NODES).forEach(node -> start(node, build));
        IntStream.rangeClosed(1, NODES).forEach(this::awaitReady);
    }

    /** Restores a backup with the released build. */
    void restore(Path backup, String target) {
        try (ReleasedDataNode restore = ReleasedDataNode.start(
                jar,
                0,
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
            assertEquals(said, client.get(CHAT).findValuesAsString("text"), "the whole chat, in its order");
        }
    }

    /** A write that is sent to every node is done once, and all nodes have the same history and the same keys after it. */
    void allHoldTheSame(String when) {
        Set<String> states = clients.stream()
                .map(client -> {
                    JsonNode written = client.sendJson("PUT", "/v1/kv/state", "1", "Idempotency-Key", when)
                            .json();
                    String at = "?revision=" + written.path("revision").asString();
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
                        () -> reader.get(CHAT).findValuesAsString("text").contains(message));
                ReleasedDataNode.await(
                        "channel " + what,
                        () -> reader.get(CHANNEL).findValuesAsString("data").contains(message));
            }
        }
    }
}
