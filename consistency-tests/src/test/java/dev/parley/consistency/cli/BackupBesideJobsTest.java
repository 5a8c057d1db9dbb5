package dev.parley.consistency.cli;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.consistency.checker.Verdict;
import dev.parley.consistency.client.MachineProbe;
import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.client.Reply;
import dev.parley.consistency.cluster.Cluster;
import dev.parley.consistency.cluster.Endpoints;
import dev.parley.consistency.cluster.LocalProcesses;
import dev.parley.consistency.cluster.Machine;
import dev.parley.consistency.cluster.NodeBuild;
import dev.parley.consistency.cluster.Polling;
import dev.parley.consistency.json.Json;
import dev.parley.consistency.run.Plan;
import dev.parley.consistency.run.Runner;
import dev.parley.consistency.run.Steps;
import dev.parley.consistency.service.JsonServer;
import dev.parley.consistency.workload.Workloads;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The workload {@code backup} restores a copy of a user's cluster, which must neither run the user's jobs nor call the user's hooks. The
 * cluster has no access control, because that alone would keep the copy from calling a private address.
 */
@Tag("extended")
final class BackupBesideJobsTest {
    private static final Path JAR = Path.of("../http/target/parley.jar").toAbsolutePath();
    private static final Path JAVA = Path.of(System.getProperty("java.home"), "bin", "java");
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final int OPERATIONS_FOR_ONE_BACKUP = 95;
    private static final int TICKS_BESIDE_COPY = 8;

    private final List<Json> ticks = new CopyOnWriteArrayList<>();
    private final List<Json> events = new CopyOnWriteArrayList<>();

    @TempDir
    private Path directory;

    @Test
    void noTickOrEventIsDeliveredTwice() throws Exception {
        try (JsonServer job = recordingIn(ticks);
                JsonServer hook = recordingIn(events);
                Cluster cluster =
                        new LocalProcesses(NodeBuild.right(JAVA, JAR), 1, directory.resolve("nodes"), Map.of());
                NodeClient node = new NodeClient(cluster.machines().getFirst(), TIMEOUT)) {
            Machine machine = cluster.machines().getFirst();
            Polling.require(() -> MachineProbe.isReady(machine), TIMEOUT, "the node was not ready");
            send(node, "PUT", "/v1/hooks/all", "{'event':'*','url':'http://127.0.0.1:%d/'}".formatted(hook.port()));
            send(
                    node,
                    "POST",
                    "/v1/singletons",
                    "{'name':'job','kind':'cron','arguments':{'schedule':'* * * * * *','url':'http://127.0.0.1:%d/'}}"
                            .formatted(job.port()));
            Polling.require(
                    () -> !ticks.isEmpty() && !events.isEmpty(), TIMEOUT, "the job and the hook were not called");

            String whole = runSuite(node.base(), this::letTheCopyLive);
            assertTrue(whole.contains("verdict valid with 1 restored"), whole);
            assertOnlyTheOriginalHasCalled(node);

            String interrupted = runSuite(node.base(), suite -> suite.toHandle().destroy());
            assertTrue(interrupted.contains("The run has no verdict, because a signal"), interrupted);
            assertOnlyTheOriginalHasCalled(node);
        }
    }

    private static JsonServer recordingIn(List<Json> calls) {
        return new JsonServer(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), call -> {
            calls.add(call);
            return JsonServer.Response.of(200);
        });
    }

    private static Json send(NodeClient node, String method, String path, String body) {
        Reply reply = node.send(method, path, Map.of(), body.replace('\'', '"'));
        assertTrue(reply.success(), () -> path + ": " + reply.json().text());
        return reply.json();
    }

    /** A run that ends after a number of operations, which the command line cannot ask for, takes a backup on any machine. */
    static final class OneBackup {
        private OneBackup() {}

        public static void main(String[] arguments) throws InterruptedException {
            try (var guest = new GuestRun("backup", new PrintWriter(System.err, true, Charset.defaultCharset()))) {
                Verdict verdict = Runner.execute(
                                new Endpoints(List.of(URI.create(arguments[0]))),
                                new Plan("backup", List.of(), TIMEOUT, 4, 400, 11, TIMEOUT, OPERATIONS_FOR_ONE_BACKUP),
                                prefix -> Workloads.named("backup").make(prefix, JAR),
                                guest.around(Steps.underFaults(none -> Optional.empty())))
                        .verdict();
                String restored = verdict.facts()
                        .getOrDefault("backups_restored", Json.of(0))
                        .text();
                System.out.println(
                        "verdict " + verdict.answer() + " with " + restored + " restored: " + verdict.findings());
            }
        }
    }

    /** Returns what the suite has printed. The action gets the suite's process as soon as that has started a restored node. */
    private String runSuite(URI url, Consumer<Process> besideTheCopy) throws IOException, InterruptedException {
        Path log = directory.resolve("log");
        Process suite = new ProcessBuilder(
                        JAVA.toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        OneBackup.class.getName(),
                        url.toString())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            ProcessHandle copy = Polling.find(
                            () -> suite.descendants()
                                    .filter(BackupBesideJobsTest::isNode)
                                    .findAny(),
                            TIMEOUT)
                    .orElseThrow(() -> new AssertionError("the suite started no copy"));
            besideTheCopy.accept(suite);
            suite.waitFor();
            Polling.require(() -> !copy.isAlive(), TIMEOUT, "the copy did not end");
            return Files.readString(log);
        } finally {
            suite.descendants().forEach(ProcessHandle::destroyForcibly);
            suite.destroyForcibly();
        }
    }

    /** The suite reads a small copy and removes it before it could call anybody. A pause stands for the time that a large one takes. */
    private void letTheCopyLive(Process suite) {
        signal(suite, "STOP");
        int enough = ticks.size() + TICKS_BESIDE_COPY;
        Polling.require(() -> ticks.size() >= enough, TIMEOUT, "the job did not go on");
        signal(suite, "CONT");
    }

    private static void signal(Process process, String name) {
        try {
            Process kill = new ProcessBuilder("/bin/sh", "-c", "kill -" + name + " " + process.pid()).start();
            assertEquals(0, kill.onExit().join().exitValue());
        } catch (IOException notStarted) {
            throw new UncheckedIOException(notStarted);
        }
    }

    private static boolean isNode(ProcessHandle process) {
        return process.info().arguments().map(List::of).orElse(List.of()).contains("node");
    }

    /** A copy would repeat the ticks since its backup, and would report its own start as further events. */
    private void assertOnlyTheOriginalHasCalled(NodeClient node) {
        List<String> due = ticks.stream().map(call -> call.get("tick").asText()).toList();
        List<String> delivered =
                events.stream().map(BackupBesideJobsTest::identity).toList();
        List<String> happened = send(node, "GET", "/v1/events?limit=1000", "").get("events").items().stream()
                .map(BackupBesideJobsTest::identity)
                .toList();
        assertAll(
                () -> assertEquals(due.stream().distinct().toList(), due),
                () -> assertEquals(
                        delivered.stream().distinct().filter(happened::contains).toList(), delivered));
    }

    private static String identity(Json event) {
        return event.get("id").plainText() + " at " + event.get("at").plainText();
    }
}
