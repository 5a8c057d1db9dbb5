package dev.parley.coordination.secret;

import com.google.common.hash.Hashing;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.LayerPath;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * The keys of {@code config.key-file}. The first key seals and every key opens, so that a cluster can rotate its key without downtime.
 *
 * <p>A sealed text is {@code parley-sealed:1:<key id>:<base64url>}. The encoded bytes are a random nonce of 96 bits followed by the
 * ciphertext and tag of AES-256-GCM. The layer is authenticated data. Without that, a user could copy a secret into a layer of their own and
 * have it opened there. Instances are immutable and thread-safe.
 */
public final class SealingKeys {
    public static final SealingKeys NONE = new SealingKeys(Map.of());

    private static final int KEY_BYTES = 32;
    private static final int NONCE_BYTES = 12;
    private static final int TAG_BYTES = 16;
    private static final int ID_DIGITS = 12;
    private static final String VERSION_1 = SealedText.PREFIX + "1:";
    private static final Pattern SEALED = Pattern.compile(VERSION_1 + "([0-9a-f]{" + ID_DIGITS + "}):([A-Za-z0-9_-]+)");
    private static final Base64.Encoder ENCODER = Base64.getUrlEncoder().withoutPadding();

    private final Map<String, SecretKey> byId;

    private SealingKeys(Map<String, SecretKey> byId) {
        this.byId = byId;
    }

