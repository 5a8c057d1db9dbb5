package dev.parley.http.api.access;

import dev.parley.http.api.access.Authenticator.Proof;
import dev.parley.http.oidc.InvalidJwt;
import dev.parley.http.oidc.Jwt;
import dev.parley.store.access.IssuerSettings;
import dev.parley.store.access.UserBinding;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.merkle.Sha256;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;

/** Authenticates pods and pipelines: a JWT acts as the one user whose claims it has. Thread-safe. */
final class JwtAuthenticator {
    /** The prefix of {@link Proof#credential}. */
    static final String CREDENTIAL = "jwt ";

    private final AgreedRights rights;
    private final Issuers issuers;
    private final LongSupplier epochMillis;

    JwtAuthenticator(AgreedRights rights, Issuers issuers, LongSupplier epochMillis) {
        this.rights = rights;
        this.issuers = issuers;
        this.epochMillis = epochMillis;
    }

    /**
     * Verifies a token, and caches the result under the header that carried it.
     *
     * @throws Problem if the token's key could not be looked up
     */
    Proof authenticate(String authorization, String token) throws InvalidJwt {
        // Both are taken first, so that a concurrent change of access control invalidates the result.
        Object basis = rights.basis();
        ProofCache cache = rights.proofs();
        Jwt jwt = Jwt.parse(token);
        List<Proof> matches = new ArrayList<>();
        for (Issuers.Signer signer :
                issuers.verify(jwt, issuer -> issuer.settings().url().equals(jwt.issuer()))) {
            if (isFromSignIn(jwt, signer.issuer().settings())) {
                throw new InvalidJwt(
                        "The JWT's nonce or azp claim shows that it was issued for a sign-in. To sign in as a"
                                + " person, use parley login. A workload needs its own client at the issuer.");
            }
            Map<String, List<String>> values = new HashMap<>();
            rights.workloads().forEach((user, binding) -> {
                if (binding.issuer().equals(signer.issuer().name())
                        && hasClaims(binding, claim -> values.computeIfAbsent(claim, jwt::values))) {
                    String grounds = digest(signer.issuer(), signer.thumbprint(), binding);
                    matches.add(proof(user, jwt.expiresAtMillis(), grounds, basis));
                }
            });
        }
        if (matches.isEmpty()) {
            throw new InvalidJwt("The JWT is valid, but its claims match no user. Its subject (sub) is "
                    + jwt.values("sub").stream().findFirst().orElse("missing") + ".");
        }
        if (matches.size() > 1) {
            throw new InvalidJwt("The JWT is ambiguous: its claims match both "
                    + matches.get(0).user() + " and " + matches.get(1).user() + ".");
        }
        cache.put(authorization, matches.getFirst());
        return matches.getFirst();
    }

    /** A person's ID token has the same issuer, keys and audience as a workload's JWT (RFC 8725, section 3.12). */
    private static boolean isFromSignIn(Jwt jwt, IssuerSettings issuer) {
        return issuer.signsInPeople()
                && (jwt.claims().containsKey("nonce") || jwt.values("azp").contains(issuer.audience()));
    }

    private static boolean hasClaims(UserBinding.Workload binding, Function<String, List<String>> valuesOf) {
        for (Map.Entry<String, String> claim : binding.claims().entrySet()) {
            if (!valuesOf.apply(claim.getKey()).contains(claim.getValue())) {
                return false;
            }
        }
        return true;
    }

    /** Restores a proof from the credential in a ticket, which a node has signed. */
    Optional<Proof> ofCredential(String credential) {
        String[] parts = credential.split(" ", 4);
        Proof proof = proof(parts[1], Long.parseLong(parts[2]), parts[3], rights.basis());
        return isTrusted(parts[1], parts[3]) && proof.counts().getAsBoolean() ? Optional.of(proof) : Optional.empty();
    }

    private Proof proof(String user, long expiresAtMillis, String grounds, Object basis) {
        // A weak reference, because a long stream must not keep the caches of an old state alive.
        var checked = new WeakReference<>(basis);
        BooleanSupplier counts = () -> expiresAtMillis > epochMillis.getAsLong()
                && (checked.refersTo(rights.basis()) || isTrusted(user, grounds));
        return new Proof(user, counts, expiresAtMillis, CREDENTIAL + user + " " + expiresAtMillis + " " + grounds);
    }

    private boolean isTrusted(String user, String grounds) {
        UserBinding.Workload binding = rights.workloads().get(user);
        return binding != null
                && rights.issuers().stream()
                        .filter(issuer -> issuer.name().equals(binding.issuer()))
                        .flatMap(
                                issuer -> issuer.keys().thumbprints().stream().map(key -> digest(issuer, key, binding)))
                        .anyMatch(grounds::equals);
    }

    /**
     * Digests the grounds on which a token was accepted. Streams and tickets compare this digest after each change of access control, so they
     * neither keep the token nor verify its signature again.
     */
    private static String digest(TrustedIssuer issuer, String thumbprint, UserBinding.Workload binding) {
        BinaryWriter out = new BinaryWriter(256)
                .text(issuer.settings().url())
                .text(issuer.settings().audience())
                .text(thumbprint);
        binding.writeTo(out);
        return HexFormat.of().formatHex(Sha256.begin().digest(out.toBytes().unsafeArray()));
    }
}
