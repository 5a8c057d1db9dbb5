package dev.parley.http.cli.cert;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.secret.SealingKeys;
import dev.parley.coordination.tls.CredentialFiles;
import dev.parley.coordination.tls.NodeCertificates.Unusable;
import dev.parley.coordination.tls.NodeTls;
import dev.parley.coordination.tls.TlsMode;
import dev.parley.http.cli.fixture.CommandRun;
import dev.parley.http.cli.shared.client.AccessFile;
import dev.parley.http.node.config.ConfigSources;
import dev.parley.http.node.config.NodeConfig;
import dev.parley.http.node.config.ZooKeeperSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
    void aSecondClusterInAFolderIsRefused() {
        Path out = create("pki", "n1=10.0.0.1");

        assertTrue(refusal(out, "--cluster", "shop", "s1=10.0.1.1").contains("belongs to the cluster orders"));
        assertTrue(Files.notExists(out.resolve("s1")));
    }

    @Test
    void aFolderWhoseNodesWereMovedAwayNeedsOneOfThemBack() throws IOException {
        Path out = create("pki", "n1=10.0.0.1");
        Path moved = Files.move(out.resolve("n1"), directory.resolve("moved"));

        assertTrue(refusal(out, "--cluster", "orders", "n2=10.0.0.2").contains("copy the node.yaml"));
        assertTrue(Files.notExists(out.resolve("n2")));

        Files.copy(
                moved.resolve("node.yaml"),
                Files.createDirectory(out.resolve("n1")).resolve("node.yaml"));
        create("pki", "n2=10.0.0.2");
        assertTrue(Files.readString(out.resolve("n2/node.yaml")).contains("connect: \"10.0.0.1:"));
    }

    private static String refusal(Path out, String... arguments) {
        var run = new CommandRun(
                Map.of(),
                Stream.concat(Stream.of("cert", "create", "--out", out.toString()), Stream.of(arguments))
                        .toList());
        assertEquals(1, run.exitCode());
        return run.errors();
    }

    private static NodeConfig config(Path out, String node) {
        return NodeConfig.from(new ConfigSources().fileOfNode(out.resolve(node).resolve("node.yaml")));
    }

    private static void assertHas(Path out, String node, String token, String key) throws IOException {
        NodeConfig config = config(out, node);
        assertEquals(
                token,
                AccessFile.content(config.initialAdminToken().orElseThrow().text()),
                node);
        assertEquals(
                SealingKeys.parse(key.lines().toList()).ids(),
                config.sealingKeys().ids(),
                node);
    }

    @Test
    void allNodesOfANewClusterGetOneTokenAndOneKeyEvenIfTheyAreAddedLater() throws IOException {
        Files.createFile(Files.createDirectory(directory.resolve("pki")).resolve(".gitignore"));
        Path out = create("pki", "n1=10.0.0.1", "n2=10.0.0.2", "n3=10.0.0.3");
        String token = Files.readString(out.resolve("admin.access"));
        String key = Files.readString(out.resolve("config.key"));

        create("pki", "n1=10.0.0.1", "n2=10.0.0.2", "n3=10.0.0.3", "n4=10.0.0.4");
        // The operator moves both files to a safer place.
        Files.delete(out.resolve("admin.access"));
        Files.delete(out.resolve("config.key"));
        create("pki", "n5=10.0.0.5");

        for (String node : List.of("n1", "n2", "n3", "n4", "n5")) {
            assertHas(out, node, token, key);
        }
        assertTrue(Files.notExists(out.resolve("admin.access")) && Files.notExists(out.resolve("config.key")));
        assertNotEquals(token, Files.readString(create("other", "n1=10.0.0.1").resolve("admin.access")));
    }

    @Test
    void aFirstCallThatFailedHalfwayLeavesNoOpenCluster() throws IOException {
        Path out = Files.createDirectory(directory.resolve("pki"));
        Path obstacle = Files.createFile(out.resolve("n1"));
        refusal(out, "n1=10.0.0.1");
        Files.delete(obstacle);

        create("pki", "n1=10.0.0.1");

        assertHas(
                out, "n1", Files.readString(out.resolve("admin.access")), Files.readString(out.resolve("config.key")));
    }

    /** @param appended to the node's configuration, as the guide of that version did for the key */
    private Path folderOfVersion15(String appended) throws IOException {
        Path out = create("pki", "n1=10.0.0.1");
        for (String file : List.of("admin.access", "config.key", "n1/admin.access", "n1/config.key")) {
            Files.delete(out.resolve(file));
        }
        Path yaml = out.resolve("n1/node.yaml");
        Files.writeString(yaml, Files.readString(yaml).replaceAll("(access|config):\n.*\n", "") + appended);
        return out;
    }

    @Test
    void anOpenClusterOfVersion15GetsNeitherATokenNorAKey() throws IOException {
        Path out = folderOfVersion15("");

        create("pki", "n1=10.0.0.1", "n2=10.0.0.2");
        assertTrue(Files.notExists(out.resolve("admin.access")) && Files.notExists(out.resolve("config.key")));
        Files.copy(create("other", "n1=10.0.0.1").resolve("admin.access"), out.resolve("admin.access"));
        create("pki", "n3=10.0.0.3");

        for (String node : List.of("n1", "n2", "n3")) {
            assertEquals(Optional.empty(), config(out, node).initialAdminToken(), node);
            assertTrue(config(out, node).sealingKeys().ids().isEmpty(), node);
        }
    }

    @Test
    void aNewNodeNeedsTheKeyThatWasAddedByHandButARenewalDoesNot() throws IOException {
        Path out = folderOfVersion15("config:\n  key-file: elsewhere/config.key\n");

        create("pki", "n1=10.0.0.1");
        assertTrue(refusal(out, "n2=10.0.0.2").contains("copy that file from a node to " + out.resolve("config.key")));
        assertTrue(Files.notExists(out.resolve("n2")));

        String key = SealingKeys.newKey(new SecureRandom());
        Files.writeString(out.resolve("config.key"), key);
        create("pki", "n2=10.0.0.2");
        assertEquals(
                SealingKeys.parse(List.of(key)).ids(),
                config(out, "n2").sealingKeys().ids());
        assertEquals(Optional.empty(), config(out, "n2").initialAdminToken());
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
            NodeConfig config = config(out, node);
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