    /**
     * Reads one key from each line, in base64 or hexadecimal. Empty lines and lines that start with {@code #} are skipped.
     *
     * @throws SealingFailure when a line holds no key, or no line holds one
     */
    public static SealingKeys parse(List<String> lines) {
        Map<String, SecretKey> keys = new LinkedHashMap<>();
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i).strip();
            if (line.isEmpty() || line.startsWith("#")) {
                continue;
            }
            byte[] key = decodeKey(line);
            if (key.length != KEY_BYTES) {
                throw new SealingFailure(
                        "Line " + (i + 1) + " is not " + KEY_BYTES + " bytes in base64 or hexadecimal.");
            }
            keys.put(Hashing.sha256().hashBytes(key).toString().substring(0, ID_DIGITS), new SecretKeySpec(key, "AES"));
        }
        if (keys.isEmpty()) {
            throw new SealingFailure("The file contains no key.");
        }
        return new SealingKeys(keys);
    }

    private static byte[] decodeKey(String line) {
        try {
            return line.length() == 2 * KEY_BYTES
                    ? HexFormat.of().parseHex(line)
                    : Base64.getDecoder().decode(line);
        } catch (IllegalArgumentException malformed) {
            return new byte[0];
        }
    }

    /** A new key, as a line of the key file. @param random cryptographically strong */
    public static String newKey(RandomGenerator random) {
        byte[] key = new byte[KEY_BYTES];
        random.nextBytes(key);
        return Base64.getEncoder().encodeToString(key);
    }

    /**
     * @param random cryptographically strong, because a repeated nonce breaks GCM
     * @throws SealingFailure when this node has no key
     */
    public String seal(String layer, String secret, RandomGenerator random) {
        Map.Entry<String, SecretKey> first = byId.entrySet().stream()
                .findFirst()
                .orElseThrow(() -> new SealingFailure("This node has no key for secrets; set config.key-file."));
        byte[] nonce = new byte[NONCE_BYTES];
        random.nextBytes(nonce);
        byte[] plain = secret.getBytes(StandardCharsets.UTF_8);
        byte[] payload = Arrays.copyOf(nonce, NONCE_BYTES + plain.length + TAG_BYTES);
        try {
            cipher(Cipher.ENCRYPT_MODE, first.getValue(), nonce, layer)
                    .doFinal(plain, 0, plain.length, payload, NONCE_BYTES);
        } catch (GeneralSecurityException unavailable) {
            throw new IllegalStateException("this Java runtime cannot encrypt with AES-256-GCM", unavailable);
        }
        return VERSION_1 + first.getKey() + ":" + ENCODER.encodeToString(payload);
    }

    /**
     * The value of an entry with all of its secrets opened.
     *
     * @throws SealingFailure when a secret is damaged, belongs to another layer, or needs a key that this node lacks
     */
    public Bytes open(String path, Bytes json) {
        String layer = LayerPath.split(path)
                .map(LayerPath::layer)
                .orElseThrow(() -> new SealingFailure(
                        "A sealed value must be stored in a layer, under <application>/<profile>/."));
        return SealedText.replace(json, text -> {
            String secret = openText(layer, text);
            if (SealedText.isSealed(secret)) {
                throw new SealingFailure(
                        "The secret contains a value that is already sealed. Seal the plain text instead.");
            }
            return secret;
        });
    }

    /**
     * Opens a stored value for an application. Earlier releases accepted sealed texts that are embedded in a string or sealed twice, which
     * {@link #open} refuses. Such a value is delivered as those releases delivered it, because the application may never use the value, and
     * must still start after an upgrade.
     *
     * @throws SealingFailure when a secret is damaged, belongs to another layer, or needs a key that this node lacks
     */
    public Bytes openStored(String layer, Bytes json) {
        return SealedText.needsOpening(json)
                ? SealedText.replace(json, text -> text.startsWith(SealedText.PREFIX) ? openText(layer, text) : text)
                : json;
    }

    /**
     * Seals the secret of a sealed text with the first key, for the same layer or another one.
     *
     * @throws SealingFailure when the text cannot be opened in the source layer
     */
    public String reseal(String source, String layer, String sealed, RandomGenerator random) {
        String secret = openText(source, sealed);
        // Earlier releases would seal a sealed text again.
        while (SealedText.isSealed(secret)) {
            secret = openText(source, secret);
        }
        return seal(layer, secret, random);
    }

    /** The plain texts of those secrets in a stored value that this node can open. */
    public List<String> secretsIn(String layer, Bytes json) {
        List<String> secrets = new ArrayList<>();
        SealedText.replace(json, text -> {
            try {
                secrets.add(openText(layer, text));
            } catch (SealingFailure unreadable) {
                // The value's other secrets may have been sealed with another key.
            }
            return text;
        });
        return secrets;
    }

    /** The ids of the keys, starting with the key that seals. */
    public List<String> ids() {
        return List.copyOf(byId.keySet());
    }

    String openText(String layer, String text) {
        Matcher parts = SEALED.matcher(text);
        if (parts.find() && !parts.matches()) {
            throw new SealingFailure(
                    "A sealed value cannot be part of a longer string. Seal the complete value, such as"
                            + " the whole URL.");
        }
        if (!parts.matches() || parts.group(2).length() % 4 == 1) {
            throw damaged(layer);
        }
        SecretKey key = byId.get(parts.group(1));
        if (key == null) {
            throw new SealingFailure("The value is sealed with the key " + parts.group(1)
                    + ", which is not in this node's config.key-file.");
        }
        byte[] payload = Base64.getUrlDecoder().decode(parts.group(2));
        // The decoder ignores the unused bits of the last character, which would let a changed text pass.
        if (payload.length < NONCE_BYTES + TAG_BYTES
                || !ENCODER.encodeToString(payload).equals(parts.group(2))) {
            throw damaged(layer);
        }
        try {
            Cipher cipher = cipher(Cipher.DECRYPT_MODE, key, Arrays.copyOf(payload, NONCE_BYTES), layer);
            return new String(
                    cipher.doFinal(payload, NONCE_BYTES, payload.length - NONCE_BYTES), StandardCharsets.UTF_8);
        } catch (AEADBadTagException notAuthentic) {
            throw damaged(layer);
        } catch (GeneralSecurityException unavailable) {
            throw new IllegalStateException("this Java runtime cannot decrypt with AES-256-GCM", unavailable);
        }
    }

    private static SealingFailure damaged(String layer) {
        return new SealingFailure("The sealed value is damaged, or was sealed for a layer other than " + layer + ".");
    }

    private static Cipher cipher(int mode, SecretKey key, byte[] nonce, String layer) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(mode, key, new GCMParameterSpec(TAG_BYTES * Byte.SIZE, nonce));
        cipher.updateAAD((VERSION_1 + layer).getBytes(StandardCharsets.UTF_8));
        return cipher;
    }

    /** Lists the ids only, so that logging a node's settings never reveals a key. */
    @Override
    public String toString() {
        return "SealingKeys" + byId.keySet();
    }
}
