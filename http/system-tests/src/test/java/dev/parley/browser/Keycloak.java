package dev.parley.browser;

import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.parley.fixture.ParleyProcess;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.client.SharedJson;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** A real Keycloak with TLS and the realm {@code corp}. Maven downloads the distribution in the profile {@code extended}. */
final class Keycloak implements AutoCloseable {
    static final String CLIENT_SECRET = "client+secret:%/";
    static final String PASSWORD = "password";

    private final Path home;
    private final Path pki;
    private final String url;
    private final ParleyProcess server;

    /** @param pki the certificates of a secure cluster, which Keycloak shares */
    Keycloak(Path directory, int port, Path pki, String consoleUrl) throws IOException {
        this.home = Files.createDirectories(directory.resolve("keycloak"));
        this.pki = pki;
        this.url = "https://localhost:" + port;
        String archive =
                Objects.requireNonNull(System.getProperty("keycloak.archive"), "run this test with -Pextended");
        run("tar", "-xzf", archive, "--strip-components=1");
        Files.writeString(
                Files.createDirectories(home.resolve("data/import")).resolve("corp-realm.json"),
                Files.readString(Path.of("src/test/resources/keycloak/corp-realm.json"))
                        .replace("CONSOLE_URL", consoleUrl));
        // kc.config.built skips the rebuild on the first start, which is slow and unnecessary for the default database.
        server = ParleyProcess.startOther(
                home,
                "env",
                "JAVA_HOME=" + System.getProperty("java.home"),
                "JAVA_OPTS=-Dkc.config.built=true -Xms256m -Xmx1g -XX:+UseSerialGC -XX:TieredStopAtLevel=1",
                "bin/kc.sh",
                "start",
                "--import-realm",
                "--cache=local",
                "--hostname=" + url,
                "--http-host=127.0.0.1",
                "--https-port=" + port,
                "--https-certificate-file=" + pki.resolve("tls/node.pem"),
                "--https-certificate-key-file=" + pki.resolve("tls/node.pem"));
    }

    /** Each of the slow phases has its own timeout. */
    void awaitReady() {
        for (String phase : List.of("Initializing database schema", "Realm 'corp' imported", "Listening on")) {
            server.awaitLine(line -> line.contains(phase));
        }
        curl(issuerUrl(), "--retry", "60", "--retry-delay", "1");
    }

    String issuerUrl() {
        return url + "/realms/corp";
    }

    /** A JWT for the audience {@code parley}, with which the client {@code pipeline} can also administer the realm. */
    String pipelineToken() {
        String response = curl(
                issuerUrl() + "/protocol/openid-connect/token",
                "-upipeline:pipeline",
                "-dgrant_type=client_credentials");
        return SharedJson.read(response.getBytes(StandardCharsets.UTF_8))
                .path("access_token")
                .asString();
    }

    /** Returns the path of the new user, for {@link #administer}. */
    String addUser(String name, String... groups) {
        String location =
                administer("POST", "/users", """
                {"username": "%1$s", "email": "%1$s@corp.example", "emailVerified": true, "firstName": "%1$s", "lastName": "Test",
                 "enabled": true, "groups": %2$s, "credentials": [{"type": "password", "value": "%3$s"}]}
                """.formatted(name, Endpoint.JSON.valueToTree(groups), PASSWORD));
        return location.substring(location.indexOf("/users/"));
    }

    void rotateKey() {
        String formerHeader = pipelineToken().split("\\.")[0];
        administer("POST", "/components", """
                {"name": "next", "providerId": "rsa-generated", "providerType": "org.keycloak.keys.KeyProvider",
                 "config": {"priority": ["1000"]}}
                """);
        assertFalse(pipelineToken().startsWith(formerHeader), "Keycloak still signs with the former key");
    }

    /** Returns the response's header {@code Location}. */
    String administer(String method, String path, String json) {
        return curl(
                url + "/admin/realms/corp" + path,
                "-X" + method,
                "--json",
                json,
                "--oauth2-bearer",
                pipelineToken(),
                "-w%header{location}");
    }

    private String curl(String... arguments) {
        Stream<String> options = Stream.of(
                "-sS", "--fail-with-body", "--cacert", pki.resolve("ca.pem").toString());
        return run("curl", Stream.concat(options, Stream.of(arguments)).toArray(String[]::new));
    }

    private String run(String program, String... arguments) {
        return ParleyProcess.startOther(home, program, arguments).output();
    }

    @Override
    public void close() {
        server.close();
    }
}
