package dev.parley.consistency.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.consistency.client.MachineProbe;
import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.client.Reply;
import dev.parley.consistency.cluster.Cluster;
import dev.parley.consistency.cluster.ClusterCredentials;
import dev.parley.consistency.cluster.Docker;
import dev.parley.consistency.cluster.Machine;
import dev.parley.consistency.cluster.NodeBuild;
import dev.parley.consistency.cluster.Polling;
import dev.parley.consistency.json.Json;
import dev.parley.consistency.run.TestBed;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A process of each kind, registered by the newest release, keeps working while three containers are upgraded one after the other. */
@Tag("extended")
@Tag("containers")
class ProcessUpgradeTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final Map<String, String> SETTINGS = Map.of(
            "PARLEY_ZOOKEEPER_SESSION_TIMEOUT",
            "10s",
            "PARLEY_PROCESSES_COMMANDS",
            "count=[\"/bin/sh\",\"-c\",\"cat $PARLEY_ACCESS_FILE >/var/lib/parley/program.access;"
                    + " while :; do echo >>/var/lib/parley/count; sleep 0.5; done\"]");

    /** Each process is named after its kind. */
    private static final Map<String, String> ARGUMENTS = Map.of(
            "heartbeat", "{\"key\":\"work/heartbeat\"}",
            "command", "{\"command\":\"count\"}",
            "callback", "{\"url\":\"URL\"}",
            "cron", "{\"url\":\"URL\",\"schedule\":\"* * * * * *\"}");

    /** This job may catch up for longer than the test takes, so it never has a reason to miss a run. */
    private static final String PATIENT_JOB =
            "{\"kind\":\"cron\",\"arguments\":{\"url\":\"URL\",\"schedule\":\"*/10 * * * * *\",\"catch_up_ms\":3600000}}";

    @TempDir
    Path directory;

    @Test
    void processesOfVersion15KeepWorkingWithTheirPermissions() throws IOException {
        upgrade(builtJar("c8ef7c8a"), 23);
    }

    private Path builtJar(String release) throws IOException {
        return Files.copy(jarOf(release), directory.resolve("overlay.jar"));
    }

    private static Path jarOf(String release) throws IOException {
        Process process = new ProcessBuilder("../.ci/build-release", release)
                .redirectErrorStream(true)
                .start();
        List<String> output = process.inputReader().lines().toList();
        assertEquals(0, process.onExit().join().exitValue(), output::toString);
        return Path.of(output.getLast());
    }

    private void upgrade(Path overlay, long releasedLevel) throws IOException {
        var kind = new Docker.Kind(
                NodeBuild.IMAGE, 3, 0, TestBed.withDefaults(SETTINGS), false, false, true, Optional.of(overlay));
        try (Cluster cluster = new Docker(kind, directory.resolve("nodes"));
                WorkerPool service = new WorkerPool(cluster);
                NodeClient client = new NodeClient(cluster.machines().getFirst(), Duration.ofSeconds(30))) {
            service.start();
            cluster.machines().forEach(ProcessUpgradeTest::awaitReady);
            register(client, service);
            put(client, "/v1/processes/patient", PATIENT_JOB.replace("URL", service.url()));
            put(client, NodeClient.key("once-per/old"), "{\"start\":60,\"instance\":\"web-1\",\"claim\":\"c\"}");
            awaitWork(cluster, client, "before the upgrade");

            // A running container keeps the file that it has mounted, and gets the empty jar at its next start.
            Files.delete(overlay);
            new JarOutputStream(Files.newOutputStream(overlay), new Manifest()).close();
            for (Machine node : cluster.machines()) {
                Polling.require(
                        () -> level(client, node) == releasedLevel, TIMEOUT, node.name() + " did not run the release");
                node.stop();
                node.start();
                awaitReady(node);
                Polling.require(() -> level(client, node) > releasedLevel, TIMEOUT, node.name() + " was not upgraded");
                awaitWork(cluster, client, "after the upgrade of " + node.name());
                Polling.require(() -> programMayRead(cluster), TIMEOUT, "the program lost its permissions");
                // A registration would give a lost owner back, so it follows the checks.
                register(client, service);
            }
            assertNothingWasMissed(client);

            long token = highestToken(service);
            service.workers().forEach(worker -> worker.process().kill());
            service.start();
            Polling.require(() -> highestToken(service) > token, TIMEOUT, "no successor wrote with a higher token");
            List<Json> ticks = service.events("tick", "cron").stream()
                    .map(run -> run.get("tick"))
                    .toList();
            assertEquals(ticks.stream().distinct().toList(), ticks, "no tick runs twice");
        }
    }

    private static void awaitReady(Machine node) {
        assertTrue(Polling.await(() -> MachineProbe.isReady(node), TIMEOUT), node::log);
    }

    /** A service repeats its registration whenever it starts, so the same request must succeed at every stage. */
    private static void register(NodeClient client, WorkerPool service) {
        ARGUMENTS.forEach((kind, arguments) -> put(
                client,
                "/v1/processes/" + kind,
                "{\"kind\":\"" + kind + "\",\"arguments\":" + arguments.replace("URL", service.url()) + "}"));
    }

    private static void put(NodeClient client, String path, String body) {
        send(client, "PUT", path, body);
    }

    private static Reply send(NodeClient client, String method, String path, String body) {
        Reply reply = Polling.find(
                        () -> Optional.of(client.send(method, path, Map.of(), body))
                                .filter(answer -> answer.success() || answer.status() / 100 == 4),
                        TIMEOUT)
                .orElseThrow();
        assertTrue(reply.success(), reply::text);
        return reply;
    }

    private static void assertNothingWasMissed(NodeClient client) {
        List<Json> runs =
                send(client, "GET", "/v1/processes/patient", "").member("runs").items();
        assertFalse(runs.isEmpty());
        for (int i = 0; i < runs.size(); i++) {
            Instant due = Instant.parse(runs.getFirst().get("at").asText()).minusSeconds(10L * i);
            assertEquals(due, Instant.parse(runs.get(i).get("at").asText()), runs::toString);
            assertNotEquals("missed", runs.get(i).get("state").asText(), runs::toString);
        }
        Json libraryJob =
                send(client, "GET", "/v1/jobs", "").member("items").items().getFirst();
        assertEquals("ok", libraryJob.get("health").asText());
    }

    /** Tries the tokens that the program has left on the nodes, of which only that of the running instance is valid. */
    private boolean programMayRead(Cluster cluster) {
        return cluster.machines().stream().anyMatch(node -> {
            String header = node.onDisk("cat program.access 2>/dev/null || true");
            if (!header.startsWith("Authorization: ")) {
                return false;
            }
            try {
                var environment = new HashMap<>(node.credentials().environment());
                environment.put(
                        "PARLEY_ACCESS_FILE",
                        Files.writeString(directory.resolve("program.access"), header)
                                .toString());
                try (var program =
                        new NodeClient(node, ClusterCredentials.fromEnvironment(environment), Duration.ofSeconds(30))) {
                    return program.send("GET", NodeClient.key("work/heartbeat")).success();
                }
            } catch (IOException failure) {
                throw new UncheckedIOException(failure);
            }
        });
    }

    private static void awaitWork(Cluster cluster, NodeClient client, String when) {
        for (String kind : ARGUMENTS.keySet()) {
            Set<String> seen = new HashSet<>();
            boolean works = Polling.await(
                    () -> {
                        progress(cluster, client, kind).ifPresent(seen::add);
                        return seen.size() > 1;
                    },
                    TIMEOUT);
            assertTrue(
                    works,
                    () -> "no work " + when + ": "
                            + client.send("GET", "/v1/processes/" + kind).text());
        }
    }

    /** Returns a text that changes whenever the process does some work. */
    private static Optional<String> progress(Cluster cluster, NodeClient client, String kind) {
        if (kind.equals("command")) {
            return Optional.of(cluster.machines().stream()
                    .map(node -> node.onDisk("cat count 2>/dev/null | wc -l"))
                    .collect(Collectors.joining()));
        }
        return client.send("GET", NodeClient.key("work/" + kind)).header("etag");
    }

    private static long level(NodeClient client, Machine node) {
        return client.send("GET", "/v1/members/" + node.name())
                .member("format_level")
                .asLong(0);
    }

    private static long highestToken(WorkerPool service) {
        return service.events("write", "callback").stream()
                .mapToLong(write -> write.get("token").asLong(0))
                .max()
                .orElseThrow();
    }
}
