package dev.parley.consistency.cluster;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.interfaces.RSAKey;
import java.security.spec.MGF1ParameterSpec;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.PSSParameterSpec;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import javax.crypto.Cipher;
import javax.crypto.EncryptedPrivateKeyInfo;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;

/**
 * The PEM files of a client certificate and its key, which may both be the same file. The key may be in PKCS #1, SEC 1 or PKCS #8, and only
 * the last may be encrypted.
 */
record ClientKeyFiles(Path certificateFile, Path keyFile, Optional<Path> passwordFile) {
    private static final String CONVERSION = "convert the key with openssl pkcs8 -topk8 -v2 aes256";
    private static final int DER_SEQUENCE = 0x30;
    private static final int DER_OCTETS = 0x04;
    private static final int DER_LONG_LENGTH = 0x80;

    /** @throws ClusterException if a file cannot be used */
    KeyManager[] keyManagers() throws IOException, GeneralSecurityException {
        List<Certificate> chain = TlsFiles.certificates(certificateFile);
        KeyStore store = TlsFiles.emptyStore();
        store.setKeyEntry(
                "client", keyFor(chain.getFirst().getPublicKey()), new char[0], chain.toArray(Certificate[]::new));
        KeyManagerFactory factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        factory.init(store, new char[0]);
        return factory.getKeyManagers();
    }

    /** A node would only close the connection after a signature with the wrong key, so the suite tries the key first. */
    private PrivateKey keyFor(PublicKey certified) {
        String mismatch = "the key in " + keyFile + " does not belong to the first certificate in " + certificateFile;
        try {
            PrivateKey key = KeyFactory.getInstance(certified.getAlgorithm()).generatePrivate(pkcs8(certified));
            if (!isPair(certified, key)) {
                throw new ClusterException(mismatch);
            }
            return key;
        } catch (GeneralSecurityException otherAlgorithm) {
            throw new ClusterException(mismatch + ", or is damaged", otherAlgorithm);
        }
    }

    private PKCS8EncodedKeySpec pkcs8(PublicKey certified) {
        if (TlsFiles.text(keyFile).contains("DEK-Info:")) {
            throw new ClusterException("the suite cannot decrypt the key in " + keyFile + "; " + CONVERSION);
        }
        return block("PRIVATE KEY")
                .or(() -> block("RSA PRIVATE KEY")
                        .or(() -> block("EC PRIVATE KEY"))
                        .map(key -> wrap(key, certified)))
                .map(PKCS8EncodedKeySpec::new)
                .or(() -> block("ENCRYPTED PRIVATE KEY").map(this::decrypt))
                .orElseThrow(() -> new ClusterException(keyFile
                        + " contains no private key in PEM format; set PARLEY_CERTIFICATE_KEY_FILE to the key's file"));
    }

    private Optional<byte[]> block(String label) {
        return TlsFiles.blocks(keyFile, label).stream().findFirst();
    }

    private PKCS8EncodedKeySpec decrypt(byte[] encrypted) {
        Path file = passwordFile.orElseThrow(() -> new ClusterException("the key in " + keyFile
                + " is encrypted; set PARLEY_CERTIFICATE_PASSWORD_FILE to a file with its password"));
        var password = new PBEKeySpec(
                TlsFiles.text(file).lines().findFirst().orElse("").toCharArray());
        EncryptedPrivateKeyInfo info;
        Cipher cipher;
        try {
            info = new EncryptedPrivateKeyInfo(encrypted);
            AlgorithmParameters parameters = info.getAlgParameters();
            // PBES2 is a family of ciphers, and only its parameters name the member.
            String algorithm = info.getAlgName().equals("PBES2") ? String.valueOf(parameters) : info.getAlgName();
            cipher = Cipher.getInstance(algorithm);
            cipher.init(
                    Cipher.DECRYPT_MODE, SecretKeyFactory.getInstance(algorithm).generateSecret(password), parameters);
        } catch (IOException | GeneralSecurityException unsupported) {
            throw new ClusterException(
                    "the suite cannot decrypt the key in " + keyFile + "; " + CONVERSION, unsupported);
        }
        try {
            return info.getKeySpec(cipher);
        } catch (GeneralSecurityException wrongPassword) {
            throw new ClusterException(
                    "the password in " + file + " does not decrypt the key in " + keyFile, wrongPassword);
        }
    }

    /** PKCS #8 consists of a version, an algorithm and the key in its older format. A public key begins with the same algorithm. */
    private static byte[] wrap(byte[] key, PublicKey certified) {
        byte[] encoded = certified.getEncoded();
        int start = 2 + ((encoded[1] & DER_LONG_LENGTH) == 0 ? 0 : encoded[1] & 0x7F);
        var content = new ByteArrayOutputStream();
        content.writeBytes(new byte[] {0x02, 1, 0});
        content.writeBytes(Arrays.copyOfRange(encoded, start, start + 2 + encoded[start + 1]));
        content.writeBytes(derValue(DER_OCTETS, key));
        return derValue(DER_SEQUENCE, content.toByteArray());
    }

    private static byte[] derValue(int tag, byte[] content) {
        var value = new ByteArrayOutputStream();
        value.write(tag);
        if (content.length > 0xFF) {
            value.write(DER_LONG_LENGTH | 2);
            value.write(content.length >> 8);
        } else if (content.length >= DER_LONG_LENGTH) {
            value.write(DER_LONG_LENGTH | 1);
        }
        value.write(content.length);
        value.writeBytes(content);
        return value.toByteArray();
    }

    private static boolean isPair(PublicKey certified, PrivateKey key) throws GeneralSecurityException {
        Signature signature = Signature.getInstance(
                switch (certified.getAlgorithm()) {
                    case "RSA" -> "SHA256withRSA";
                    case "EC" -> "SHA256withECDSA";
                    default -> certified.getAlgorithm();
                });
        if (certified.getAlgorithm().equals("RSASSA-PSS")) {
            signature.setParameter(
                    certified instanceof RSAKey restricted && restricted.getParams() != null
                            ? restricted.getParams()
                            : new PSSParameterSpec("SHA-256", "MGF1", MGF1ParameterSpec.SHA256, 32, 1));
        }
        signature.initSign(key);
        byte[] signed = signature.sign();
        signature.initVerify(certified);
        return signature.verify(signed);
    }
}
