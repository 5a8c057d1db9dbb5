package dev.parley.http.oidc;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSVerifier;
import com.nimbusds.jose.crypto.ECDSAVerifier;
import com.nimbusds.jose.crypto.RSASSAVerifier;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.KeyOperation;
import com.nimbusds.jose.jwk.KeyUse;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.util.JSONObjectUtils;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Limits;
import java.text.ParseException;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The public keys with which an issuer's signatures are verified. Immutable. */
public final class KeySet {
    public static final KeySet EMPTY = new KeySet(List.of());

    private static final int RSA_BITS_MIN = 2_048;
    private static final int RSA_BITS_MAX = 8_192;

    public static final String NO_USABLE_KEY = "The key set has no public signing key that is RSA with " + RSA_BITS_MIN
            + " to " + RSA_BITS_MAX + " bits, or EC on P-256, P-384 or P-521.";
    public static final String TOO_LARGE =
            "The issuer's signing keys are larger than " + Limits.ISSUER_KEYS_BYTES_MAX + " bytes in total.";

    private static final Map<Curve, JWSAlgorithm> CURVES =
            Map.of(Curve.P_256, JWSAlgorithm.ES256, Curve.P_384, JWSAlgorithm.ES384, Curve.P_521, JWSAlgorithm.ES512);

    /** A key, and the one algorithm that it may be used with (RFC 8725, section 3.1). */
    private record SigningKey(
            String id, JWSAlgorithm algorithm, String thumbprint, JWSVerifier verifier, String json) {}

    private final List<SigningKey> keys;

    private KeySet(List<SigningKey> keys) {
        this.keys = keys;
    }

    /** Reads a JSON Web Key Set that an administrator supplies, and refuses one that cannot be what was meant. */
    public static KeySet parse(byte[] json) throws ProviderFailure {
        if (members(json).stream().anyMatch(KeySet::isPrivate)) {
            throw new ProviderFailure("The key set contains a private key.");
        }
        KeySet set = ofPublished(json);
        if (set.keys.isEmpty()) {
            throw new ProviderFailure(NO_USABLE_KEY);
        }
        if (set.isTooLarge()) {
            throw new ProviderFailure(TOO_LARGE);
        }
        return set;
    }

    /**
     * Reads the set that an issuer publishes. As RFC 7517 recommends, unusable keys are skipped, and so are those whose private part anybody
     * can read. The result may be empty: the issuer has then withdrawn all keys that Parley could use.
     */
    static KeySet ofPublished(byte[] json) throws ProviderFailure {
        return new KeySet(members(json).stream()
                .filter(fields -> !isPrivate(fields))
                .flatMap(fields -> signingKey(fields).stream())
                .sorted(Comparator.comparing(SigningKey::id).thenComparing(SigningKey::json))
                .toList());
    }

    private static boolean isPrivate(@Nullable Map<String, Object> fields) {
        return fields != null && fields.containsKey("d");
    }

    /** Whether the set cannot be stored. */
    public boolean isTooLarge() {
        return toBytes().size() > Limits.ISSUER_KEYS_BYTES_MAX;
    }

    /** This set without the keys that the other one lacks. */
    public KeySet retaining(KeySet other) {
        Set<String> kept = other.keys.stream().map(SigningKey::json).collect(Collectors.toSet());
        return new KeySet(keys.stream().filter(key -> kept.contains(key.json())).toList());
    }

    /** Reads the result of {@link #toBytes}, or the empty value of an issuer whose keys have not been fetched yet. */
    public static KeySet ofStored(Bytes stored) {
        try {
            return parse(stored.unsafeArray());
        } catch (ProviderFailure noUsableKey) {
            return EMPTY;
        }
    }

    private static List<Map<String, Object>> members(byte[] json) throws ProviderFailure {
        if (json.length > ProviderClient.BODY_BYTES_MAX) {
            throw new ProviderFailure(
                    "The issuer's key set is larger than " + ProviderClient.BODY_BYTES_MAX + " bytes.");
        }
        try {
            return Arrays.asList(
                    Objects.requireNonNull(JSONObjectUtils.getJSONObjectArray(ProviderJson.parse(json), "keys")));
        } catch (ParseException | RuntimeException malformed) {
            throw new ProviderFailure("The key set is not a JSON object with an array named keys.");
        }
    }

    private static Optional<SigningKey> signingKey(@Nullable Map<String, Object> fields) {
        try {
            JWK key = JWK.parse(fields);
            boolean verifies = (key.getKeyUse() == null || key.getKeyUse().equals(KeyUse.SIGNATURE))
                    && (key.getKeyOperations() == null || key.getKeyOperations().contains(KeyOperation.VERIFY));
            if (verifies && key instanceof RSAKey rsa) {
                int bits = rsa.getModulus().decodeToBigInteger().bitLength();
                return bits >= RSA_BITS_MIN && bits <= RSA_BITS_MAX
                        ? signingKey(key, JWSAlgorithm.RS256, new RSASSAVerifier(rsa))
                        : Optional.empty();
            }
            if (verifies && key instanceof ECKey ec && CURVES.get(ec.getCurve()) instanceof JWSAlgorithm algorithm) {
                return signingKey(key, algorithm, new ECDSAVerifier(ec));
            }
            return Optional.empty();
        } catch (ParseException | JOSEException | RuntimeException unusable) {
            return Optional.empty();
        }
    }

    private static Optional<SigningKey> signingKey(JWK key, JWSAlgorithm byDefault, JWSVerifier verifier)
            throws JOSEException {
        JWSAlgorithm algorithm = key.getAlgorithm() == null
                ? byDefault
                : JWSAlgorithm.parse(key.getAlgorithm().getName());
        if (!verifier.supportedJWSAlgorithms().contains(algorithm)) {
            return Optional.empty();
        }
        String id = Objects.requireNonNullElse(key.getKeyID(), "");
        Map<String, Object> stored = new TreeMap<>(key.getRequiredParams());
        stored.put("kid", id);
        stored.put("alg", algorithm.getName());
        return Optional.of(new SigningKey(
                id, algorithm, key.computeThumbprint().toString(), verifier, JSONObjectUtils.toJSONString(stored)));
    }

    /** A canonical form without certificates, so that a provider that merely reorders its keys causes no write. */
    public Bytes toBytes() {
        return Bytes.utf8(keys.stream().map(SigningKey::json).collect(Collectors.joining(",", "{\"keys\":[", "]}")));
    }

    public List<String> ids() {
        return keys.stream().map(SigningKey::id).toList();
    }

    public List<String> thumbprints() {
        return keys.stream().map(SigningKey::thumbprint).toList();
    }

    /**
     * The thumbprint of the key that signed the token; empty if no key of this set did. A token may omit the key's id only if the choice is
     * clear, so that a forged token does not cost one verification for each key.
     */
    public Optional<String> signerOf(Jwt jwt) {
        List<SigningKey> candidates = keys.stream()
                .filter(key -> key.algorithm().equals(jwt.signed().getHeader().getAlgorithm()))
                .filter(key -> jwt.keyId().isEmpty() || key.id().equals(jwt.keyId()))
                .toList();
        if (jwt.keyId().isEmpty() && candidates.size() > 1) {
            return Optional.empty();
        }
        return candidates.stream()
                .filter(key -> hasSigned(key, jwt))
                .map(SigningKey::thumbprint)
                .findFirst();
    }

    private static boolean hasSigned(SigningKey key, Jwt jwt) {
        try {
            return jwt.signed().verify(key.verifier());
        } catch (JOSEException malformedSignature) {
            return false;
        }
    }
}
