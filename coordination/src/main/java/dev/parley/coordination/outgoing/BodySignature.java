package dev.parley.coordination.outgoing;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.HexFormat;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Shows a service that a request comes from this cluster. The same form as GitHub's, so receivers need nothing new to check it. */
public record BodySignature(String key) {
    public static final String HEADER = "X-Hub-Signature-256";

    private static final String ALGORITHM = "HmacSHA256";

    /** {@code sha256=} and the HMAC-SHA256 of the body in hexadecimal digits. */
    public String of(byte[] body) {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(new SecretKeySpec(key.getBytes(StandardCharsets.UTF_8), ALGORITHM));
            return "sha256=" + HexFormat.of().formatHex(mac.doFinal(body));
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("this Java runtime does not support " + ALGORITHM, impossible);
        }
    }

    /** Without the key. */
    @Override
    public String toString() {
        return "BodySignature";
    }
}
