package dev.parley.consistency.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.consistency.checker.Validity;
import dev.parley.consistency.checker.Verdict;
import dev.parley.consistency.cluster.Cluster;
import dev.parley.consistency.cluster.ClusterCredentials;
import dev.parley.consistency.cluster.ClusterException;
import dev.parley.consistency.cluster.Docker;
import dev.parley.consistency.cluster.Endpoints;
import dev.parley.consistency.cluster.Machine;
import dev.parley.consistency.cluster.NodeBuild;
import dev.parley.consistency.run.Plan;
import dev.parley.consistency.run.Runner;
import dev.parley.consistency.run.Steps;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Access control replaces the author of a change, and stays enforced on a restored node. The workloads must allow for both. */
@Tag("extended")
@Tag("containers")
class SecureWorkloadsTest {
    private static final Path JAR = Path.of("../http/target/parley.jar").toAbsolutePath();
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final int OPERATIONS_FOR_ONE_BACKUP = 95;

    @Test
    void configAndBackupAreValidWithAccessControl(@TempDir Path directory) throws IOException, InterruptedException {
        var secureNode = new Docker.Kind(NodeBuild.IMAGE, 1, 0, Map.of(), false, false, true, Optional.empty());
        try (Cluster cluster = Docker.withVolumes(secureNode, directory.resolve("nodes"))) {
            assertValid(cluster, "backup", OPERATIONS_FOR_ONE_BACKUP);
            assertValid(cluster, "config", 400);

            Machine node = cluster.machines().getFirst();
            Map<String, String> variables = new HashMap<>(node.credentials().environment());
            assertValid(borrowed(node, variables), "presence", 24);
            Path wrongToken = Files.writeString(directory.resolve("wrong"), "Authorization: Bearer parley_00_wrong");
            variables.put("PARLEY_ACCESS_FILE", wrongToken.toString());
            assertRefused(borrowed(node, variables), "rejects the token in PARLEY_ACCESS_FILE");
            variables.remove("PARLEY_ACCESS_FILE");
            assertRefused(borrowed(node, variables), "set PARLEY_ACCESS_FILE");
            assertRefused(borrowed(node, Map.of()), "set PARLEY_CA_FILE");
            URI plain = URI.create(node.url().toString().replace("https", "http"));
            assertRefused(new Endpoints(List.of(plain)), "requires TLS");
        }
    }

    private static Cluster borrowed(Machine node, Map<String, String> variables) {
        return new Endpoints(List.of(node.url()), ClusterCredentials.fromEnvironment(variables));
    }

    private static void assertRefused(Cluster cluster, String remedy) {
        var refusal = assertThrows(ClusterException.class, () -> assertValid(cluster, "set", 1));
        assertTrue(refusal.getMessage().contains(remedy), refusal.getMessage());
    }

    private static void assertValid(Cluster cluster, String workload, int operations) throws InterruptedException {
        Plan plan = new Plan(workload, List.of(), TIMEOUT, 4, 400, 11, TIMEOUT, operations);
        Verdict verdict = Runner.execute(
                        cluster,
                        plan,
                        prefix -> Workloads.named(workload).make(prefix, JAR),
                        Steps.underFaults(none -> Optional.empty()))
                .verdict();
        assertEquals(Validity.VALID, verdict.answer(), () -> workload + ": " + verdict.findings());
    }
}
