package dev.parley.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.fixture.KvClient;
import dev.parley.fixture.ParleyProcess;
import dev.parley.fixture.TestProgram;
import dev.parley.http.TestPorts;
import dev.parley.http.cli.fixture.CommandRun;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** A node with a ZooKeeper of the operator, which takes TLS only, demands a certificate, and has an authority of its own. */
@Tag("extended")
@Execution(ExecutionMode.CONCURRENT)
final class ExternalZooKeeperTlsTest {
    @TempDir
    Path directory;

    private final int port = TestPorts.free(2);
    private final int zooKeeperPort = port + 1;
    private Process zooKeeper;

    @BeforeEach
    void createCertificates() {
        create("pki");
        create("zookeeper");
    }

    @AfterEach
    void stop() {
        if (zooKeeper != null) {
            zooKeeper.destroyForcibly().onExit().join();
        }
    }

    private void create(String folder) {
        String out = directory.resolve(folder).toString();
        assertEquals(0, CommandRun.exitCodeOf("cert", "create", "--out", out, "--cluster", folder, "n1=127.0.0.1"));
    }

    /** ZooKeeper's own main class. Its certificate names 127.0.0.1, wherever it listens. */
    private void startZooKeeper(String address) throws IOException {
        Files.write(
                directory.resolve("zoo.cfg"),
                List.of(
                        "dataDir=" + directory.resolve("zookeeper/data"),
                        "secureClientPortAddress=" + address,
                        "secureClientPort=" + zooKeeperPort,
                        "serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory",
                        "ssl.keyStore.location=" + directory.resolve("zookeeper/n1/tls/node.pem"),
                        "ssl.trustStore.location=" + directory.resolve("pki/ca.pem"),
                        "ssl.clientAuth=need",
                        "admin.enableServer=false",
                        "preAllocSize=1024",
                        "metricsProvider.className=org.apache.zookeeper.metrics.impl.NullMetricsProvider"));
        List<String> command = TestProgram.java(
                System.getProperty("java.class.path"), "org.apache.zookeeper.server.ZooKeeperServerMain");
        command.add(directory.resolve("zoo.cfg").toString());
        zooKeeper = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("zookeeper.log").toFile())
                .start();
    }

    private ParleyProcess startNode(String zooKeeperHost) {
        return ParleyProcess.start(
                directory,
                "node",
                "--data=data",
                "--port=" + port,
                "--tls.directory=pki/n1/tls",
                "--tls.mode=require",
                "--zookeeper.connect=" + zooKeeperHost + ":" + zooKeeperPort);
    }

    private void trust(String authority) throws IOException {
        Files.copy(
                directory.resolve(authority),
                directory.resolve("pki/n1/tls/zookeeper-ca.pem"),
                StandardCopyOption.REPLACE_EXISTING);
    }

    private String log() {
        try {
            Path log = directory.resolve("data/parley.log");
            return Files.exists(log) ? Files.readString(log) : "";
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private void awaitRefusal(ParleyProcess node, String why) {
        ParleyProcess.await("refusal of the server", () -> {
            assertTrue(node.isAlive() && zooKeeper.isAlive(), () -> node.err() + log());
            assertEquals(List.of(), node.out(), "the node is not ready");
            return log().contains(why);
        });
    }

    @Test
    void aServerIsUsedOnlyOnceItsAuthorityIsTrusted() throws Exception {
        trust("pki/ca.pem");
        startZooKeeper("127.0.0.1");
        try (var node = startNode("127.0.0.1");
                var client = new KvClient(directory.resolve("pki/ca.pem"))) {
            awaitRefusal(node, "unable to find valid certification path");
            create("pki"); // renews the node's certificate, which it reads while it waits
            ParleyProcess.await("word of what it waits for", () -> !node.err().isEmpty());
            assertTrue(node.err().toString().contains("zookeeper-ca.pem"), node.err()::toString);
            ParleyProcess.await("renewal", () -> log().contains("loaded the new certificates"));
            assertFalse(log().contains("ProviderRegistry"), this::log);

            trust("zookeeper/ca.pem");

            node.awaitLine(line -> line.startsWith("ready "));
            assertEquals(201, client.put(port, "greeting?timeout=15s", "hello").status());
            assertEquals("hello", client.value(port, "greeting"));
        }
    }

    @Test
    void aServerWhoseCertificateNamesAnotherHostIsRefused() throws Exception {
        trust("zookeeper/ca.pem");
        startZooKeeper("127.0.0.2");
        try (var node = startNode("127.0.0.2")) {
            awaitRefusal(node, "No subject alternative names matching IP address 127.0.0.2");
        }
    }
}
