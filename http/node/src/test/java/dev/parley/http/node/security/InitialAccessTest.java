package dev.parley.http.node.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.TestPorts;
import dev.parley.http.node.Node;
import dev.parley.http.node.config.ConfigException;
import dev.parley.http.node.config.ConfigSources;
import dev.parley.http.node.config.NodeConfig;
import dev.parley.http.node.config.Setting;
import dev.parley.http.node.runtime.NodeEnvironment;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class InitialAccessTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final String TOKEN = "parley_0123456789ab_" + "5e".repeat(32);

    @TempDir
    Path directory;

    private final int port = TestPorts.free(1);

    private NodeConfig config(String accessFile) throws IOException {
        Path file = Files.writeString(directory.resolve("admin.access"), accessFile);
        return NodeConfig.from(new ConfigSources()
                .flag(Setting.DATA_DIRECTORY.key(), directory.resolve("data").toString())
                .flag(Setting.HTTP_PORT.key(), Integer.toString(port))
                .flag(Setting.ACCESS_INITIAL_ADMIN_FILE.key(), file.toString()));
    }

    private int status(String method, String path, String body, String token) throws IOException {
        var connection = (HttpURLConnection)
                URI.create("http://127.0.0.1:" + port + path).toURL().openConnection();
        try {
            connection.setRequestMethod(method);
            if (!token.isEmpty()) {
                connection.setRequestProperty("Authorization", "Bearer " + token);
            }
            if (!body.isEmpty()) {
                connection.setDoOutput(true);
                connection.setRequestProperty("Content-Type", "application/json");
                connection.getOutputStream().write(body.getBytes(StandardCharsets.UTF_8));
            }
            return connection.getResponseCode();
        } finally {
            connection.disconnect();
        }
    }

    @Test
    void aNewClusterServesNobodyWithoutATokenAndARestartRevertsNothing() throws IOException {
        NodeConfig config = config("\uFEFFAuthorization: Bearer " + TOKEN + "\r\n");
        try (Node node = Node.open(config, "test", NodeEnvironment.real())) {
            Set<Integer> anonymous = new TreeSet<>(Set.of(401, 503));
            long deadline = System.nanoTime() + PATIENCE.toNanos();
            while (status("GET", "/readyz", "", "") != 200) {
                assertTrue(System.nanoTime() < deadline, "the node did not become ready");
                anonymous.add(status("PUT", "/v1/kv/early", "1", ""));
                anonymous.add(status("GET", "/v1/groups", "", ""));
            }
            assertEquals(Set.of(401, 503), anonymous);
            assertEquals(401, status("GET", "/v1/kv/early", "", ""));
            assertEquals(404, status("GET", "/v1/kv/early", "", TOKEN));
            assertTrue(node.awaitReady(PATIENCE));
            assertEquals(2, status("PUT", "/v1/access", "{\"mode\":\"off\"}", TOKEN) / 100);
        }
        try (Node node = Node.open(config, "test", NodeEnvironment.real())) {
            assertTrue(node.awaitReady(PATIENCE));
            assertEquals(404, status("GET", "/v1/kv/early", "", ""));
        }
    }

    @Test
    void aWeakOrMalformedTokenIsRefusedWithoutBeingShown() {
        for (String content : List.of("", "hunter2", "Authorization: Bearer parley_0123456789ab_hunter2")) {
            String message = String.valueOf(
                    assertThrows(ConfigException.class, () -> config(content)).getMessage());
            assertTrue(message.startsWith("access.initial-admin-file must be a file with the one line"), message);
            assertFalse(message.contains("hunter2"), message);
        }
    }
}
