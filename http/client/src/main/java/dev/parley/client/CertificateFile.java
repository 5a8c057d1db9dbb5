package dev.parley.client;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.NoSuchAlgorithmException;
import java.security.PrivateKey;
import java.security.UnrecoverableKeyException;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A file with certificates, a private key or both, in PEM, DER, PKCS #7 or PKCS #12.
 *
 * <p>Nodes read these formats with Bouncy Castle. The client uses only the JDK, so that applications get no large dependency that
 * conflicts with their own version of it. Both readers are tested with the same files. Every failure is an {@link
 * IllegalArgumentException} that names the file.
 */
final class CertificateFile {
    private static final Pattern BEGIN = Pattern.compile("-----BEGIN ([A-Z0-9 #]{1,64})-----");
    private static final Pattern ENCRYPTION = Pattern.compile("^\\s*+Proc-Type: \\S++\\s++DEK-Info: (\\S++)");
    private static final String BEGIN_IN_BASE64 = "LS0tLS1CRUdJTi";
    private static final Set<String> CERTIFICATES =
            Set.of("CERTIFICATE", "X509 CERTIFICATE", "TRUSTED CERTIFICATE", "PKCS7", "CMS");
    private static final String PKCS8 = "PRIVATE KEY";
    private static final String PKCS1 = "RSA PRIVATE KEY";
    private static final String SEC1 = "EC PRIVATE KEY";
    private static final String ENCRYPTED = "ENCRYPTED PRIVATE KEY";
    private static final String PKCS12 = "PKCS12";
    private static final List<String> ALGORITHMS = List.of("EC", "RSA", "EdDSA", "RSASSA-PSS");

    /** @param encryption the header {@code DEK-Info} */
    private record Block(String label, Optional<String> encryption, byte[] der) {}

    private final String name;
    private final Optional<String> password;
    private final List<Block> blocks;

    CertificateFile(String name, byte[] content, Optional<String> password) {
        this.name = name;
        this.password = password;
        boolean isDer = content.length > 0
                && content[0] == DerValue.SEQUENCE
                && !new String(content, ISO_8859_1).contains("-----BEGIN ");
        String text = isDer ? "" : CredentialText.decode(name, content, IllegalArgumentException::new);
        try {
            this.blocks = isDer ? derBlocks(content) : pemBlocks(text);
        } catch (IllegalArgumentException | IndexOutOfBoundsException damaged) {
            throw unusable("it is damaged or incomplete", damaged);
        }
    }

    private static List<Block> pemBlocks(String saved) {
        // The blocks are ASCII, so other characters, such as no-break spaces, are noise.
        String ascii = saved.replaceAll("\\P{ASCII}", "").strip();
        String decoded = ascii.startsWith(BEGIN_IN_BASE64)
                ? new String(Base64.getMimeDecoder().decode(ascii), ISO_8859_1)
                : ascii;
        String text = decoded.replace("\\r", "")
                .replace("\\n", "\n")
                .lines()
                .filter(line -> !line.strip().startsWith("#"))
                .collect(Collectors.joining("\n"));
        List<Block> found = new ArrayList<>();
        Matcher begin = BEGIN.matcher(text);
        for (int end = 0; begin.find(end); ) {
            end = text.indexOf("-----END " + begin.group(1) + "-----", begin.end());
            String body = text.substring(begin.end(), end);
            Matcher header = ENCRYPTION.matcher(body);
            Optional<String> encryption = header.find() ? Optional.of(header.group(1)) : Optional.empty();
            String base64 = body.substring(encryption.isPresent() ? header.end() : 0);
            found.add(new Block(begin.group(1), encryption, Base64.getDecoder().decode(base64.replaceAll("\\s", ""))));
        }
        return found;
    }

    private static List<Block> derBlocks(byte[] content) {
        return DerValue.all(content).stream()
                .map(value -> new Block(labelOf(value), Optional.empty(), value.encode()))
                .toList();
    }

    private static String labelOf(DerValue value) {
        int second = value.part(1).tag();
        if (value.part(0).tag() != DerValue.INTEGER) {
            return second == DerValue.OCTETS ? ENCRYPTED : "CERTIFICATE";
        }
        return switch (second) {
            case DerValue.OCTETS -> SEC1;
            case DerValue.INTEGER -> PKCS1;
            default -> value.part(0).hex().equals("03") ? PKCS12 : PKCS8;
        };
    }

