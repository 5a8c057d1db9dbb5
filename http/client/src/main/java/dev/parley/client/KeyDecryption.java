package dev.parley.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import javax.crypto.Cipher;
import javax.crypto.EncryptedPrivateKeyInfo;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;

/** Decrypts private keys with the JDK's ciphers. An encryption that they do not cover is a {@link NoSuchAlgorithmException}. */
final class KeyDecryption {
    // Object identifiers, as the hexadecimal content of their DER.
    private static final String PBES2 = "2a864886f70d01050d";
    private static final String PBKDF2 = "2a864886f70d01050c";
    private static final String HMAC_SHA1 = "2a864886f70d0207";
    private static final Map<String, String> DIGESTS = Map.of(
            HMAC_SHA1,
            "SHA1",
            "2a864886f70d0209",
            "SHA256",
            "2a864886f70d020a",
            "SHA384",
            "2a864886f70d020b",
            "SHA512");

    private static final int ITERATIONS_MAX = 2_000_000;

    /** @param name as in the header {@code DEK-Info} */
    private record BlockCipher(String name, String identifier, String algorithm, int keyBytes) {}

    private static final List<BlockCipher> CIPHERS = List.of(
            new BlockCipher("AES-128-CBC", "608648016503040102", "AES", 16),
            new BlockCipher("AES-192-CBC", "608648016503040116", "AES", 24),
            new BlockCipher("AES-256-CBC", "60864801650304012a", "AES", 32),
            new BlockCipher("DES-EDE3-CBC", "2a864886f70d0307", "DESede", 24));

    private KeyDecryption() {}

    /** OpenSSL's traditional format derives the key with MD5. @param header the value of {@code DEK-Info} */
    static byte[] traditional(byte[] encrypted, String header, String password) throws GeneralSecurityException {
        String[] parts = header.split(",", 2);
        BlockCipher cipher = cipher(parts[0]);
        byte[] vector = HexFormat.of().parseHex(parts[1]);
        MessageDigest md5 = MessageDigest.getInstance("MD5");
        var key = new ByteArrayOutputStream();
        for (byte[] last = new byte[0]; key.size() < cipher.keyBytes(); key.writeBytes(last)) {
            md5.update(last);
            md5.update(password.getBytes(UTF_8));
            last = md5.digest(Arrays.copyOf(vector, 8));
        }
        return decrypt(cipher, key.toByteArray(), vector, encrypted);
    }

    /** PBES2 is taken apart here, because the JDK does not know it with Triple DES, which {@code openssl req} writes. */
    static byte[] pkcs8(byte[] der, String password) throws GeneralSecurityException, IOException {
        DerValue info = DerValue.first(der);
        DerValue parameters = info.part(0).part(1);
        if (!info.part(0).part(0).hex().equals(PBES2)) {
            iterations(parameters);
            var older = new EncryptedPrivateKeyInfo(der);
            var secret = new PBEKeySpec(password.toCharArray());
            return older.getKeySpec(
                            SecretKeyFactory.getInstance(older.getAlgName()).generateSecret(secret))
                    .getEncoded();
        }
        DerValue derivation = parameters.part(0).part(1);
        DerValue last = derivation.part(derivation.parts().size() - 1);
        String digest =
                DIGESTS.get(last.tag() == DerValue.SEQUENCE ? last.part(0).hex() : HMAC_SHA1);
        if (!parameters.part(0).part(0).hex().equals(PBKDF2) || digest == null) {
            throw new NoSuchAlgorithmException();
        }
        BlockCipher cipher = cipher(parameters.part(1).part(0).hex());
        var secret = new PBEKeySpec(
                password.toCharArray(), derivation.part(0).content(), iterations(derivation), cipher.keyBytes() * 8);
        byte[] key = SecretKeyFactory.getInstance("PBKDF2WithHmac" + digest)
                .generateSecret(secret)
                .getEncoded();
        return decrypt(
                cipher, key, parameters.part(1).part(1).content(), info.part(1).content());
    }

    /** A file names its own number of iterations, so a damaged one could take hours. */
    private static int iterations(DerValue saltAndIterations) throws NoSuchAlgorithmException {
        var count = new BigInteger(1, saltAndIterations.part(1).content());
        if (count.compareTo(BigInteger.valueOf(ITERATIONS_MAX)) > 0) {
            throw new NoSuchAlgorithmException();
        }
        return count.intValue();
    }

    private static BlockCipher cipher(String nameOrIdentifier) throws NoSuchAlgorithmException {
        return CIPHERS.stream()
                .filter(cipher -> cipher.name().equals(nameOrIdentifier)
                        || cipher.identifier().equals(nameOrIdentifier))
                .findFirst()
                .orElseThrow(NoSuchAlgorithmException::new);
    }

    private static byte[] decrypt(BlockCipher kind, byte[] key, byte[] vector, byte[] encrypted)
            throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance(kind.algorithm() + "/CBC/PKCS5Padding");
        cipher.init(
                Cipher.DECRYPT_MODE,
                new SecretKeySpec(key, 0, kind.keyBytes(), kind.algorithm()),
                new IvParameterSpec(vector));
        return cipher.doFinal(encrypted);
    }
}
