package dev.parley.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.fixture.ParleyProcess;
import dev.parley.fixture.TestProgram;
import dev.parley.http.TestPorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node on the server from Debian's package {@code zookeeper}, set up as a company might: with a required login and a hard quota. */
@Tag("extended")
final class DebianZooKeeperTest {
    private static final String SERVER_JAR = "/usr/share/java/zookeeper.jar";
    private static final String LOGIN_MODULE = "org.apache.zookeeper.server.auth.DigestLoginModule";

    @TempDir
    Path directory;

    private final int port = TestPorts.free(2);
    private final int zooKeeperPort = port + 1;
    private final HttpClient client = HttpClient.newHttpClient();
    private Process zooKeeper;

    @BeforeEach
    void startZooKeeper() throws IOException {
        assertTrue(Files.exists(Path.of(SERVER_JAR)), "install Debian's package zookeeper");
        Files.writeString(
                directory.resolve("jaas"),
                "Server { %1$s required user_parley=\"word\"; }; Client { %1$s required username=\"parley\" password=\"word\"; };"
                        .formatted(LOGIN_MODULE));
        Files.write(
                directory.resolve("zoo.cfg"),
                List.of(
                        "dataDir=" + directory.resolve("zookeeper"),
                        "clientPortAddress=127.0.0.1",
                        "clientPort=" + zooKeeperPort,
                        "authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider",
                        "sessionRequireClientSASLAuth=true",
                        "enforceQuota=true",
                        "admin.enableServer=false",
                        "preAllocSize=1024"));
        zooKeeper = run("org.apache.zookeeper.server.ZooKeeperServerMain", "zoo.cfg");
        ParleyProcess.await("ZooKeeper's port", this::isListening);
    }

    @AfterEach
    void stop() {
        client.close();
        if (zooKeeper != null) {
            zooKeeper.destroyForcibly().onExit().join();
        }
    }

    private Process run(String mainClass, String... arguments) throws IOException {
        List<String> command = TestProgram.java(SERVER_JAR, mainClass);
        command.add(1, "-Djava.security.auth.login.config=jaas");
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve(mainClass + ".log").toFile())
                .start();
    }

    private boolean isListening() {
        assertTrue(zooKeeper.isAlive());
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), zooKeeperPort)) {
            return socket.isConnected();
        } catch (IOException notYet) {
            return false;
        }
    }

    private void configure(String password) throws IOException {
        Files.writeString(directory.resolve("password"), password + "\r\n");
        Files.writeString(directory.resolve("node.yaml"), """
                http:
                  port: %d
                zookeeper:
                  connect: 127.0.0.1:%d
                  sasl:
                    user: parley
                    password-file: password
                """.formatted(port, zooKeeperPort));
    }

    private void assertDoctorSays(String expected) {
        try (var doctor = ParleyProcess.start(directory, "doctor", "--config=node.yaml")) {
            doctor.awaitExit(Duration.ofMinutes(1));
            assertTrue(doctor.out().toString().contains(expected), () -> doctor.out() + " " + doctor.err());
        }
    }

    private HttpResponse<String> send(String method, String path, String body) {
        var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .method(method, BodyPublishers.ofString(body));
        return client.sendAsync(request.build(), BodyHandlers.ofString()).join();
    }

    @Test
    void aNodeLogsInServesAndNamesAQuotaThatIsUsedUp() throws Exception {
        configure("wrong");
        assertDoctorSays("SASL login");
        configure("word");
        assertDoctorSays("lets this node create it");

        try (var node = ParleyProcess.start(directory, "node", "--config=node.yaml")) {
            node.awaitLine(line -> line.startsWith("ready "));
            assertEquals(201, send("PUT", "/v1/kv/a?timeout=30s", "1").statusCode());
            assertTrue(send("GET", "/v1/status", "").body().contains("\"entry_bytes_max\":10"));

            String server = "127.0.0.1:" + zooKeeperPort;
            Process setQuota =
                    run("org.apache.zookeeper.ZooKeeperMain", "-server", server, "setquota", "-B", "100000", "/parley");
            assertEquals(0, setQuota.waitFor());
            HttpResponse<String> refused = send("PUT", "/v1/kv/large?timeout=30s", "x".repeat(200_000));
            assertEquals(507, refused.statusCode(), refused::body);
            assertTrue(refused.body().contains("zookeeper-quota"), refused::body);

            ParleyProcess.await(
                    "a small write", () -> send("PUT", "/v1/kv/b", "1").statusCode() / 100 == 2);
            assertEquals(404, send("GET", "/v1/kv/large?timeout=30s", "").statusCode());
            assertDoctorSays("the hard quota of 100000 bytes on /parley");
        }
    }
}
