package dev.parley.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.fixture.KvClient;
import dev.parley.fixture.ParleyProcess;
import dev.parley.http.TestPorts;
import dev.parley.http.cli.shared.terminal.ExitCode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whom a cluster lets in, and what the others are told on the terminal. */
@Tag("extended")
final class AdmissionProcessTest {
    private static final String SESSION = "--zookeeper.session-timeout=60s";

    @TempDir
    Path directory;

    private final KvClient client = new KvClient();
    private final List<ParleyProcess> started = new ArrayList<>();
    private final int port = TestPorts.free(5);

    @AfterEach
    void close() {
        started.reversed().forEach(ParleyProcess::close);
        client.close();
    }

    private ParleyProcess start(String... arguments) {
        var process = ParleyProcess.start(directory, arguments);
        started.add(process);
        return process;
    }

    private ParleyProcess join(int number, String name, String data, String... more) {
        List<String> arguments = new ArrayList<>(List.of("node", "--join", "127.0.0.1:" + port));
        arguments.addAll(List.of("--id", name, "--port", Integer.toString(port + number), "--data", data, SESSION));
        arguments.addAll(List.of(more));
        return start(arguments.toArray(String[]::new));
    }

    /** One of three that have ZooKeeper inside. The first node is there, the third is not. */
    private ParleyProcess peer(int number, String name, String data) {
        String peers = Stream.of(number, 0, 3)
                .map(each -> (each + 1) + "=127.0.0.1:" + (port + 20_000 + each) + ":" + (port + 15_000 + each) + ":"
                        + (port + 10_000 + each) + "/" + (port + each))
                .collect(Collectors.joining(","));
        return start(
                "node",
                "--secret-file=data/dev/identity/secret",
                "--id=" + name,
                "--port=" + (port + number),
                "--data=" + data,
                "--zookeeper.embedded.server-id=" + (number + 1),
                "--zookeeper.embedded.peers=" + peers);
    }

    private static void assertRefused(ParleyProcess process, String beginning) {
        assertEquals(ExitCode.FAILED, process.awaitExit(ParleyProcess.PATIENCE));
        assertEquals(1, process.err().size(), process.err().toString());
        assertTrue(
                process.err().getFirst().startsWith("parley: " + beginning),
                process.err().getFirst());
    }

    @Test
    @DisplayName("a name belongs to one live node, which gets it back when it was killed, and data to one cluster")
    void whoIsNoMemberIsRefusedInOneSentence() {
        var stranger = start("dev", "--id", "stranger", "--port", Integer.toString(port + 4), "--data", "other");
        start("dev", "--port", Integer.toString(port)).awaitLine(line -> line.startsWith("try"));
        var twin = join(1, "twin", "one");
        twin.awaitLine(line -> line.startsWith("ready "));

        assertRefused(join(2, "twin", "two"), "twin is already running at http://127.0.0.1:" + (port + 1) + ", ");
        assertEquals(201, client.put(port + 1, "a", "b").status());
        stranger.awaitLine(line -> line.startsWith("try"));
        stranger.terminate();
        stranger.awaitExit(ParleyProcess.PATIENCE);
        assertRefused(
                join(4, "stranger", "other"),
                "the data in other belongs to a different cluster than ZooKeeper at 127.0.0.1:");
        assertRefused(
                peer(4, "stranger", "other"),
                "the data in other belongs to a different cluster than http://127.0.0.1:" + port + ", ");

        twin.kill();
        twin.awaitExit(ParleyProcess.PATIENCE);
        long killed = System.nanoTime();
        var back = join(3, "twin", "one", "--http.stop-delay=3s");
        back.awaitLine(line -> line.startsWith("ready "));
        assertTrue(System.nanoTime() - killed < Duration.ofSeconds(50).toNanos(), "it waited for its own session");
        // The name that was refused before can be changed.
        join(2, "other-twin", "two").awaitLine(line -> line.startsWith("ready "));

        back.terminate();
        ParleyProcess.await("not ready", () -> client.get(port + 3, "/readyz").status() == 503);
        assertEquals(201, client.put(port + 3, "late", "served").status());
        assertEquals(0, back.awaitExit(Duration.ofSeconds(10)));
    }

    @Test
    void anAddressIsOneOfThisMachineAndMayBeIpv6() {
        String own = Integer.toString(port);
        assertRefused(
                start("dev", "--address", "192.0.2.1", "--port", own, "--data", "a"),
                "this machine has no address 192.0.2.1 (its addresses are ");
        start("dev", "--address", "::1", "--port", own, "--data", "b")
                .awaitLine(line -> line.equals("url    http://[::1]:" + port));
    }

    @Test
    void aNodeThatWaitsForZooKeeperSaysWhere() {
        var node = start("node", "--zookeeper.connect=127.0.0.1:" + port, "--port", Integer.toString(port + 1));
        ParleyProcess.await("a word", () -> !node.err().isEmpty());
        assertEquals(
                List.of("parley: not ready yet: ZooKeeper at 127.0.0.1:" + port
                        + " is not responding or has no majority"),
                node.err());
    }
}
