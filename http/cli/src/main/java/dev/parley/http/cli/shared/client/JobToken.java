package dev.parley.http.cli.shared.client;

import dev.parley.http.oidc.Jwt;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** A JWT of a CI job, with its unverified claims. They only decide when to renew it; the nodes verify it. */
record JobToken(String text, JsonNode claims) {

    /** Empty if the text is not a JWT with a lifetime. */
    static Optional<JobToken> parse(String text) {
        if (!Jwt.hasShape(text)) {
            return Optional.empty();
        }
        try {
            JsonNode claims = SharedJson.read(Base64.getUrlDecoder().decode(text.split("\\.", -1)[1]));
            return Optional.of(new JobToken(text, claims))
                    .filter(token -> token.issuedMillis() > 0 && token.lifetimeMillis() > 0);
        } catch (IllegalArgumentException notBase64) {
            return Optional.empty();
        }
    }

    long issuedMillis() {
        return claims.path("iat").asLong(0) * 1_000;
    }

    long lifetimeMillis() {
        return claims.path("exp").asLong(0) * 1_000 - issuedMillis();
    }

    /** Empty if the token has a list of audiences, which GitHub never issues. */
    String audience() {
        return claims.path("aud").asString("");
    }

    boolean hasIdentityOf(JobToken other) {
        return List.of("iss", "sub", "aud", "run_id").stream()
                .allMatch(claim -> claims.path(claim).equals(other.claims.path(claim)));
    }

    @Override
    public String toString() {
        return "a JWT for " + audience();
    }
}
