package dev.parley.http.api.access;

import dev.parley.http.message.Problem;
import dev.parley.store.merkle.Sha256;
import dev.parley.store.turns.Turns;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.random.RandomGenerator;
import org.bouncycastle.crypto.generators.OpenBSDBCrypt;

/** Hashes and checks passwords. A check takes about 50 ms of a core on purpose, so it takes a turn. Any thread. */
final class Passwords {
    private static final int COST = 10;
    private static final int SALT_BYTES = 16;

    /** What bcrypt looks at. */
    static final int BYTES_MAX = 72;

    /** To compare with it takes as long as with the hash of a user, so an answer does not tell who exists. It is never right. */
    private static final String NOBODYS = "$2y$10$xQcR48UfFDD8JmOmIq.xl.cy0HgQn6xIJhHpBM3h0cSP0pc8sG8sq";

    private static final int REMEMBERED_MAX = 10_000;

    private final RandomGenerator random;

    /** Passwords that were right, hashed once, by the bcrypt hash that they belong to. */
    private final Map<String, String> known = new ConcurrentHashMap<>();

    private final String nobodys;

    Passwords(RandomGenerator random) {
        this(random, NOBODYS);
    }

    /** @param nobodys see {@link #NOBODYS} */
    Passwords(RandomGenerator random, String nobodys) {
        this.random = random;
        this.nobodys = nobodys;
    }

    /** @throws Problem when it is empty, or longer than bcrypt looks at */
    String hash(String password) {
        if (isEmpty(password)) {
            throw Problem.field("/password", "A password must not be empty.");
        }
        if (password.getBytes(StandardCharsets.UTF_8).length > BYTES_MAX) {
            throw Problem.field("/password", "A password must be at most " + BYTES_MAX + " bytes.");
        }
        byte[] salt = new byte[SALT_BYTES];
        random.nextBytes(salt);
        Turns.take();
        return OpenBSDBCrypt.generate(password.toCharArray(), salt, COST);
    }

    /**
     * Keeps the stored hash if the password is the same, so that a script that sets it at every run ends no session. The time that this takes
     * does not depend on the result, because the caller may not be allowed to learn it.
     *
     * @param stored empty for a user without a password
     */
    String hash(String password, String stored) {
        String fresh = hash(password);
        return !stored.isEmpty() && check(password, stored) ? stored : fresh;
    }

    /** A hash that is as expensive to guess as the stored one, but is the same on every node for the same context. */
    static String repeatableHash(String password, String context) {
        byte[] salt = Arrays.copyOf(Sha256.begin().digest(context.getBytes(StandardCharsets.UTF_8)), SALT_BYTES);
        Turns.take();
        return OpenBSDBCrypt.generate(password.toCharArray(), salt, COST);
    }

    /** bcrypt repeats a password with a zero byte after it, so any number of zero bytes hashes like none. */
    private static boolean isEmpty(String password) {
        return password.chars().allMatch(character -> character == 0);
    }

    /**
     * Whether this is the password. Takes its time. An empty password never is, although earlier releases stored hashes of it.
     *
     * @param hash of the user; empty for one that has none
     */
    boolean matches(String password, String hash) {
        if (hash.isEmpty() || isEmpty(password)) {
            check(password, nobodys);
            return false;
        }
        return isKnown(password, hash) || check(password, hash);
    }

    private boolean check(String password, String hash) {
        Turns.take();
        if (!OpenBSDBCrypt.checkPassword(hash, password.toCharArray())) {
            return false;
        }

        if (known.size() >= REMEMBERED_MAX) {
            known.clear();
        }
        known.put(hash, quick(password, hash));
        return true;
    }

    /** Whether it was found to be the password before. Whoever tries wrong ones cannot shut out those who know it. */
    boolean isKnown(String password, String hash) {
        String quick = known.get(hash);
        return quick != null && quick.equals(quick(password, hash));
    }

    private static String quick(String password, String hash) {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            digest.update(hash.getBytes(StandardCharsets.UTF_8));
            return HexFormat.of().formatHex(digest.digest(password.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
