package dev.parley.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.fixture.KvClient;
import dev.parley.fixture.ParleyProcess;
import dev.parley.fixture.TestCluster;
import dev.parley.http.api.access.ProcessToken;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cluster with enforced rights exchanges its secret by the steps of the manual. Its nodes are in this process, where they start sooner. */
@Tag("extended")
final class SecretFileExchangeTest {
    private static final int NODES = 3;
    private static final String OLD = "the-old-secret-of-all";
    private static final String NEW = "the-new-secret-of-all";
    private static final String SHOWS = "Parley-Cluster-Secret: ";
    private static final String ANN =
            "Authorization: Basic " + Base64.getEncoder().encodeToString("ann:that-of-ann".getBytes(UTF_8));

    @TempDir
    Path directory;

    private TestCluster cluster;
    private final KvClient client = new KvClient();

    @BeforeEach
    void prepare() {
        cluster = TestCluster.withRoomFor(NODES, directory);
    }

    @AfterEach
    void close() {
        client.close();
        cluster.close();
    }

    @Test
    void theNodesWorkTogetherAfterEachRestartAndTheOldSecretEnds() throws IOException {
        for (int node = 1; node <= NODES; node++) {
            start(node, List.of(OLD));
        }
        awaitAll();
        enforceRights();
        served(1, "PUT", "/v1/kv/first", "kept", ANN);
        String signedWithOld = logIn(1);

        for (List<String> lines : List.of(List.of(OLD, NEW), List.of(NEW, OLD), List.of(NEW))) {
            for (int node = 1; node <= NODES; node++) {
                cluster.stop(node);
                start(node, lines);
                awaitAll();
                int next = node % NODES + 1;
                assertUnderstands(node, next);
                assertUnderstands(next, node);
            }
        }

        for (int node = 1; node <= NODES; node++) {
            assertEquals(
                    "kept", served(node, "GET", "/v1/kv/first", "", SHOWS + NEW).body());
            assertEquals(
                    403,
                    client.send(cluster.port(node), "GET", "/internal/v1/join", "", SHOWS + OLD)
                            .status());
            assertEquals(
                    401,
                    client.send(cluster.port(node), "GET", "/v1/kv/first", "", SHOWS + OLD)
                            .status());
            assertEquals(
                    401,
                    client.send(cluster.port(node), "GET", "/v1/kv/first", "", signedWithOld)
                            .status());
        }
    }

    /** A node that has not been restarted yet signs the tokens of its programs with the other secret. */
    @Test
    void theTokenOfAProgramCountsWithEveryAdmittedSecret() throws Exception {
        Files.write(cluster.secretFile(), List.of(NEW, OLD));
        cluster.startFounders(1);
        enforceRights();
        String process = "{\"name\":\"job\",\"kind\":\"heartbeat\",\"arguments\":{\"key\":\"beat\"}}";
        var token = new ProcessToken(
                "job",
                Long.parseLong(served(1, "POST", "/v1/singletons", process, ANN).field("token")));

        for (String secret : List.of(NEW, OLD, "the-secret-of-others")) {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(secret.getBytes(UTF_8), "HmacSHA256"));
            String signed = token.text(text -> HexFormat.of().formatHex(mac.doFinal(text.getBytes(UTF_8))));
            assertEquals(
                    secret.equals(NEW) || secret.equals(OLD) ? 200 : 401,
                    client.send(cluster.port(1), "GET", "/v1/members", "", "Authorization: Bearer " + signed)
                            .status(),
                    secret);
        }
    }

    private void enforceRights() {
        served(1, "PUT", "/v1/access/users/ann", "{\"roles\":[\"root\"],\"password\":\"that-of-ann\"}", SHOWS + OLD);
        served(1, "PUT", "/v1/access", "{\"mode\":\"enforce\"}", SHOWS + OLD);
    }

    private void start(int node, List<String> secrets) throws IOException {
        Path file = Files.write(directory.resolve("secret-" + node), secrets);
        cluster.set("cluster.secret-file", file.toString()).start(node, cluster.founding(node, NODES));
    }

    private void awaitAll() {
        cluster.running().forEach(cluster::awaitReady);
    }

    /** The second node takes what the first one writes, sends and signs. */
    private void assertUnderstands(int from, int to) {
        String value = served(from, "PUT", "/v1/kv/counted", "", ANN).field("revision");
        served(to, "GET", "/v1/kv/counted?min_revision=" + value, "", logIn(from));
        served(from, "GET", "/v1/members/n" + to + "/load", "", ANN);
        String ticket = served(from, "POST", "/v1/access/tickets", "", ANN).field("ticket");
        served(to, "GET", "/v1/watch?prefix=none&wait=0s&ticket=" + ticket, "", "Accept: application/json");
    }

    /** @return the header with a token that the node has signed */
    private String logIn(int node) {
        String ann = "{\"name\":\"ann\",\"password\":\"that-of-ann\"}";
        return "Authorization: Bearer "
                + served(node, "POST", "/v3/auth/authenticate", ann).field("token");
    }

    /** ZooKeeper may be electing a leader, and every request here may be repeated. */
    private KvClient.Answer served(int node, String method, String path, String body, String... headers) {
        KvClient.Answer[] last = new KvClient.Answer[1];
        ParleyProcess.await("answer to " + path, () -> {
            last[0] = client.send(cluster.port(node), method, path, body, headers);
            return !List.of(0, 503, 504).contains(last[0].status());
        });
        assertEquals(2, last[0].status() / 100, () -> "n" + node + " " + method + " " + path + ": " + last[0]);
        return last[0];
    }
}
