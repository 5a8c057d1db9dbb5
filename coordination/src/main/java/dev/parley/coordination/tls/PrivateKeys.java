package dev.parley.coordination.tls;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.security.interfaces.RSAKey;
import java.security.spec.MGF1ParameterSpec;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.PSSParameterSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bouncycastle.asn1.DERNull;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.pkcs.RSAPrivateKey;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.bouncycastle.util.io.pem.PemHeader;
import org.bouncycastle.util.io.pem.PemObject;

/** Decodes private keys and finds their certificates. The messages of its exceptions follow the name of a file. */
final class PrivateKeys {
    static final String PKCS8 = "PRIVATE KEY";
    static final String PKCS1 = "RSA PRIVATE KEY";
    static final String SEC1 = "EC PRIVATE KEY";
    static final String ENCRYPTED = "ENCRYPTED PRIVATE KEY";

    private static final String PSS = "RSASSA-PSS";
    private static final String SUPPORTED = "use an RSA, ECDSA (P-256, P-384 or P-521), Ed25519 or Ed448 key";

    /** The JDK's names for the algorithms of TLS 1.3, by object identifier. */
    private static final Map<String, String> ALGORITHMS = Map.of(
            "1.2.840.113549.1.1.1", "RSA",
            "1.2.840.113549.1.1.10", PSS,
            "1.2.840.10045.2.1", "EC",
            "1.3.101.112", "Ed25519",
            "1.3.101.113", "Ed448");

    private PrivateKeys() {}

    static PrivateKey decode(PemObject block, Optional<String> password) throws GeneralSecurityException {
        String label = block.getType();
        if (!List.of(PKCS8, PKCS1, SEC1, ENCRYPTED).contains(label)) {
            throw new GeneralSecurityException(
                    "has a key of the type " + label + ", which TLS cannot use; " + SUPPORTED);
        }
        Optional<String> cipher = cipherHeader(block);
        boolean isEncrypted = cipher.isPresent() || label.equals(ENCRYPTED);
        if (isEncrypted && password.isEmpty()) {
            throw new GeneralSecurityException(passwordProblem(password));
        }
        PrivateKeyInfo info;
        try {
            byte[] der = block.getContent();
            if (cipher.isPresent()) {
                der = EncryptedKeys.decryptTraditional(der, cipher.get(), password.orElseThrow());
            } else if (isEncrypted) {
                der = EncryptedKeys.decryptPkcs8(der, password.orElseThrow());
            }
            info = asPkcs8(label, der);
        } catch (IOException | RuntimeException damaged) {
            // A wrong password may decrypt without an error, and then yields garbage.
            throw new GeneralSecurityException(
                    isEncrypted ? passwordProblem(password) : "has a damaged private key", damaged);
        }
        return toJava(info);
    }

    static String passwordProblem(Optional<String> password) {
        return password.isEmpty()
                ? "is encrypted; specify its password file with tls.key-password-file for a node, or with"
                        + " PARLEY_CERTIFICATE_PASSWORD_FILE for a client"
                : "cannot be decrypted: the password is wrong, or the file is damaged";
    }

    private static Optional<String> cipherHeader(PemObject block) {
        List<?> headers = block.getHeaders();
        return headers.stream()
                .map(PemHeader.class::cast)
                .filter(header -> header.getName().equals("DEK-Info"))
                .map(PemHeader::getValue)
                .findFirst();
    }

    private static PrivateKeyInfo asPkcs8(String label, byte[] der) throws IOException {
        return switch (label) {
            case PKCS1 ->
                new PrivateKeyInfo(
                        new AlgorithmIdentifier(PKCSObjectIdentifiers.rsaEncryption, DERNull.INSTANCE),
                        RSAPrivateKey.getInstance(der));
            case SEC1 -> {
                ECPrivateKey key = ECPrivateKey.getInstance(der);
                yield new PrivateKeyInfo(
                        new AlgorithmIdentifier(X9ObjectIdentifiers.id_ecPublicKey, key.getParametersObject()), key);
            }
            default -> PrivateKeyInfo.getInstance(der);
        };
    }

    private static PrivateKey toJava(PrivateKeyInfo info) throws GeneralSecurityException {
        String identifier = info.getPrivateKeyAlgorithm().getAlgorithm().getId();
        String algorithm = ALGORITHMS.get(identifier);
        if (algorithm == null) {
            throw new GeneralSecurityException(
                    "has a key of the algorithm " + identifier + ", which TLS cannot use; " + SUPPORTED);
        }
        try {
            return KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(info.getEncoded()));
        } catch (GeneralSecurityException | IOException | RuntimeException unusable) {
            throw unusable(unusable);
        }
    }

    /** Returns the certificates whose public key verifies a signature of this key. */
    static List<X509Certificate> certificatesOf(PrivateKey key, List<X509Certificate> candidates)
            throws GeneralSecurityException {
        byte[] signed;
        try {
            Signature signing = signatureFor(key);
            signing.initSign(key);
            signed = signing.sign();
        } catch (GeneralSecurityException | RuntimeException unusable) {
            throw unusable(unusable);
        }
        return candidates.stream()
                .filter(candidate -> verifies(candidate, key, signed))
                .toList();
    }

    private static boolean verifies(X509Certificate certificate, PrivateKey key, byte[] signed) {
        try {
            Signature verifying = signatureFor(key);
            verifying.initVerify(certificate.getPublicKey());
            return verifying.verify(signed);
        } catch (GeneralSecurityException | RuntimeException otherKind) {
            return false;
        }
    }

    private static Signature signatureFor(PrivateKey key) throws GeneralSecurityException {
        Signature signature = Signature.getInstance(
                switch (key.getAlgorithm()) {
                    case "EC" -> "SHA256withECDSA";
                    case "RSA" -> "SHA256withRSA";
                    default -> key.getAlgorithm();
                });
        if (key instanceof RSAKey rsa && key.getAlgorithm().equals(PSS)) {
            signature.setParameter(
                    rsa.getParams() != null
                            ? rsa.getParams()
                            : new PSSParameterSpec("SHA-256", "MGF1", MGF1ParameterSpec.SHA256, 32, 1));
        }
        return signature;
    }

    private static GeneralSecurityException unusable(Exception cause) {
        return new GeneralSecurityException(
                "has a private key that cannot be used (" + cause.getMessage() + "); " + SUPPORTED, cause);
    }
}
