package dev.parley.coordination.tls;

import static dev.parley.coordination.tls.TestCertificate.NOW;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.tls.NodeCertificates.Unusable;
import dev.parley.coordination.tls.TestCertificate.Usage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

final class NodeTlsTest {
    private static final String HOST = "n1.example.org";

    @TempDir
    Path directory;

    private NodeTlsFiles files;
    private TestCertificate root;
    private TestCertificate middle;
    private TestCertificate leaf;

    @BeforeEach
    void create() throws Exception {
        files = NodeTlsFiles.in(directory);
        root = TestCertificate.root("root", 1_000);
        middle = root.issue("middle", Usage.AUTHORITY, 500);
        leaf = middle.issue("n1", Usage.NODE, 100, HOST, "fd00::1");
        write("nodes-ca.pem", root);
        write("clients-ca.pem", root);
        writeNode(leaf, middle);
    }

    private Path write(String name, TestCertificate... certificates) throws Exception {
        return Files.writeString(directory.resolve(name), pem(certificates));
    }

    private static String pem(TestCertificate... certificates) {
        return Stream.of(certificates).map(TestCertificate::pem).collect(Collectors.joining());
    }

    private void writeNode(TestCertificate... certificates) throws Exception {
        Files.writeString(directory.resolve("node.pem"), leaf.keyPem() + pem(certificates));
    }

    private TestCertificate renewed(Usage usage, int days, String... hosts) throws Exception {
        return middle.sign("n1", leaf.keys(), usage, days, hosts);
    }

    private NodeTls open() throws Unusable {
        return NodeTls.open(TlsMode.REQUIRE, files, List.of(HOST, "[fd00:0::1]"), NOW);
    }

    private static void assertRefused(String reason, Executable reading) {
        String message = assertThrows(Unusable.class, reading).getMessage();
        assertTrue(message.contains(reason), message);
    }

    @Test
    void theChainIsBuiltFromTheCertificateOfTheKey() throws Exception {
        TestCertificate crossed = TestCertificate.root("former", 9).sign("root", root.keys(), Usage.AUTHORITY, -1);
        TestCertificate oldMiddle = root.sign("middle", middle.keys(), Usage.AUTHORITY, -1);
        TestCertificate oldLeaf = renewed(Usage.NODE, -1, HOST);

        writeNode(crossed, oldMiddle, middle, oldLeaf, leaf, leaf, TestCertificate.root("unrelated", 5));

        assertEquals(
                List.of(leaf.certificate(), middle.certificate()),
                open().certificates().self().chain());
    }

    @Test
    void aRefusalNamesTheRealCause() throws Exception {
        writeNode(leaf);
        assertRefused("its issuer CN=middle is not in that file", this::open);
        writeNode(leaf, root.sign("middle", middle.keys(), Usage.AUTHORITY, -1));
        assertRefused("its issuer CN=middle expired at", this::open);
        writeNode(renewed(Usage.SERVER, 9, HOST), middle);
        assertRefused("tls.public-cert-file", this::open);
        writeNode(renewed(Usage.CLIENT, 9), middle);
        assertRefused("lacks the extended key usage serverAuth", this::open);
    }

    @Test
    void aRenewalThatOthersWouldRejectIsRefused() throws Exception {
        NodeTls tls = open();
        writeNode(renewed(Usage.NODE, 200, "n2.example.org", "fd00::1"), middle);
        assertRefused("is not valid for this node's address " + HOST, () -> tls.reload(NOW));
        writeNode(renewed(Usage.NODE, 200, HOST), middle);
        assertRefused("is not valid for this node's address [fd00:0::1]", () -> tls.reload(NOW));
        writeNode(renewed(Usage.NODE, 200, "*.example.org", "fd00::1"), middle);
        write("nodes-ca.pem", root.sign("root", root.keys(), Usage.AUTHORITY, -1));
        assertRefused("CN=root, which expired", () -> tls.reload(NOW));
        assertEquals(leaf.certificate(), tls.certificates().self().certificate());

        write("nodes-ca.pem", root);
        assertTrue(tls.reload(NOW));
    }

    @Test
    void aFlawAtStartupIsAWarningAndDoesNotBlockRenewals() throws Exception {
        assertEquals(List.of(), CertificateChecks.warnings(files, open().certificates(), HOST, NOW));
        writeNode(renewed(Usage.NODE, 9), middle);
        NodeTls tls = open();
        String warnings =
                CertificateChecks.warnings(files, tls.certificates(), HOST, NOW).toString();
        assertTrue(
                warnings.contains("is not valid for this node's address " + HOST)
                        && warnings.contains("alternative name"),
                warnings);

        writeNode(renewed(Usage.NODE, 200), middle);
        assertTrue(tls.reload(NOW));
    }

    @Test
    void aPublicCertificateIsCheckedToo() throws Exception {
        TestCertificate authority = TestCertificate.root("public", 1_000);
        Path file = authority.issue("www", Usage.SERVER, 7, "www.example.org").writeWithKey(directory.resolve("www"));
        files = new NodeTlsFiles(
                files.self(),
                files.nodeAuthorities(),
                files.clientAuthorities(),
                Optional.of(CredentialFiles.of(file)),
                Optional.empty());
        assertExpiresIn(7);
        NodeTls tls = open();

        authority.issue("www", Usage.SERVER, 90, "shop.example.org").writeWithKey(file);
        assertRefused("is not valid for this node's address www.example.org", () -> tls.reload(NOW));
        authority.issue("www", Usage.SERVER, 90, "*.example.org").writeWithKey(file);
        assertTrue(tls.reload(NOW));
    }

    @Test
    void theExpiryIsTheEarliestOfAllThatIsInUse() throws Exception {
        TestCertificate retired = TestCertificate.root("retired", 1);
        write("nodes-ca.pem", retired, root);
        write("clients-ca.pem", retired, root);
        assertExpiresIn(100);
        writeNode(leaf, root.sign("middle", middle.keys(), Usage.AUTHORITY, 50));
        assertExpiresIn(50);
        write("nodes-ca.pem", root.sign("root", root.keys(), Usage.AUTHORITY, 40));
        assertExpiresIn(40);
        write("clients-ca.pem", TestCertificate.root("clients", 30));
        assertExpiresIn(30);
        write("zookeeper-ca.pem", TestCertificate.root("zookeeper", 20));
        assertExpiresIn(20);
    }

    private void assertExpiresIn(int days) throws Unusable {
        assertEquals(NOW.plus(Duration.ofDays(days)), open().expiry());
    }

    @Test
    void aClientOfTheNodesCaIsNoNode() throws Exception {
        NodeTls tls = open();
        assertTrue(tls.isNode(
                new X509Certificate[] {root.issue("n2", Usage.NODE, 9).certificate()}));
        assertFalse(tls.isNode(
                new X509Certificate[] {root.issue("app", Usage.CLIENT, 9).certificate()}));
    }
}
