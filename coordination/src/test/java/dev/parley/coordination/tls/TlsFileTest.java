package dev.parley.coordination.tls;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

final class TlsFileTest {
    private static final Optional<String> PASSWORD = Optional.of(TlsSamples.PASSWORD);

    @TempDir
    Path directory;

    static Stream<String> encryptedKeys() {
        return Stream.concat(TlsSamples.ENCRYPTED_KEYS.stream(), Stream.of("ec-scrypt.key"));
    }

    static Stream<String> keys() {
        return Stream.concat(TlsSamples.KEYS.stream(), encryptedKeys());
    }

    private static TlsFile sample(String name, Optional<String> password) throws GeneralSecurityException {
        return TlsFile.parse(name, TlsSamples.bytes(name), password);
    }

    private Path copy(String name) throws Exception {
        return Files.write(directory.resolve(name), TlsSamples.bytes(name));
    }

    private static void assertRefused(String reason, Executable reading) {
        String message = assertThrows(GeneralSecurityException.class, reading).getMessage();
        assertTrue(message.contains(reason), message);
    }

    @ParameterizedTest
    @MethodSource("keys")
    void everyKeyFormatFindsItsCertificate(String key) throws Exception {
        String certificate = TlsSamples.certificateOf(key);
        Path password = Files.writeString(directory.resolve("password"), TlsSamples.PASSWORD + "\r\n", UTF_16);

        Credentials read = new CredentialFiles(copy(certificate), copy(key), Optional.of(password)).read(Instant.now());

        assertEquals(sample(certificate, PASSWORD).certificates(), read.chain());
    }

    @ParameterizedTest
    @MethodSource("encryptedKeys")
    void aMissingOrWrongPasswordIsNamed(String key) {
        assertRefused(
                "tls.key-password-file", () -> sample(key, Optional.empty()).key());
        assertRefused(
                "password is wrong", () -> sample(key, Optional.of("other")).key());
    }

    @Test
    void everyCertificateFormatAndEncodingIsRead() throws Exception {
        List<X509Certificate> expected = sample("ec.crt", PASSWORD).certificates();
        for (String name : TlsSamples.CERTIFICATES) {
            assertEquals(expected, sample(name, PASSWORD).certificates(), name);
        }
        for (var variant : TlsSamples.combined().entrySet()) {
            Path file = Files.write(directory.resolve(variant.getKey()), variant.getValue());
            assertEquals(expected, CredentialFiles.of(file).read(Instant.now()).chain(), variant.getKey());
        }
    }

    @Test
    void aRefusalNamesTheFileAndTheCause() {
        assertRefused("request.csr has no certificate, only CERTIFICATE REQUEST", () -> sample("request.csr", PASSWORD)
                .certificates());
        assertRefused("ec.crt has no private key, only CERTIFICATE", () -> sample("ec.crt", PASSWORD)
                .key());
        assertRefused(
                "rsa-pkcs1.key contains a key that does not match any certificate",
                () -> new CredentialFiles(copy("ec.crt"), copy("rsa-pkcs1.key"), Optional.empty()).read(Instant.now()));
        String two = TlsSamples.text("ec-sec1.key") + TlsSamples.text("rsa-pkcs1.key");
        assertRefused("several private keys", () -> TlsFile.parse("f", two.getBytes(UTF_8), PASSWORD)
                .key());
        String cut = TlsSamples.text("ec.crt") + TlsSamples.text("rsa.crt").substring(0, 200);
        assertRefused("incomplete", () -> TlsFile.parse("f", cut.getBytes(UTF_8), PASSWORD));
        assertRefused(
                "f is not PEM, DER or PKCS #12: line 1 of f contains a NUL",
                () -> TlsFile.parse("f", two.getBytes(StandardCharsets.UTF_16LE), PASSWORD));
        assertRefused("is a directory", () -> TlsFile.read(directory, PASSWORD));
        assertRefused(
                "larger than 4 MiB",
                () -> TlsFile.read(Files.write(directory.resolve("f"), new byte[5 << 20]), PASSWORD));
    }

    @Test
    void deepNestingDoesNotOverflowTheStack() {
        byte[] nested = TlsSamples.deeplyNested();
        assertRefused("f ", () -> TlsFile.parse("f", nested, PASSWORD).certificates());
        for (String label : List.of("CERTIFICATE", "PKCS7", "PRIVATE KEY", "EC PRIVATE KEY", "ENCRYPTED PRIVATE KEY")) {
            byte[] pem = Pem.block(label, nested).getBytes(UTF_8);
            assertRefused("f ", () -> TlsFile.parse("f", pem, PASSWORD).certificates());
            assertRefused("f ", () -> TlsFile.parse("f", pem, PASSWORD).key());
        }
    }

    /** {@code -Dfuzz.seed} and {@code -Dfuzz.rounds} make it search further. */
    @Test
    @Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    @Tag("slow")
    void damagedFilesAreReadOrRefused() throws Exception {
        List<String> names = Stream.of(TlsSamples.KEYS, TlsSamples.ENCRYPTED_KEYS, TlsSamples.CERTIFICATES)
                .flatMap(List::stream)
                .toList();
        List<X509Certificate> certificates = sample("ec.crt", PASSWORD).certificates();
        var random = new SplittableRandom(Long.getLong("fuzz.seed", 1));
        int rounds = Integer.getInteger("fuzz.rounds", 1_000);
        int refused = 0;
        for (int round = 0; round < rounds; round++) {
            String name = names.get(round % names.size());
            try {
                TlsFile file = TlsFile.parse(name, TlsSamples.damaged(name, random), PASSWORD);
                if (name.startsWith("certificate")) {
                    for (X509Certificate certificate : file.certificates()) {
                        Certificates.names(certificate, "127.0.0.1");
                        Certificates.chain(certificate, certificates, certificates, Instant.now());
                        Certificates.commonName(certificate);
                    }
                } else {
                    PrivateKeys.certificatesOf(file.key(), certificates);
                }
            } catch (GeneralSecurityException expected) {
                refused++;
            } catch (RuntimeException unexpected) {
                throw new AssertionError("round " + round + " with " + name, unexpected);
            }
        }
        assertTrue(refused > rounds / 4 && refused < rounds, refused + " were refused");
    }
}
