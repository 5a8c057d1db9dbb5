package dev.parley.store.backup;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Optional;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/** The key of encrypted archives, 256 random bits. */
public final class ArchiveKey {
    private static final int BYTES = 32;
    private static final int FINGERPRINT_BYTES = 8;
    private static final int NONCE_BYTES = 12;
    private static final String MAC = "HmacSHA256";

    private final byte[] secret;

    private ArchiveKey(byte[] secret) {
        this.secret = secret;
    }

    /** Empty unless there are exactly 32 bytes. */
    public static Optional<ArchiveKey> ofBytes(byte[] secret) {
        return secret.length == BYTES ? Optional.of(new ArchiveKey(secret.clone())) : Optional.empty();
    }

    /** Empty unless the text has 32 bytes in base64 or in hexadecimal digits. */
    public static Optional<ArchiveKey> parse(String text) {
        String digits = text.strip();
        try {
            return ofBytes(
                    digits.matches("[0-9A-Fa-f]{64}")
                            ? HexFormat.of().parseHex(digits)
                            : Base64.getDecoder().decode(digits));
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    /** Tells keys apart without telling the key. */
    public String fingerprint() {
        return HexFormat.of().formatHex(mac("fingerprint".getBytes(StandardCharsets.US_ASCII)), 0, FINGERPRINT_BYTES);
    }

    /**
     * Encrypts content that fits in memory, in the format of an encrypted archive.
     *
     * @param salt {@value SealingStream#SALT_BYTES} random bytes
     */
    public byte[] seal(byte[] content, byte[] salt) {
        var out = new ByteArrayOutputStream();
        try (var sealing = new SealingStream(out, this, salt)) {
            sealing.write(content);
            sealing.finish();
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return out.toByteArray();
    }

    /** The inverse of {@link #seal}; empty if the bytes were changed, or were encrypted with another key. */
    public Optional<byte[]> unseal(byte[] sealed) {
        try (var in = new UnsealingStream(new ByteArrayInputStream(sealed), this)) {
            return Optional.of(in.readAllBytes());
        } catch (IOException damaged) {
            return Optional.empty();
        }
    }

    /**
     * Encrypts or decrypts one piece. Each archive has a key of its own, derived from its header, whose salt is random; so the number of a
     * piece is a nonce that comes once.
     */
    byte[] apply(int mode, byte[] header, long piece, boolean isLast, byte[] content, int length)
            throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        byte[] nonce = ByteBuffer.allocate(NONCE_BYTES)
                .putLong(piece)
                .putInt(isLast ? 1 : 0)
                .array();
        cipher.init(
                mode, new SecretKeySpec(mac(header), "AES"), new GCMParameterSpec(SealedFormat.TAG_BYTES * 8, nonce));
        return cipher.doFinal(content, 0, length);
    }

    private byte[] mac(byte[] content) {
        try {
            Mac mac = Mac.getInstance(MAC);
            mac.init(new SecretKeySpec(secret, MAC));
            return mac.doFinal(content);
        } catch (NoSuchAlgorithmException | InvalidKeyException impossible) {
            throw new IllegalStateException("this Java runtime does not support " + MAC, impossible);
        }
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ArchiveKey key && Arrays.equals(secret, key.secret);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(secret);
    }

    /** Without the key. */
    @Override
    public String toString() {
        return "ArchiveKey[" + fingerprint() + "]";
    }
}