    /** At least one, without duplicates. */
    List<X509Certificate> certificates() {
        Set<Certificate> found = new LinkedHashSet<>();
        for (Block block : blocks) {
            try {
                if (CERTIFICATES.contains(block.label())) {
                    // Only the first value, because OpenSSL appends its trust settings to a trusted certificate.
                    DerValue value = DerValue.first(block.der());
                    found.addAll(CertificateFactory.getInstance("X.509")
                            .generateCertificates(new ByteArrayInputStream(value.encode())));
                } else if (block.label().equals(PKCS12)) {
                    KeyStore store = open(block);
                    for (String alias : Collections.list(store.aliases())) {
                        Optional.ofNullable(store.getCertificate(alias)).ifPresent(found::add);
                        Optional.ofNullable(store.getCertificateChain(alias))
                                .ifPresent(chain -> Collections.addAll(found, chain));
                    }
                }
            } catch (GeneralSecurityException | IOException | RuntimeException damaged) {
                throw unusable(
                        damaged.getCause() instanceof UnrecoverableKeyException
                                ? passwordProblem()
                                : "it has a damaged certificate",
                        damaged);
            }
        }
        if (found.isEmpty()) {
            throw new IllegalArgumentException(name + " cannot be used: it has no certificate");
        }
        return found.stream().map(X509Certificate.class::cast).toList();
    }

    /** The first one. */
    PrivateKey key() {
        Block block = blocks.stream()
                .filter(any -> any.label().endsWith(PKCS8) || any.label().equals(PKCS12))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(name + " cannot be used: it has no private key"));
        boolean isEncrypted =
                block.encryption().isPresent() || Set.of(ENCRYPTED, PKCS12).contains(block.label());
        try {
            return block.label().equals(PKCS12) ? keyIn(open(block)) : generate(asPkcs8(block));
        } catch (NoSuchAlgorithmException unknown) {
            throw unusable("its encryption is not supported; use openssl pkcs8 -topk8 -v2 aes256", unknown);
        } catch (GeneralSecurityException | IOException | RuntimeException damaged) {
            throw unusable(
                    isEncrypted ? passwordProblem() : "its key is damaged, or is not an RSA, ECDSA or EdDSA key",
                    damaged);
        }
    }

    private byte[] asPkcs8(Block block) throws GeneralSecurityException, IOException {
        byte[] der = block.encryption().isPresent()
                ? KeyDecryption.traditional(block.der(), block.encryption().get(), password.orElseThrow())
                : block.der();
        return switch (block.label()) {
            case ENCRYPTED -> KeyDecryption.pkcs8(der, password.orElseThrow());
            case PKCS1 -> wrap(DerValue.identifier("2a864886f70d010101"), new DerValue(0x05, new byte[0]), der);
            // The third part of an EC key names its curve.
            case SEC1 ->
                wrap(
                        DerValue.identifier("2a8648ce3d0201"),
                        DerValue.first(der).part(2).part(0),
                        der);
            default -> der;
        };
    }

    /** PKCS #8 is a version, an algorithm with its parameters, and the key in the algorithm's own format. */
    private static byte[] wrap(DerValue algorithm, DerValue parameters, byte[] key) {
        return DerValue.sequence(
                        new DerValue(DerValue.INTEGER, new byte[1]),
                        DerValue.sequence(algorithm, parameters),
                        new DerValue(DerValue.OCTETS, key))
                .encode();
    }

    private static PrivateKey generate(byte[] pkcs8) throws GeneralSecurityException {
        var failure = new GeneralSecurityException("the key's algorithm is not supported");
        for (String algorithm : ALGORITHMS) {
            try {
                return KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
            } catch (GeneralSecurityException other) {
                failure.addSuppressed(other);
            }
        }
        throw failure;
    }

    private KeyStore open(Block block) throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance(PKCS12);
        store.load(new ByteArrayInputStream(block.der()), password.orElse("").toCharArray());
        return store;
    }

    private PrivateKey keyIn(KeyStore store) throws GeneralSecurityException {
        for (String alias : Collections.list(store.aliases())) {
            if (store.getKey(alias, password.orElse("").toCharArray()) instanceof PrivateKey key) {
                return key;
            }
        }
        throw new GeneralSecurityException("there is no private key");
    }

    private String passwordProblem() {
        return password.isEmpty()
                ? "it is encrypted; specify its password file with PARLEY_CERTIFICATE_PASSWORD_FILE or"
                        + " withCertificatePasswordFile"
                : "the password is wrong, or the file is damaged";
    }

    private IllegalArgumentException unusable(String reason, Exception cause) {
        return new IllegalArgumentException(name + " cannot be used: " + reason, cause);
    }
}
