package dev.parley.http.api.signin;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.parley.http.api.cluster.peer.Signer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/**
 * A sign-in that has begun. The client keeps the signed {@link #text}, which never appears in a URL, and returns it together with the
 * issuer's response. An authorization code is therefore useless to anybody but the client that began the sign-in.
 *
 * <p>The state, the nonce and the PKCE verifier are derived from the text with the cluster secret. Every node can compute them, and the
 * client never learns the verifier.
 */
final class SignInAttempt {
    static final Duration VALID_FOR = Duration.ofMinutes(10);

    private static final Base64.Encoder BASE64 = Base64.getUrlEncoder().withoutPadding();
    private static final int RANDOM_BYTES = 16;
    private static final int TOKEN_ID_BYTES = 8;

    /** @param forTerminal whether the console shows the issuer's response for copying, instead of finishing the sign-in itself */
    record Terms(String issuer, String issuerUrl, String redirectUri, boolean forTerminal, long expiresAtMillis) {}

    private final String content;
    private final UnaryOperator<String> sign;

    private SignInAttempt(String content, UnaryOperator<String> sign) {
        this.content = content;
        this.sign = sign;
    }

    static SignInAttempt begin(Terms terms, RandomGenerator random, Signer signer) {
        byte[] unique = new byte[RANDOM_BYTES];
        random.nextBytes(unique);
        // Names and URLs contain no spaces.
        String fields = String.join(
                " ",
                terms.issuer(),
                terms.issuerUrl(),
                terms.redirectUri(),
                Boolean.toString(terms.forTerminal()),
                Long.toString(terms.expiresAtMillis()),
                BASE64.encodeToString(unique));
        return new SignInAttempt(BASE64.encodeToString(fields.getBytes(UTF_8)), signer::sign);
    }

    /** Returns empty unless a node of this cluster made the text. */
    static Optional<SignInAttempt> parse(String text, Signer signer) {
        String content = text.substring(0, Math.max(0, text.indexOf('.')));
        return signer.withAnySecret(sign -> Optional.of(new SignInAttempt(content, sign))
                .filter(attempt -> MessageDigest.isEqual(attempt.text().getBytes(UTF_8), text.getBytes(UTF_8))));
    }

    Terms terms() {
        String[] fields = new String(Base64.getUrlDecoder().decode(content), UTF_8).split(" ");
        return new Terms(fields[0], fields[1], fields[2], Boolean.parseBoolean(fields[3]), Long.parseLong(fields[4]));
    }

    String text() {
        return content + "." + BASE64.encodeToString(derive("signature"));
    }

    /** The console recognises a terminal's sign-in by the prefix. */
    String state() {
        return (terms().forTerminal() ? "terminal." : "") + BASE64.encodeToString(derive("state"));
    }

    String nonce() {
        return BASE64.encodeToString(derive("nonce"));
    }

    String codeVerifier() {
        return BASE64.encodeToString(derive("verifier"));
    }

    String codeChallenge() {
        return BASE64.encodeToString(sha256(codeVerifier()));
    }

    /** One attempt cannot yield two tokens at a time, even if the issuer accepts a code twice. */
    String tokenId() {
        return HexFormat.of().formatHex(derive("token"), 0, TOKEN_ID_BYTES);
    }

    private byte[] derive(String purpose) {
        return sha256(sign.apply("sign-in." + purpose + "." + content));
    }

    private static byte[] sha256(String text) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(text.getBytes(UTF_8));
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
