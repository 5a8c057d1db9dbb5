package dev.parley.http.api.access;

import dev.parley.http.message.Numbers;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * What a user gets for a password, as clients of etcd want it: {@code login.<user>.<expires>.<signature>}. The token is not stored. Every
 * node of the cluster can check it, because it is signed with the cluster's secret. The hash of the password is signed, too, so that a new
 * password ends it.
 *
 * @param expiresAtMillis Unix time, unless {@link LoginRenewals} extends it
 */
record LoginToken(String user, String passwordHash, long expiresAtMillis) {
    private static final String PREFIX = "login.";

    /** @param sign makes a signature that only the cluster can make */
    String text(UnaryOperator<String> sign) {
        String name = Base64.getUrlEncoder().withoutPadding().encodeToString(user.getBytes(StandardCharsets.UTF_8));
        String content = PREFIX + name + "." + expiresAtMillis;
        return content + "." + sign.apply(content + "." + passwordHash);
    }

    /** Empty when it is none, or was not made by the cluster. */
    static Optional<LoginToken> parse(String text, UnaryOperator<String> sign, UnaryOperator<String> passwordHash) {
        int end = text.startsWith(PREFIX) ? text.lastIndexOf('.') : -1;
        if (end <= PREFIX.length()) {
            return Optional.empty();
        }
        String content = text.substring(0, end);
        String[] parts = content.split("\\.");
        Optional<Long> expires = parts.length == 3 ? Numbers.parse(parts[2]) : Optional.empty();
        if (expires.isEmpty()) {
            return Optional.empty();
        }
        String user;
        try {
            user = new String(Base64.getUrlDecoder().decode(parts[1]), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
        String hash = passwordHash.apply(user);
        boolean signed = MessageDigest.isEqual(
                sign.apply(content + "." + hash).getBytes(StandardCharsets.UTF_8),
                text.substring(end + 1).getBytes(StandardCharsets.UTF_8));
        return signed ? Optional.of(new LoginToken(user, hash, expires.get())) : Optional.empty();
    }
}
