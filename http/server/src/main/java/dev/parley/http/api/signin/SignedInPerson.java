package dev.parley.http.api.signin;

import static dev.parley.http.api.signin.SignInRefusal.quote;

import dev.parley.http.oidc.Jwt;
import dev.parley.store.access.IssuerSettings;
import dev.parley.store.access.UserName;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The person whom an ID token describes.
 *
 * @param groups absent if the token has no groups claim
 */
record SignedInPerson(String subject, String name, Optional<List<String>> groups) {
    private static final String EMAIL = "email";
    private static final Pattern SUBJECT = Pattern.compile("[ -~]{1,255}");

    /**
     * Applies the rules that OpenID Connect Core, sections 2 and 3.1.3.7, adds to those for every JWT.
     *
     * @param idToken whose signature, issuer, audience and lifetime have been verified
     */
    static SignedInPerson of(Jwt idToken, IssuerSettings issuer, String nonce) {
        Map<String, Object> claims = idToken.claims();
        if (!nonce.equals(claims.get("nonce"))) {
            throw SignInRefusal.INVALID_ID_TOKEN.because("The ID token's claim nonce does not belong to this sign-in.");
        }
        boolean needsParty = idToken.audiences().size() > 1 || claims.containsKey("azp");
        if (needsParty && !issuer.audience().equals(claims.get("azp"))) {
            throw SignInRefusal.INVALID_ID_TOKEN.because("The ID token's claim azp must be " + issuer.audience() + ".");
        }
        if (claims.get("iat") == null) {
            throw SignInRefusal.INVALID_ID_TOKEN.because("The ID token has no claim iat.");
        }
        if (!(claims.get("sub") instanceof String subject)
                || !SUBJECT.matcher(subject).matches()) {
            throw SignInRefusal.INVALID_ID_TOKEN.because(
                    "The ID token's claim sub must have 1 to 255 ASCII characters.");
        }
        String nameClaim = issuer.nameClaim().isEmpty() ? EMAIL : issuer.nameClaim();
        return new SignedInPerson(subject, name(idToken, nameClaim), groups(idToken, issuer.groupsClaim()));
    }

    private static String name(Jwt idToken, String claim) {
        List<String> names = idToken.values(claim);
        if (names.size() != 1 || !UserName.isValid(names.getFirst())) {
            throw SignInRefusal.UNUSABLE_NAME.because("The ID token's claim " + claim + " is "
                    + (names.isEmpty() ? "missing" : quote(String.join(", ", names))) + ", but a user's name must be "
                    + UserName.RULE
                    + ". An administrator can choose another claim with --name-claim.");
        }
        // Microsoft Entra ID never sends email_verified, so a missing claim is accepted.
        if (claim.equals(EMAIL)
                && !"true".equals(String.valueOf(idToken.claims().getOrDefault("email_verified", true)))) {
            throw SignInRefusal.UNVERIFIED_EMAIL.because(
                    "The ID token's claim email_verified says that the issuer has not verified " + names.getFirst()
                            + ".");
        }
        return names.getFirst();
    }

    private static Optional<List<String>> groups(Jwt idToken, String claim) {
        if (idToken.claims().get("_claim_names") instanceof Map<?, ?> elsewhere && elsewhere.containsKey(claim)) {
            throw SignInRefusal.TOO_MANY_GROUPS.because(
                    "The ID token has _claim_names in place of the claim " + claim
                            + ", because you are in too many groups. The issuer must send only the groups that are assigned to this application.");
        }
        List<String> groups = idToken.values(claim);
        boolean missing = groups.isEmpty() && !(idToken.claims().get(claim) instanceof List);
        return missing ? Optional.empty() : Optional.of(groups);
    }
}
