package dev.parley.http.cli.access;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.cli.Main;
import dev.parley.http.cli.shared.client.AccessFile;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.StandardOutput;
import dev.parley.http.cli.shared.terminal.StreamKind;
import dev.parley.http.cli.shared.terminal.Terminal;
import dev.parley.http.oidc.TestProvider;
import dev.parley.http.server.TestServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class IssuerCommandsTest {
    @TempDir
    Path directory;

    private final TestProvider provider = new TestProvider();
    private final TestServer server = TestServer.start();
    private final Map<String, String> environment =
            new HashMap<>(Map.of(Endpoint.VARIABLE, "127.0.0.1:" + server.port()));
    private final String putIssuer = "issuer put k8s --audience parley --url " + provider.url();

    @BeforeEach
    void start() {
        server.node().useNewestFormat();
        await().until(() ->
                server.put("/v1/access/users/ann", "{\"roles\":[\"root\"]}").status() == 201);
    }

    @AfterEach
    void stop() {
        server.close();
        provider.close();
    }

    private void run(String line, int exitCode, String expected) {
        var out = new ByteArrayOutputStream();
        var terminal = Terminal.of(
                InputStream.nullInputStream(),
                StreamKind.OTHER,
                new StandardOutput(out, StreamKind.OTHER),
                out,
                environment);
        assertEquals(exitCode, Main.run(List.of(line.split(" ")), terminal), () -> out.toString(UTF_8));
        assertTrue(out.toString(UTF_8).contains(expected), () -> out.toString(UTF_8));
    }

    @Test
    void anApplicationAuthenticatesWithABareJwtInItsAccessFile() throws IOException {
        Path keys = Files.writeString(directory.resolve("jwks.json"), "\uFEFF" + provider.keySet() + "\r\n");
        run(putIssuer + " --keys " + keys, ExitCode.OK, "issuer k8s");
        run("service new orders --env prod --issuer k8s --claim sub=shop:*", ExitCode.OK, "not a wildcard");
        run("user put orders.prod --issuer k8s --claim sub=shop:orders", ExitCode.OK, "user orders.prod");
        run("user list", ExitCode.OK, "prod (k8s sub=shop:orders)");
        server.put("/v1/access", "{\"mode\":\"enforce\"}");

        Path token = directory.resolve("token");
        environment.put(AccessFile.VARIABLE, token.toString());
        Files.writeString(token, provider.sign(provider.claims("shop:orders", System.currentTimeMillis())));
        run("access show", ExitCode.OK, "you are orders.prod");
        run("token rotate " + token, ExitCode.USAGE, "contains a JWT");
        assertEquals(0, provider.requests());

        // The provider stands in for a node that holds a request until the JWT has expired and been replaced.
        String current = Files.readString(token);
        Files.writeString(token, provider.sign(provider.claims("shop:orders", 0)));
        provider.handle("/v1/access", exchange -> {
            Files.writeString(token, current);
            TestProvider.respond(exchange, 503, "{}");
        });
        environment.put(Endpoint.VARIABLE, provider.url() + ",127.0.0.1:" + server.port());
        run("access show", ExitCode.OK, "you are orders.prod");
    }

    @Test
    void mistakesAreExplained() {
        run(putIssuer + "/typo --group cn=ops,dc=example=root", ExitCode.OK, "could not fetch the keys of k8s");
        run("issuer list --json", ExitCode.OK, "\"cn=ops,dc=example\":[\"root\"]");
        run(putIssuer + " --group ops", ExitCode.USAGE, "the form group=role");
        run("user put job --issuer k8s", ExitCode.USAGE, "at least one --claim");
        run("user put job --issuer k8s --claim ref=a --claim ref=b", ExitCode.USAGE, "twice");
        run("service new orders", ExitCode.USAGE, "--out");
    }
}
