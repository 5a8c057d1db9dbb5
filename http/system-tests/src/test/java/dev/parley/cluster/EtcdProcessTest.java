package dev.parley.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.fixture.ParleyProcess;
import dev.parley.fixture.TestCluster;
import dev.parley.http.TestPorts;
import dev.parley.http.cli.bench.LocalEtcd;
import dev.parley.http.cli.fixture.CommandRun;
import dev.parley.http.cli.shared.client.Endpoint;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Moving between Parley and a real etcd, which must be installed with its command line. */
@Tag("extended")
final class EtcdProcessTest {
    @TempDir
    Path directory;

    private final List<AutoCloseable> started = new ArrayList<>();
    private final int port = TestPorts.free(2);
    private final String parley = "127.0.0.1:" + port;

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable one : started.reversed()) {
            one.close();
        }
    }

    private void startParley() {
        var cluster = TestCluster.atPort(port, directory);
        started.add(cluster);
        cluster.start(1, Map.of("data.directory", path("parley")));
        cluster.awaitReady(1);
    }

    /** @param data below which the member has its directory */
    private String startEtcd(String data) {
        var etcd = LocalEtcd.start("etcd", 1, directory.resolve(data));
        started.add(etcd);
        InetSocketAddress address = etcd.address();
        return address.getHostString() + ":" + address.getPort();
    }

    private String etcdctl(String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("etcdctl", "--command-timeout=30s"));
        command.addAll(List.of(arguments));
        var builder = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectError(directory.resolve("etcdctl.log").toFile());
        builder.environment().put("ETCDCTL_API", "3");
        Process process = builder.start();
        String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), () -> List.of(arguments) + out + read(directory.resolve("etcdctl.log")));
        return out;
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException failure) {
            return failure.toString();
        }
    }

    private JsonNode all(String endpoint) throws IOException, InterruptedException {
        return Endpoint.JSON.readTree(etcdctl("--endpoints", endpoint, "get", "", "--prefix", "-w", "json"));
    }

    private List<String> leases(String endpoint) throws IOException, InterruptedException {
        return etcdctl("--endpoints", endpoint, "lease", "list")
                .lines()
                .sorted()
                .toList();
    }

    @Test
    void anEtcdStartsFromASnapshotAndItsChangesComeBack() throws IOException, InterruptedException {
        startParley();
        String to = "--endpoints=" + parley;
        etcdctl(to, "put", "a", "first");
        JsonNode before = all(parley);
        etcdctl(to, "put", "a", "x".repeat(100_000));
        etcdctl(to, "put", "gone", "soon");
        etcdctl(to, "del", "gone");
        String lease = etcdctl(to, "lease", "grant", "600").split(" ")[1];
        etcdctl(to, "put", "leased", "value", "--lease=" + lease);
        etcdctl(to, "lease", "grant", "500"); // a revision that changes no key

        etcdctl(to, "snapshot", "save", "snapshot.db");
        JsonNode expected = all(parley);
        JsonNode status = Endpoint.JSON.readTree(etcdctl("snapshot", "status", "snapshot.db", "-w", "json"));
        assertEquals(expected.at("/header/revision"), status.get("revision"));
        String peer = "http://127.0.0.1:" + (port + 1);
        etcdctl(
                "snapshot",
                "restore",
                "snapshot.db",
                "--name=e0",
                "--data-dir=etcd/e0",
                "--initial-cluster=e0=" + peer,
                "--initial-advertise-peer-urls=" + peer);
        String etcd = startEtcd("etcd");

        JsonNode restored = all(etcd);
        assertEquals(expected.get("kvs"), restored.get("kvs"));
        assertEquals(expected.at("/header/revision"), restored.at("/header/revision"));
        assertEquals(leases(parley), leases(etcd));
        assertTrue(etcdctl("--endpoints", etcd, "lease", "timetolive", lease, "--keys")
                .contains("attached keys([leased])"));
        String revision = before.at("/header/revision").asString();
        assertEquals("a\nfirst\n", etcdctl("--endpoints", etcd, "get", "a", "--rev=" + revision));
        try (Stream<Path> left = Files.list(directory.resolve("parley"))) {
            assertTrue(left.noneMatch(file -> file.toString().endsWith(".partial")));
        }
        returnTo(etcd);
    }

    private ParleyProcess run(String... arguments) {
        var process = ParleyProcess.start(directory, Map.of("PARLEY_ENDPOINT", parley), arguments);
        started.add(process);
        return process;
    }

    private void assertEnds(int exitCode, String start, String... arguments) {
        var command = new CommandRun(Map.of("PARLEY_ENDPOINT", parley), List.of(arguments));
        assertEquals(exitCode, command.exitCode(), () -> command.outputSoFar() + command.errors());
        String said = exitCode == 0 ? command.output() : command.errors();
        assertTrue(said.lines().toList().getLast().startsWith(start), said);
    }

    private String path(String name) {
        return directory.resolve(name).toString();
    }

    /** What was changed in etcd meanwhile comes back, as it happens and from a file. */
    private void returnTo(String etcd) throws IOException, InterruptedException {
        String to = "--endpoints=" + etcd;
        etcdctl(to, "put", "a", "changed in etcd");
        assertEnds(
                1,
                "parley: nothing was changed, because Parley has keys that conflict with etcd (1 in total): a differs",
                "import",
                "etcd",
                "--from",
                etcd);
        var following = run("import", "etcd", "--from", etcd, "--replace", "--follow");
        ParleyProcess.await("following", () -> following.err().stream().anyMatch(line -> line.startsWith("following")));
        String lease = etcdctl(to, "lease", "grant", "300").split(" ")[1];
        etcdctl(to, "put", "new", "by a watch", "--lease=" + lease);
        etcdctl(to, "del", "leased");
        ParleyProcess.await("the changes", () -> {
            try {
                return etcdctl("--endpoints", parley, "get", "", "--prefix", "--keys-only")
                        .equals("a\n\nnew\n\n");
            } catch (IOException | InterruptedException failure) {
                throw new IllegalStateException(failure);
            }
        });
        following.terminate();
        assertEquals(0, following.awaitExit(ParleyProcess.PATIENCE));
        assertTrue(leases(parley).contains(lease));

        etcdctl(to, "snapshot", "save", "etcd.db");
        etcdctl("--endpoints=" + parley, "del", "new");
        assertEnds(0, "equal: 2 keys", "import", "etcd", "--file", path("etcd.db"));
        assertEnds(0, "wrote ", "export", "etcd", path("exported.db"));
        etcdctl("snapshot", "status", "exported.db");
    }
}
