package dev.parley.client;

import static java.nio.charset.StandardCharsets.UTF_16;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.tls.NodeTls;
import dev.parley.coordination.tls.Pem;
import dev.parley.coordination.tls.TestCertificate;
import dev.parley.coordination.tls.TestCertificate.Usage;
import dev.parley.coordination.tls.TlsFile;
import dev.parley.coordination.tls.TlsMode;
import dev.parley.coordination.tls.TlsSamples;
import dev.parley.http.api.settings.HttpConfig;
import dev.parley.http.server.TestServer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The Java client reads its TLS files without Bouncy Castle, and must agree with the node's reader. */
final class ClientCertificatesTest {
    private static final Optional<String> PASSWORD = Optional.of(TlsSamples.PASSWORD);
    private static final List<String> KEYS = Stream.concat(TlsSamples.KEYS.stream(), TlsSamples.ENCRYPTED_KEYS.stream())
            .toList();

    @TempDir
    Path directory;

    private static CertificateFile sample(String name, Optional<String> password) {
        return new CertificateFile(name, TlsSamples.bytes(name), password);
    }

    private static List<X509Certificate> asNodeReads(String name) throws Exception {
        return TlsFile.parse(name, TlsSamples.bytes(name), PASSWORD).certificates();
    }

    @Test
    void everyFormatIsRead() throws Exception {
        for (String key : KEYS) {
            List<X509Certificate> expected = asNodeReads(TlsSamples.certificateOf(key));
            assertEquals(
                    expected, ClientCertificates.chain(sample(key, PASSWORD).key(), expected), key);
        }
        for (String name : TlsSamples.CERTIFICATES) {
            assertEquals(asNodeReads("ec.crt"), sample(name, PASSWORD).certificates(), name);
        }
        for (var variant : TlsSamples.combined().entrySet()) {
            var file = new CertificateFile(variant.getKey(), variant.getValue(), Optional.empty());
            assertEquals(asNodeReads("ec.crt"), ClientCertificates.chain(file.key(), file.certificates()));
        }
    }

    @Test
    void aPasswordIsUtf8OrMarkedUtf16() throws Exception {
        Path file = directory.resolve("password");
        for (String charset : List.of("UTF-8", "UTF-16LE", "UTF-16BE")) {
            Files.writeString(file, "\uFEFFpässword\r\n", Charset.forName(charset));
            assertEquals("pässword", ClientCertificates.firstLine(file), charset);
        }
        for (byte[] other :
                List.of("ÿä".getBytes(StandardCharsets.ISO_8859_1), "pass".getBytes(StandardCharsets.UTF_16LE))) {
            Files.write(file, other);
            String message = assertThrows(IllegalArgumentException.class, () -> ClientCertificates.firstLine(file))
                    .getMessage();
            assertTrue(message.startsWith(file.toString()) && message.endsWith("save the file as UTF-8"), message);
        }
    }

    @Test
    void aRefusalNamesTheCause() {
        for (String key : TlsSamples.ENCRYPTED_KEYS) {
            assertKeyRefused("it is encrypted", sample(key, Optional.empty()));
            assertKeyRefused("password is wrong", sample(key, Optional.of("other")));
        }
        assertKeyRefused("openssl pkcs8", sample("ec-scrypt.key", PASSWORD));
        assertKeyRefused("no private key", sample("ec.crt", PASSWORD));
    }

    private static void assertKeyRefused(String reason, CertificateFile file) {
        String message = assertThrows(IllegalArgumentException.class, file::key).getMessage();
        assertTrue(message.contains(reason), message);
    }

    @Test
    @Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void damagedFilesAreReadOrRefused() {
        byte[] nested = Pem.block("CERTIFICATE", TlsSamples.deeplyNested()).getBytes(StandardCharsets.UTF_8);
        assertThrows(IllegalArgumentException.class, () -> new CertificateFile("f", nested, PASSWORD).certificates());
        List<String> names =
                Stream.concat(KEYS.stream(), TlsSamples.CERTIFICATES.stream()).toList();
        var random = new SplittableRandom(Long.getLong("fuzz.seed", 1));
        int rounds = Integer.getInteger("fuzz.rounds", 500);
        int refused = 0;
        for (int round = 0; round < rounds; round++) {
            String name = names.get(round % names.size());
            try {
                var file = new CertificateFile(name, TlsSamples.damaged(name, random), PASSWORD);
                if (name.startsWith("certificate")) {
                    file.certificates();
                } else {
                    file.key();
                }
            } catch (IllegalArgumentException refusal) {
                assertTrue(refusal.getMessage().startsWith(name + " cannot be used"), refusal::toString);
                refused++;
            }
        }
        assertTrue(refused > rounds / 4 && refused < rounds, refused + " were refused");
    }

    /** Gives the node and the client new certificates from a new CA. The client's chain is in reverse order. */
    private void issueAll(String name) throws Exception {
        TestCertificate root = TestCertificate.root(name, 9);
        TestCertificate middle = root.issue("middle", Usage.AUTHORITY, 9);
        TestCertificate client = middle.issue("app", Usage.CLIENT, 9);
        root.issue("n1", Usage.NODE, 9, "127.0.0.1").writeWithKey(directory.resolve("node.pem"));
        Files.writeString(directory.resolve("nodes-ca.pem"), root.pem());
        Files.writeString(directory.resolve("clients-ca.pem"), root.pem());
        Files.writeString(directory.resolve("app.crt"), middle.pem() + client.pem());
        Files.writeString(directory.resolve("app.key"), client.keyPem());
    }

    @Test
    void aRunningClientFollowsItsFiles() throws Exception {
        issueAll("first");
        NodeTls tls = NodeTls.open(TlsMode.REQUIRE, directory, Instant.now());
        Path access = Files.writeString(directory.resolve("app.access"), "Authorization: Bearer any\r\n", UTF_16);
        try (TestServer server = TestServer.start(new HttpConfig("127.0.0.1", 0, "n1", "test", "1", List.of())
                .withTls(Optional.of(tls))
                .withAdmission(new HttpConfig.Admission(true, false, false)))) {
            ParleyClient client = ParleyClient.of(ClientSettings.of("https://127.0.0.1:" + server.port())
                    .withAccessFile(access)
                    .withCaFile(directory.resolve("nodes-ca.pem"))
                    .withCertificateFiles(directory.resolve("app.crt"), directory.resolve("app.key")));
            assertEquals(1, client.keys().put("a", "1"));

            Files.writeString(directory.resolve("app.key"), "half written");
            assertEquals(2, client.keys().put("a", "2"));

            issueAll("second");
            assertTrue(tls.reload(Instant.now()));
            assertEquals(3, client.keys().put("a", "3"));
        }
    }
}
