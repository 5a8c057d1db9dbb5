package dev.parley.store.merkle;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** SHA-256, without the exception that no Java runtime throws. */
public final class Sha256 {
    /** Never used itself. To copy it takes a fraction of the search through the providers. */
    private static final MessageDigest EMPTY = find();

    private Sha256() {}

    public static MessageDigest begin() {
        try {
            return (MessageDigest) EMPTY.clone();
        } catch (CloneNotSupportedException ofAnotherProvider) {
            return find();
        }
    }

    private static MessageDigest find() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("this Java runtime does not support SHA-256", impossible);
        }
    }

    /** Of everything that {@code digest} was given, as 64 lower-case hexadecimal digits. It then begins anew. */
    public static String hex(MessageDigest digest) {
        return HexFormat.of().formatHex(digest.digest());
    }
}
