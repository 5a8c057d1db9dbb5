package dev.parley.http.cli.shared.client;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.FreshJvm;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Java decides once in each process which credentials it sends to a proxy, so the request runs in a new JVM. */
@Tag("extended")
final class GitHubTokenRequestTest {
    @Test
    void theProxyGetsItsPasswordWithTheRequestForATunnel(@TempDir Path directory) throws Exception {
        Path noHosts = Files.createFile(directory.resolve("hosts"));
        FreshJvm.run(directory, List.of("-Djdk.net.hosts.file=" + noHosts), GitHubTokenRequestTest.class);
    }

    public static void main(String[] arguments) throws IOException {
        try (var proxy = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            Map<String, String> runner = Map.of(
                    TokenLookup.GITHUB_URL,
                    "https://tokens.test/token",
                    TokenLookup.GITHUB_BEARER,
                    "bearer",
                    "https_proxy",
                    "http://ann:secret@127.0.0.1:" + proxy.getLocalPort());
            // The request gets no response, and ends with this JVM.
            Thread.ofPlatform().daemon().start(() -> GitHubTokenRequest.send(runner, "parley"));

            try (Socket client = proxy.accept()) {
                List<String> head = new BufferedReader(new InputStreamReader(client.getInputStream(), US_ASCII))
                        .lines()
                        .takeWhile(line -> !line.isEmpty())
                        .toList();
                String password = Base64.getEncoder().encodeToString("ann:secret".getBytes(US_ASCII));
                assertTrue(head.getFirst().startsWith("CONNECT tokens.test:443"), head.toString());
                assertTrue(head.contains("Proxy-Authorization: Basic " + password), head.toString());
            }
        }
    }
}
