package dev.parley.http.node;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.TestPorts;
import dev.parley.http.node.config.ConfigException;
import dev.parley.http.node.config.ConfigSources;
import dev.parley.http.node.config.NodeConfig;
import dev.parley.http.node.config.Setting;
import dev.parley.http.node.directory.NodeDirectory;
import dev.parley.http.node.runtime.NodeEnvironment;
import dev.parley.http.node.runtime.StartFailure;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class NodeTest {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    @TempDir
    Path directory;

    @Test
    void whoseDirectoryItIsIsSaid() throws IOException {
        Path missing = directory.resolve("not/there");
        assertEquals(
                "the data directory " + missing + " cannot be used: " + directory + " belongs to "
                        + Files.getOwner(directory).getName() + ", but this process runs as "
                        + System.getProperty("user.name")
                        + "; change the owner, or choose another directory with --data",
                NodeDirectory.unusable(missing, new AccessDeniedException(missing.toString()))
                        .getMessage());
    }

    @Test
    void aNodeThatFailsBeforeItListensSaysWhyAndLetsItsDirectoryGo() {
        try (var before = NodeDirectory.open(directory)) {
            before.identity().cluster(Optional.of("a"), "");
        }
        var config = NodeConfig.from(new ConfigSources()
                .flag(Setting.DATA_DIRECTORY.key(), directory.toString())
                .flag(Setting.CLUSTER_ID.key(), "b"));
        StartFailure failure = assertTimeoutPreemptively(
                PATIENCE,
                () -> assertThrows(StartFailure.class, () -> Node.open(config, "test", NodeEnvironment.real())));
        assertTrue(
                failure.getMessage().matches("cluster.id is set to b, but the data directory .* belongs to a; .*"),
                failure.getMessage());
        NodeDirectory.open(directory).close();
    }

    @Test
    void aNodeThatCannotRunProgramsAsTheirUserDoesNotRunThemAsItsOwn() {
        var config = NodeConfig.from(new ConfigSources()
                .flag(Setting.DATA_DIRECTORY.key(), directory.toString())
                .flag(Setting.PROCESSES_USER.key(), "no-such-user"));
        ConfigException refusal = assertTimeoutPreemptively(
                PATIENCE,
                () -> assertThrows(ConfigException.class, () -> Node.open(config, "test", NodeEnvironment.real())));
        assertEquals(
                "processes.user refers to the user no-such-user, who does not exist on this machine;"
                        + " correct the name, or create the user",
                refusal.getMessage());
        NodeDirectory.open(directory).close();
    }

    /** Proxies need a moment until they send requests elsewhere. */
    @Test
    @Tag("slow")
    void aNodeThatStopsIsNotReadyAndServesForItsDelay() throws Exception {
        int port = TestPorts.free(1);
        var config = NodeConfig.from(new ConfigSources()
                .flag(Setting.DATA_DIRECTORY.key(), directory.toString())
                .flag(Setting.HTTP_PORT.key(), Integer.toString(port))
                .flag(Setting.HTTP_STOP_DELAY.key(), "4s")
                .flag(Setting.AUDIT_LEVEL.key(), "writes"));
        Node node = Node.open(config, "test", NodeEnvironment.real());
        assertTrue(node.awaitReady(PATIENCE));
        long begun = System.nanoTime();
        CompletableFuture<Void> closing = CompletableFuture.runAsync(node::close);
        await().until(() -> status(port, "GET", "/readyz") == 503);
        assertEquals(2, status(port, "PUT", "/v1/kv/late") / 100);
        closing.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
        assertTrue(System.nanoTime() - begun >= Duration.ofSeconds(4).toNanos());
        requireWholeAuditLogIsTold(port);
    }

    /** What was written down last can be proved, too. */
    private void requireWholeAuditLogIsTold(int port) throws IOException {
        int lines = Files.readAllLines(directory.resolve("audit/audit.log")).size();
        var config = NodeConfig.from(new ConfigSources()
                .flag(Setting.DATA_DIRECTORY.key(), directory.toString())
                .flag(Setting.HTTP_PORT.key(), Integer.toString(port)));
        try (Node again = Node.open(config, "test", NodeEnvironment.real())) {
            assertTrue(again.awaitReady(PATIENCE));
            String roots = new String(
                    URI.create("http://127.0.0.1:" + port + "/v1/ledgers/parley.audit-roots/entries")
                            .toURL()
                            .openStream()
                            .readAllBytes(),
                    StandardCharsets.UTF_8);
            assertTrue(roots.contains("\\\"lines\\\":" + lines + ","), () -> lines + " lines, and " + roots);
        }
    }

    private static int status(int port, String method, String path) throws IOException {
        var connection = (HttpURLConnection)
                URI.create("http://127.0.0.1:" + port + path).toURL().openConnection();
        connection.setRequestMethod(method);
        return connection.getResponseCode();
    }
}
