package dev.parley.coordination.tls;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/** Files that OpenSSL wrote, and what happens to such files on their way. The node's reader and the Java client's share these cases. */
public final class TlsSamples {
    public static final String PASSWORD = "correct horse";

    public static final List<String> KEYS = List.of(
            "rsa-pkcs1.key",
            "rsa-pkcs1.der",
            "ec-sec1.key",
            "ec-sec1.der",
            "ec-pkcs8.der",
            "ec-bag-attributes.pem",
            "ed25519-pkcs8.key",
            "pss-pkcs8.key");

    public static final List<String> ENCRYPTED_KEYS = List.of(
            "rsa-traditional-aes.key",
            "ec-traditional-des3.key",
            "ec-aes.key",
            "ec-aes-der.key",
            "ec-des3.key",
            "ec-pbes1.key",
            "ec-bundle.p12");

    /** Each holds the certificate of {@code ec.crt}. */
    public static final List<String> CERTIFICATES = List.of(
            "certificate.der",
            "certificate-with-text.pem",
            "certificate-trusted.pem",
            "certificate.p7b",
            "certificate-der.p7b",
            "ec-bag-attributes.pem",
            "ec-bundle.p12");

    private TlsSamples() {}

    public static byte[] bytes(String name) {
        try (InputStream in = TlsSamples.class.getResourceAsStream("/tls/" + name)) {
            return in.readAllBytes();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    public static String text(String name) {
        return new String(bytes(name), UTF_8);
    }

    /** The name of the sample with the certificate of a key. */
    public static String certificateOf(String key) {
        return key.substring(0, key.indexOf('-')) + ".crt";
    }

    /** {@code ec.crt} and its key in one file, by what happened to the file. */
    public static Map<String, byte[]> combined() {
        String certificate = text("ec.crt");
        String key = text("ec-sec1.key");
        String both = certificate + key;
        return Map.ofEntries(
                Map.entry("byte order marks", ("\uFEFF" + certificate + "\uFEFF" + key).getBytes(UTF_8)),
                Map.entry("UTF-16 and CRLF", both.replace("\n", "\r\n").getBytes(UTF_16)),
                Map.entry("no-break spaces", both.replaceAll("(?m)^", "\u00a0").getBytes(UTF_8)),
                Map.entry("no final newline", (certificate.strip() + key.strip()).getBytes(UTF_8)),
                Map.entry("indented", both.indent(4).getBytes(UTF_8)),
                Map.entry("one line", both.replace('\n', ' ').getBytes(UTF_8)),
                Map.entry("escaped newlines", both.replace("\n", "\\n").getBytes(UTF_8)),
                Map.entry("base64", Base64.getEncoder().encode(both.getBytes(UTF_8))),
                Map.entry("twice", (both + both).getBytes(UTF_8)),
                Map.entry(
                        "a key commented out",
                        (text("rsa-pkcs1.key").replaceAll("(?m)^", "# ") + both).getBytes(UTF_8)));
    }

    /** Damages the bytes of a sample, or the DER inside its last PEM block, so that the damage reaches the ASN.1 parsers. */
    public static byte[] damaged(String name, RandomGenerator random) {
        String text = text(name);
        int end = text.lastIndexOf("-----END");
        if (end < 0 || text.contains("DEK-Info") || random.nextInt(4) == 0) {
            return mutated(bytes(name), random);
        }
        int start = text.indexOf('\n', text.lastIndexOf("-----BEGIN"));
        byte[] der = mutated(Base64.getMimeDecoder().decode(text.substring(start, end)), random);
        return (text.substring(0, start + 1) + Base64.getEncoder().encodeToString(der) + "\n" + text.substring(end))
                .getBytes(UTF_8);
    }

    private static byte[] mutated(byte[] content, RandomGenerator random) {
        int[] lengthsAndTags = {0, 0x02, 0x04, 0x30, 0x7f, 0x80, 0x84, 0xff};
        for (int changes = 1 + random.nextInt(3); changes > 0; changes--) {
            // The headers at the start decide most about how the rest is read.
            int at = random.nextInt(random.nextBoolean() ? content.length : Math.min(content.length, 64));
            content[at] = (byte) (random.nextBoolean() ? random.nextInt() : lengthsAndTags[random.nextInt(8)]);
        }
        return random.nextInt(8) == 0 ? Arrays.copyOf(content, random.nextInt(content.length)) : content;
    }

    /** Sequences of indefinite length, nested deeper than a recursive parser can follow. */
    public static byte[] deeplyNested() {
        byte[] content = new byte[400_000];
        for (int i = 0; i < content.length; i += 2) {
            content[i] = 0x30;
            content[i + 1] = (byte) 0x80;
        }
        return content;
    }
}
