package dev.parley.http.cli.cert;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.tls.CredentialFiles;
import dev.parley.coordination.tls.NodeCertificates.Unusable;
import dev.parley.coordination.tls.NodeTls;
import dev.parley.coordination.tls.TlsMode;
import dev.parley.http.cli.Main;
import dev.parley.http.cli.fixture.CommandRun;
import dev.parley.http.node.config.ConfigSources;
import dev.parley.http.node.config.NodeConfig;
import dev.parley.http.node.config.ZooKeeperSettings;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CertificatesTest {
    private static final Instant NOW = Instant.now();

    @TempDir
    Path directory;

    private Path create(String folder, String... nodes) {
        Path out = directory.resolve(folder);
        List<String> words = Stream.concat(
                        Stream.of("cert", "create", "--out", out.toString(), "--cluster", "orders"), Stream.of(nodes))
                .toList();
        assertEquals(0, CommandRun.exitCodeOf(words.toArray(String[]::new)));
        return out;
    }

    @Test
    void aHostThatNoCertificateCanNameIsRefused() {
        Path out = directory.resolve("pki");
        for (String host : List.of("https://example.org", "example.org:7070", "10.0.0", "a.*.org", "")) {
            assertEquals(64, CommandRun.exitCodeOf("cert", "create", "--out", out.toString(), "--host", host, "n1=a"));
        }
        assertTrue(Files.notExists(out));
    }

    @Test
    void nodesThatAreAddedToAFolderBelongToItsCluster() throws IOException {
        Path out = create("pki", "n1=10.0.0.1", "n2=10.0.0.2", "n3=10.0.0.3");
        Path second = out.resolve("n2/node.yaml");
        String voter = Files.readString(second);
        Files.delete(second);

        assertEquals(0, CommandRun.exitCodeOf("cert", "create", "--out", out.toString(), "n4=10.0.0.4"));
        create("pki", "n1=10.0.0.1", "n2=10.0.0.2", "n3=10.0.0.3", "n4=10.0.0.4", "n5=10.0.0.5");

        assertEquals(voter, Files.readString(second));
        for (String node : List.of("n4", "n5")) {
            String yaml = Files.readString(out.resolve(node).resolve("node.yaml"));
            assertTrue(yaml.contains("cluster:\n  id: \"orders\""), yaml);
            assertTrue(
                    yaml.endsWith("zookeeper:\n  connect: \"10.0.0.1:17070,10.0.0.2:17070,10.0.0.3:17070\"\n"), yaml);
        }
    }

    @Test
    void certificatesOfAnotherOriginAreNotOverwritten() throws IOException {
        Path out = directory.resolve("company");
        Path own = Files.createDirectories(out.resolve("n1/tls")).resolve("node.pem");
        Files.writeString(own, "the only copy of a key");

        assertEquals(1, CommandRun.exitCodeOf("cert", "create", "--out", out.toString(), "n1=10.0.0.1"));

        assertEquals("the only copy of a key", Files.readString(own));
        assertEquals(List.of("n1"), List.of(out.toFile().list()));
        create("company", "n2=10.0.0.2");
    }

    @Test
    void aSecondClusterInAFolderGetsAWarning() throws IOException {
        Path out = create("pki", "n1=10.0.0.1");
        var errors = new StringWriter();

        int exitCode = Main.commandLine()
                .setErr(new PrintWriter(errors, true))
                .execute("cert", "create", "--out", out.toString(), "--cluster", "shop", "s1=10.0.1.1");

        assertEquals(0, exitCode);
        assertTrue(errors.toString().contains("describes a new cluster"), errors::toString);
        assertTrue(Files.readString(out.resolve("s1/node.yaml")).contains("server-id: 1"));
    }

    @Test
    void eachNodeGetsAFolderThatOnlyItsUserCanRead() throws IOException {
        Path out = create("pki", "n1=10.0.0.1", "n2=[fd00::2]:7071", "n3=orders-3.example.org", "n4=10.0.0.4");

        try (Stream<Path> all = Files.walk(out)) {
            for (Path path : all.toList()) {
                String mode = PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
                assertEquals(Files.isDirectory(path) ? "rwx------" : "rw-------", mode, path.toString());
            }
        }
        for (String node : List.of("n1", "n2", "n3", "n4")) {
            Path home = out.resolve(node);
            String yaml = Files.readString(home.resolve("node.yaml"))
                    .replace("secret-file: secret", "secret-file: " + home.resolve("secret"));
            Path file = Files.writeString(directory.resolve(node + ".yaml"), yaml);
            NodeConfig config = NodeConfig.from(new ConfigSources().file(file));
            assertEquals(TlsMode.REQUIRE, config.tls().orElseThrow().mode());
            assertTrue(config.http().advertiseUrl().startsWith("https://"), config.toString());
            assertEquals(node.equals("n4"), config.zookeeper() instanceof ZooKeeperSettings.External);
        }
    }

    @Test
    void newCertificatesAreUsedAndThoseOfStrangersRefused() throws Exception {
        Path tls = create("pki", "n1=10.0.0.1").resolve("n1/tls");
        Path strange = create("other", "n1=10.0.0.1").resolve("n1/tls");
        NodeTls node = NodeTls.open(TlsMode.REQUIRE, tls, NOW);
        X509Certificate first = node.certificates().self().certificate();
        assertFalse(node.reload(NOW));

        String own = Files.readString(tls.resolve("node.pem"));
        Files.copy(
                strange.resolve("node.pem"),
                tls.resolve("node.pem"),
                java.nio.file.StandardCopyOption.REPLACE_EXISTING);
        String why = assertThrows(Unusable.class, () -> node.reload(NOW)).getMessage();
        assertTrue(why.contains("would be refused by the other nodes"), why);
        assertEquals(first, node.certificates().self().certificate());

        Files.writeString(tls.resolve("node.pem"), own.substring(0, own.length() / 2));
        assertThrows(Unusable.class, () -> node.reload(NOW));

        Files.writeString(tls.resolve("node.pem"), own);
        create("pki", "n1=10.0.0.1");
        assertTrue(node.reload(NOW));
        assertFalse(first.equals(node.certificates().self().certificate()));
        assertThrows(Unusable.class, () -> node.reload(NOW.plus(Duration.ofDays(366))));
    }

    /** To exchange an authority, the new one is appended everywhere before the first certificate of it is used. */
    @Test
    void nodesOfAnAppendedAuthorityAreNodesAndClientsAreNot() throws Exception {
        Path ours = create("pki", "n1=10.0.0.1");
        Path next = create("next", "n1=10.0.0.1");
        Path tls = ours.resolve("n1/tls");
        NodeTls node = NodeTls.open(TlsMode.REQUIRE, tls, NOW);
        X509Certificate[] other = chain(next.resolve("n1/tls/node.pem"));
        assertFalse(node.isNode(other));

        Files.writeString(
                tls.resolve("nodes-ca.pem"),
                Files.readString(tls.resolve("nodes-ca.pem")) + Files.readString(next.resolve("ca.pem")));
        assertTrue(node.reload(NOW));
        assertTrue(node.isNode(other));
        assertTrue(node.isNode(chain(tls.resolve("node.pem"))));
        assertFalse(node.isNode(chain(ours.resolve("client.pem"))));
        assertFalse(node.isNode(new X509Certificate[0]));
    }

    private static X509Certificate[] chain(Path file) throws Exception {
        return CredentialFiles.of(file).read(Instant.now()).chain().toArray(X509Certificate[]::new);
    }
}
