package dev.parley.consistency.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The files are those with which the readers of the nodes and of the Java client are tested. */
final class ClientKeyFilesTest {
    private static final Path FILES = Path.of("../coordination/src/test/resources/tls");

    private static ClientKeyFiles of(String certificate, String key, String password) {
        return new ClientKeyFiles(
                FILES.resolve(certificate),
                FILES.resolve(key),
                password.isEmpty() ? Optional.empty() : Optional.of(FILES.resolve(password)));
    }

    @ParameterizedTest
    @CsvSource({
        "rsa.crt, rsa-pkcs1.key",
        "ec.crt, ec-sec1.key",
        "ec.crt, ec-aes.key",
        "ec.crt, ec-pbes1.key",
        "ec-bag-attributes.pem, ec-bag-attributes.pem",
        "ed25519.crt, ed25519-pkcs8.key",
        "pss.crt, pss-pkcs8.key"
    })
    void theUsualKeysAreAccepted(String certificate, String key) throws Exception {
        assertEquals(1, of(certificate, key, "password").keyManagers().length);
    }

    @ParameterizedTest
    @CsvSource({
        "ec.crt, ec.crt, '', set PARLEY_CERTIFICATE_KEY_FILE",
        "ec.crt, ec-aes.key, '', set PARLEY_CERTIFICATE_PASSWORD_FILE",
        "ec.crt, ec-aes.key, ec.crt, does not decrypt the key",
        "ec.crt, ec-scrypt.key, password, convert the key with openssl",
        "rsa.crt, rsa-traditional-aes.key, password, convert the key with openssl",
        "rsa.crt, ec-sec1.key, '', does not belong to the first certificate",
        "ec.crt, ed25519-pkcs8.key, '', does not belong to the first certificate",
        "ec-bundle.p12, ec-bundle.p12, password, ec-bundle.p12 must be text"
    })
    void anUnusableKeyIsExplained(String certificate, String key, String password, String explanation) {
        String refusal = assertThrows(ClusterException.class, of(certificate, key, password)::keyManagers)
                .getMessage();

        assertTrue(refusal.contains(key) && refusal.contains(explanation), refusal);
    }
}
