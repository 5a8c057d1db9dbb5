package dev.parley.consistency.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.consistency.checker.Validity;
import dev.parley.consistency.run.Plan;
import dev.parley.consistency.run.Runner;
import dev.parley.consistency.run.Steps;
import dev.parley.consistency.workload.Workloads;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the suite against a node that requires client certificates. */
@Tag("extended")
final class ClientCertificateProcessTest {
    private static final NodeBuild BUILD = NodeBuild.right(
            Path.of(System.getProperty("java.home"), "bin", "java"),
            Path.of("..", NodeBuild.JAR).toAbsolutePath());
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final String CERTIFICATE = "PARLEY_CERTIFICATE_FILE";

    @TempDir
    private Path directory;

    @Test
    void onlyACertificateOfTheClusterIsAccepted() throws InterruptedException {
        Path own = createCertificates("own");
        Path foreign = createCertificates("foreign");
        Map<String, String> settings = Map.of(
                "PARLEY_TLS_MODE", "require",
                "PARLEY_TLS_CLIENT_CERTIFICATES", "required",
                "PARLEY_TLS_DIRECTORY", own.resolve("n1/tls").toString());
        try (Cluster cluster = new LocalProcesses(BUILD, 1, directory.resolve("nodes"), settings)) {
            URI url =
                    URI.create("https://" + cluster.machines().getFirst().url().getAuthority());
            Map<String, String> variables = new HashMap<>();
            variables.put("PARLEY_CA_FILE", own.resolve("ca.pem").toString());
            variables.put(CERTIFICATE, own.resolve("client.pem").toString());
            assertEquals(Validity.VALID, run(url, variables));

            variables.put(
                    "PARLEY_CERTIFICATE_KEY_FILE", foreign.resolve("client.pem").toString());
            assertRefused(url, variables, "does not belong to the first certificate");
            variables.put(CERTIFICATE, foreign.resolve("client.pem").toString());
            assertRefused(url, variables, "does not trust the client certificate in " + CERTIFICATE);
            variables.remove(CERTIFICATE);
            assertRefused(url, variables, "requires a client certificate; set " + CERTIFICATE);
        }
    }

    private Path createCertificates(String name) {
        Path out = directory.resolve(name);
        Shell.run(BUILD.operatorCommand("cert", "create", "--out", out.toString(), "n1=127.0.0.1"));
        return out;
    }

    private static void assertRefused(URI url, Map<String, String> variables, String explanation) {
        var refusal = assertThrows(ClusterException.class, () -> run(url, variables));
        assertTrue(refusal.getMessage().contains(explanation), refusal.getMessage());
    }

    private static Validity run(URI url, Map<String, String> variables) throws InterruptedException {
        return Runner.execute(
                        new Endpoints(List.of(url), ClusterCredentials.fromEnvironment(variables)),
                        new Plan("set", List.of(), TIMEOUT, 4, 400, 11, TIMEOUT, 40),
                        prefix -> Workloads.named("set").make(prefix, BUILD.jar()),
                        Steps.underFaults(none -> Optional.empty()))
                .verdict()
                .answer();
    }
}
