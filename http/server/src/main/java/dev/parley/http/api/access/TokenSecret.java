package dev.parley.http.api.access;

import dev.parley.store.data.Bounds;
import dev.parley.store.data.Bytes;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * A token as its user shows it: {@code parley_<id>_<secret>}. The cluster keeps only a hash of the secret, which is random and long enough
 * that a plain SHA-256 will do.
 */
public record TokenSecret(String id, String secret) {
    private static final String PREFIX = "parley_";
    private static final int ID_BYTES = 6;
    private static final int SECRET_BYTES = 32;

    public static TokenSecret make(RandomGenerator random) {
        return new TokenSecret(hex(random, ID_BYTES), hex(random, SECRET_BYTES));
    }

    private static String hex(RandomGenerator random, int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    public static Optional<TokenSecret> parse(String text) {
        int end = text.lastIndexOf('_');
        if (!text.startsWith(PREFIX) || end < PREFIX.length()) {
            return Optional.empty();
        }
        String id = text.substring(PREFIX.length(), end);
        return Bounds.isName(id) ? Optional.of(new TokenSecret(id, text.substring(end + 1))) : Optional.empty();
    }

    /** What the cluster keeps. A token of one cluster is worth nothing in another. */
    public Bytes hash(String cluster) {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            digest.update((cluster + "\n").getBytes(StandardCharsets.UTF_8));
            return Bytes.wrap(digest.digest(secret.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /** In time that does not depend on how much of it is right. */
    boolean matches(Bytes hash, String cluster) {
        return MessageDigest.isEqual(hash(cluster).unsafeArray(), hash.unsafeArray());
    }

    public String text() {
        return PREFIX + id + "_" + secret;
    }

    /** Keeps the secret out of logs. */
    @Override
    public String toString() {
        return PREFIX + id + "_…";
    }
}
