package dev.parley.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.fixture.KvClient;
import dev.parley.fixture.ParleyProcess;
import dev.parley.http.TestPorts;
import dev.parley.http.cli.fixture.CommandRun;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whom a node that listens on the network serves, and what it tells its operator. */
@Tag("extended")
final class ExposedNodeTest {
    private static final String SECRET = "the-secret-of-this-node";
    private static final String PROOF = "Parley-Cluster-Secret: " + SECRET;

    @TempDir
    Path directory;

    private final int port = TestPorts.free(1);

    @Test
    void itIsExposedUntilItHasBothTlsAndRights() throws Exception {
        try (var client = new KvClient();
                var node = start()) {
            node.awaitLine(line -> line.startsWith("ready "));
            assertEquals(1, exposed(client));
            ParleyProcess.await("the remedy", () -> node.err().toString().contains("http.allow-plaintext"));
            assertEquals(201, client.put(port, "from-this-machine", "").status());

            put(client, "/v1/access/users/ann", "{\"roles\":[\"root\"],\"password\":\"that-of-ann\"}");
            put(client, "/v1/access", "{\"mode\":\"enforce\"}");
            assertEquals(1, exposed(client));
        }
        Path pki = directory.resolve("pki");
        assertEquals(0, CommandRun.exitCodeOf("cert", "create", "--out", pki.toString(), "n1=127.0.0.1"));
        try (var client = new KvClient(pki.resolve("ca.pem"));
                var node = start("--tls.directory=pki/n1/tls", "--tls.mode=require")) {
            node.awaitLine(line -> line.startsWith("ready "));
            assertEquals(0, exposed(client));
            assertEquals(
                    409,
                    client.send(port, "PUT", "/v1/access", "{\"mode\":\"off\"}", PROOF)
                            .status());
        }
    }

    @Test
    void aClientInAnotherNetworkNamespaceIsServedOnlyWithTheSetting() throws Exception {
        // The node runs in a network of its own, which a second one is linked to, so the machine's network stays as it
        // is.
        String script = """
                set -e
                ip link set lo up
                unshare --net sleep 600 & other=$!
                trap 'kill $other $node; wait' EXIT
                while [ "$(readlink /proc/$other/ns/net)" = "$(readlink /proc/$$/ns/net)" ]; do sleep 0.1; done
                there() { nsenter --target $other --net "$@"; }
                ip link add here type veth peer name there netns $other
                ip address add 192.0.2.1/24 dev here && ip link set here up
                there ip address add 192.0.2.2/24 dev there && there ip link set there up
                for allowed in false true; do
                  "$@" node --data=$allowed --address=192.0.2.1 --http.allow-plaintext=$allowed >$allowed.out 2>&1 & node=$!
                  until there curl -q --noproxy '*' -fs -o /dev/null 192.0.2.1:7070/readyz; do kill -0 $node; sleep 0.2; done
                  put="curl -q --noproxy 192.0.2.1 -s -o /dev/null -w %{http_code} -X PUT 192.0.2.1:7070/v1/kv"
                  echo "allowed=$allowed local=$($put/a) remote=$(there $put/b)"
                  kill $node; wait $node || true; node=
                done
                """;
        List<String> words = new ArrayList<>(List.of("--net", "bash", "-c", script, "bash"));
        words.addAll(ParleyProcess.java());
        try (var run = ParleyProcess.startOther(directory, "unshare", words.toArray(String[]::new))) {
            assertEquals(0, run.awaitExit(ParleyProcess.PATIENCE), run::output);
            assertEquals(List.of("allowed=false local=201 remote=503", "allowed=true local=201 remote=201"), run.out());
        }
    }

    private ParleyProcess start(String... more) {
        List<String> words = new ArrayList<>(List.of(
                "node",
                "--data=data",
                "--address=0.0.0.0",
                "--port=" + port,
                "--http.advertise-url=http://127.0.0.1:" + port));
        words.addAll(List.of(more));
        return ParleyProcess.start(directory, Map.of("PARLEY_CLUSTER_SECRET", SECRET), words.toArray(String[]::new));
    }

    /** A cluster that has just begun refuses rights with 503, until it has agreed on the format of its log. */
    private void put(KvClient client, String path, String body) {
        ParleyProcess.await("change of " + path, () -> {
            KvClient.Answer answer = client.send(port, "PUT", path + "?timeout=15s", body, PROOF);
            assertTrue(answer.status() / 100 == 2 || answer.status() == 503, answer::toString);
            return answer.status() != 503;
        });
    }

    private double exposed(KvClient client) {
        return client.send(port, "GET", "/metrics", "", PROOF)
                .body()
                .lines()
                .filter(line -> line.startsWith("parley_exposed"))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .findFirst()
                .orElseThrow();
    }
}
