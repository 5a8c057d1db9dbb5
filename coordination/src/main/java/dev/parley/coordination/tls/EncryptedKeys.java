package dev.parley.coordination.tls;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.NoSuchAlgorithmException;
import java.util.stream.Stream;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import org.bouncycastle.asn1.misc.MiscObjectIdentifiers;
import org.bouncycastle.asn1.misc.ScryptParams;
import org.bouncycastle.asn1.pkcs.EncryptedPrivateKeyInfo;
import org.bouncycastle.asn1.pkcs.KeyDerivationFunc;
import org.bouncycastle.asn1.pkcs.PBES2Parameters;
import org.bouncycastle.asn1.pkcs.PBKDF2Params;
import org.bouncycastle.asn1.pkcs.PKCS12PBEParams;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.crypto.BufferedBlockCipher;
import org.bouncycastle.crypto.Digest;
import org.bouncycastle.crypto.generators.PKCS5S2ParametersGenerator;
import org.bouncycastle.crypto.generators.SCrypt;
import org.bouncycastle.crypto.io.CipherInputStream;
import org.bouncycastle.crypto.params.KeyParameter;
import org.bouncycastle.crypto.util.CipherFactory;
import org.bouncycastle.crypto.util.DigestFactory;
import org.bouncycastle.openssl.bc.BcPEMDecryptorProvider;
import org.bouncycastle.operator.DefaultSecretKeySizeProvider;
import org.bouncycastle.util.encoders.Hex;

/**
 * Decrypts private keys with Bouncy Castle's lightweight API, which needs no security provider. A file names its own cost of key
 * derivation, so that cost is limited. An {@link IOException} or an unchecked exception means a wrong password or a damaged key.
 */
final class EncryptedKeys {
    private static final BigInteger ITERATIONS_MAX = BigInteger.valueOf(2_000_000);

    /** For the product of scrypt's parameters. A unit takes 128 bytes, so this is 32 MiB, which is also OpenSSL's limit. */
    private static final BigInteger SCRYPT_COST_MAX = BigInteger.valueOf(1 << 18);

    private EncryptedKeys() {}

    /** @param header the value of {@code DEK-Info}, such as {@code AES-256-CBC,<initialization vector>} */
    static byte[] decryptTraditional(byte[] encrypted, String header, String password)
            throws IOException, GeneralSecurityException {
        String[] parts = header.split(",", 2);
        if (Stream.of("AES-", "DES-", "BF-", "RC2-").noneMatch(parts[0]::startsWith)) {
            throw unsupported(parts[0]);
        }
        // Bouncy Castle takes each character as one byte, and OpenSSL takes the bytes that the terminal sent.
        char[] bytes = new String(password.getBytes(UTF_8), ISO_8859_1).toCharArray();
        return new BcPEMDecryptorProvider(bytes).get(parts[0]).decrypt(encrypted, Hex.decode(parts[1]));
    }

    static byte[] decryptPkcs8(byte[] der, String password) throws IOException, GeneralSecurityException {
        var info = EncryptedPrivateKeyInfo.getInstance(der);
        AlgorithmIdentifier scheme = info.getEncryptionAlgorithm();
        if (!scheme.getAlgorithm().equals(PKCSObjectIdentifiers.id_PBES2)) {
            return decryptPbes1(der, scheme, password);
        }
        var parameters = PBES2Parameters.getInstance(scheme.getParameters());
        var cipher =
                AlgorithmIdentifier.getInstance(parameters.getEncryptionScheme().toASN1Primitive());
        int keyBits = DefaultSecretKeySizeProvider.INSTANCE.getKeySize(cipher);
        if (keyBits <= 0) {
            throw unsupported(cipher.getAlgorithm().getId());
        }
        KeyParameter key = derive(parameters.getKeyDerivationFunc(), password.getBytes(UTF_8), keyBits);
        Object decrypting = CipherFactory.createContentCipher(false, key, cipher);
        if (!(decrypting instanceof BufferedBlockCipher blocks)) {
            throw unsupported(cipher.getAlgorithm().getId());
        }
        try (InputStream in = new CipherInputStream(new ByteArrayInputStream(info.getEncryptedData()), blocks)) {
            return in.readAllBytes();
        }
    }

    /** The JDK knows the older schemes of PKCS #5 and PKCS #12, whose parameters are both a salt and a number of iterations. */
    private static byte[] decryptPbes1(byte[] der, AlgorithmIdentifier scheme, String password)
            throws IOException, GeneralSecurityException {
        limited(PKCS12PBEParams.getInstance(scheme.getParameters()).getIterations(), ITERATIONS_MAX);
        var info = new javax.crypto.EncryptedPrivateKeyInfo(der);
        try {
            var key = SecretKeyFactory.getInstance(info.getAlgName())
                    .generateSecret(new PBEKeySpec(password.toCharArray()));
            return info.getKeySpec(key).getEncoded();
        } catch (NoSuchAlgorithmException unknown) {
            throw unsupported(info.getAlgName());
        } catch (GeneralSecurityException wrongPassword) {
            throw new IOException(wrongPassword);
        }
    }

    private static KeyParameter derive(KeyDerivationFunc function, byte[] password, int keyBits)
            throws GeneralSecurityException {
        if (function.getAlgorithm().equals(MiscObjectIdentifiers.id_scrypt)) {
            var scrypt = ScryptParams.getInstance(function.getParameters());
            BigInteger cost = scrypt.getCostParameter();
            BigInteger blockSize = scrypt.getBlockSize();
            BigInteger lanes = scrypt.getParallelizationParameter();
            limited(cost.multiply(blockSize).multiply(lanes), SCRYPT_COST_MAX);
            return new KeyParameter(SCrypt.generate(
                    password, scrypt.getSalt(), cost.intValue(), blockSize.intValue(), lanes.intValue(), keyBits / 8));
        }
        var pbkdf2 = PBKDF2Params.getInstance(function.getParameters());
        var generator = new PKCS5S2ParametersGenerator(digestOf(pbkdf2.getPrf()));
        generator.init(password, pbkdf2.getSalt(), limited(pbkdf2.getIterationCount(), ITERATIONS_MAX));
        return (KeyParameter) generator.generateDerivedParameters(keyBits);
    }

    private static Digest digestOf(AlgorithmIdentifier hmac) throws GeneralSecurityException {
        return switch (hmac.getAlgorithm().getId()) {
            case "1.2.840.113549.2.7" -> DigestFactory.createSHA1();
            case "1.2.840.113549.2.8" -> DigestFactory.createSHA224();
            case "1.2.840.113549.2.9" -> DigestFactory.createSHA256();
            case "1.2.840.113549.2.10" -> DigestFactory.createSHA384();
            case "1.2.840.113549.2.11" -> DigestFactory.createSHA512();
            default -> throw unsupported(hmac.getAlgorithm().getId());
        };
    }

    private static int limited(BigInteger cost, BigInteger max) throws GeneralSecurityException {
        if (cost.signum() <= 0 || cost.compareTo(max) > 0) {
            throw new GeneralSecurityException("has a key whose key derivation cost is not between 1 and " + max);
        }
        return cost.intValue();
    }

    private static GeneralSecurityException unsupported(String algorithm) {
        return new GeneralSecurityException("has a key that is encrypted with the unsupported algorithm " + algorithm
                + "; encrypt it again with openssl pkcs8 -topk8 -v2 aes256");
    }
}
