package dev.parley.http.etcd;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.TestPorts;
import dev.parley.http.node.Node;
import dev.parley.http.node.config.ConfigSources;
import dev.parley.http.node.config.NodeConfig;
import dev.parley.http.node.config.Setting;
import dev.parley.http.node.runtime.NodeEnvironment;
import dev.parley.http.server.TestServer;
import dev.parley.store.turns.LockedWaitCheck;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Asks a node what was asked of etcd 3.4.23, and wants the same answers but for named differences. */
@ExtendWith(LockedWaitCheck.class)
class EtcdCasesTest {
    /** By gRPC, for which the tests have no such client. */
    private static final String BY_ETCDCTL = "etcdctl";

    private static final Pattern ANSWERS_AT_ONCE = Pattern.compile("/v3/(kv|cluster|maintenance)/.*");

    /** Steps by case, and why the answer is another one. */
    private static final Map<String, List<Integer>> DIFFERENT = Map.of(
            // A key has at most 1,024 bytes, and so there is one revision less.
            "keys-are-bytes",
            List.of(6, 7, 8, 9),
            // A revision changes a key once.
            "txn-nested",
            List.of(7, 8, 9),
            // etcd has the path of hashkv since 3.5, and more fields in its status since 3.6. A snapshot of few keys is
            // one piece here, and members join by themselves.
            "cluster-and-maintenance",
            List.of(2, 6, 7, 13),
            // Current releases of etcd accept unpadded and URL-safe base64. What a client does wrong is never an error
            // of the server.
            "bad-input",
            List.of(5, 6, 15, 16),
            // Current releases of etcd refuse a watch from a negative revision at once.
            "watch-errors",
            List.of(12),
            // /version has named the storage version since 3.6. python3-etcd3gw still uses the paths of 3.2.
            "paths",
            List.of(1, 5));

    @Test
    @Tag("extended")
    void answersAreThoseOfEtcdButForNamedDifferences(@TempDir Path directory) throws IOException, InterruptedException {
        int port = TestPorts.free(1);
        NodeConfig config = NodeConfig.from(new ConfigSources()
                .flag(Setting.HTTP_PORT.key(), Integer.toString(port))
                .flag(Setting.DATA_DIRECTORY.key(), directory.toString()));
        Map<String, List<String>> found = new TreeMap<>();
        try (Node node = Node.open(config, "test", NodeEnvironment.real())) {
            assertTrue(node.awaitReady(Duration.ofSeconds(60)), node::missing);
            awaitLeader(port);
            for (Map.Entry<String, List<RecordedStep>> recorded :
                    RecordedStep.cases().entrySet()) {
                if (!recorded.getKey().equals(BY_ETCDCTL)) {
                    replay(port, recorded.getKey(), recorded.getValue(), found);
                }
            }
        }
        Map<String, List<String>> unexpected = new TreeMap<>(found);
        unexpected.keySet().removeAll(different());
        assertEquals(Map.of(), unexpected);
        assertEquals(different(), found.keySet());
    }

    /** It lets the newest commands into the log, and so the etcd API. */
    private static void awaitLeader(int port) {
        await().atMost(Duration.ofSeconds(60)).until(() -> {
            try (var replay = new EtcdReplay("http://127.0.0.1:" + port)) {
                return replay.ask("/v3/lease/grant", "{\"TTL\":60}").has("ID");
            }
        });
    }

    private static TreeSet<String> different() {
        TreeSet<String> all = new TreeSet<>();
        DIFFERENT.forEach((name, steps) -> steps.forEach(step -> all.add(name + " " + step)));
        return all;
    }

    private static void replay(int port, String name, List<RecordedStep> steps, Map<String, List<String>> found)
            throws IOException, InterruptedException {
        try (var replay = new EtcdReplay("http://127.0.0.1:" + port)) {
            for (RecordedStep step : steps) {
                List<String> differences = replay.differences(step, different().contains(name + " " + step.number()));
                if (!differences.isEmpty()) {
                    found.put(name + " " + step.number(), differences);
                }
            }
        }
    }

    /** python3-etcd3gw and Patroni wait for the line end behind a chunk before they look at it. */
    @Test
    void aMessageOfAStreamIsAWholeChunk() throws IOException {
        try (TestServer server = TestServer.start();
                Socket socket = server.connect()) {
            server.put("/v1/kv/first", "revision");
            String watch = "{\"create_request\":{\"key\":\"YQ==\"}}";
            String request =
                    "POST /v3/watch HTTP/1.1\r\nHost: localhost\r\nContent-Length: " + watch.length() + "\r\n\r\n";
            socket.getOutputStream().write((request + watch).getBytes(StandardCharsets.US_ASCII));
            var lines = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII));
            while (!lines.readLine().isEmpty()) {
                // the head
            }
            int size = Integer.parseInt(lines.readLine(), 16);
            StringBuilder chunk = new StringBuilder();
            while (chunk.length() < size + 2) {
                chunk.append((char) lines.read());
            }
            assertTrue(chunk.toString().endsWith("\"created\":true}}\n\r\n"), chunk::toString);
        }
    }

    @Test
    @Tag("slow")
    void noDamagedRequestIsAFault() throws IOException {
        SplittableRandom random = new SplittableRandom(5);
        try (TestServer server = TestServer.start()) {
            server.put("/v1/kv/first", "revision");
            for (List<RecordedStep> steps : RecordedStep.cases().values()) {
                for (RecordedStep step : steps) {
                    byte[] request = step.line().get("request").toString().getBytes(StandardCharsets.UTF_8);
                    if (request.length < 10_000
                            && ANSWERS_AT_ONCE.matcher(step.path()).matches()) {
                        request[random.nextInt(request.length)] = (byte) random.nextInt(256);
                        server.send("POST", step.path(), request);
                        assertEquals(0, server.http().faults(), () -> new String(request, StandardCharsets.ISO_8859_1));
                    }
                }
            }
        }
    }
}
