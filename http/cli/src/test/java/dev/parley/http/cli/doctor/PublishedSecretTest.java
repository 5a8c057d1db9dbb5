package dev.parley.http.cli.doctor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.api.cluster.TestFacts;
import dev.parley.http.api.cluster.peer.PublishedSecret;
import dev.parley.http.cli.fixture.CommandRun;
import dev.parley.http.node.config.ConfigSources;
import dev.parley.http.node.config.NodeConfig;
import dev.parley.http.server.TestServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class PublishedSecretTest {
    private static final String OWN = "0123456789abcdef";

    @TempDir
    Path directory;

    private List<Diagnosis.Level> levelsFor(String secrets) throws IOException {
        Files.writeString(directory.resolve("secret"), secrets + "\n");
        Path file = Files.writeString(directory.resolve("node.yaml"), "cluster:\n  secret-file: secret\n");
        return ConfigCheck.of(NodeConfig.from(new ConfigSources().fileOfNode(file)), Optional.empty()).stream()
                .filter(finding -> finding.what().contains(PublishedSecret.FINDING))
                .map(Diagnosis::level)
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"compose.yaml", "compose.external.yaml"})
    void theSecretOfEachComposeFileGetsAWarningUntilItIsNoLongerAccepted(String name) throws IOException {
        Matcher published = Pattern.compile("PARLEY_CLUSTER_SECRET:-(.+)}")
                .matcher(Files.readString(Path.of("../../docker").resolve(name)));
        assertTrue(published.find());

        assertEquals(List.of(Diagnosis.Level.WARNING), levelsFor(published.group(1)));
        assertEquals(List.of(Diagnosis.Level.WARNING), levelsFor(OWN + "\n" + published.group(1)));
        assertEquals(List.of(), levelsFor(OWN));
    }

    private static String doctor(boolean acceptsPublishedSecret) {
        try (TestServer server = TestServer.start(new TestFacts() {
            @Override
            public boolean acceptsPublishedSecret() {
                return acceptsPublishedSecret;
            }
        })) {
            var run = new CommandRun(server.port(), "doctor", new byte[0]);
            run.exitCode();
            return run.outputSoFar();
        }
    }

    @Test
    void aRunningNodeWarnsToo() {
        assertTrue(doctor(true).contains("warning  n1 " + PublishedSecret.FINDING));
        assertFalse(doctor(false).contains("Compose"));
    }
}
