package dev.parley.http.api.signin;

import dev.parley.http.message.Params;
import dev.parley.http.message.Problem;
import dev.parley.http.oidc.FormEncoding;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The parameters with which an issuer sends the browser back, and the name of the issuer at whose callback they arrived. Each issuer has
 * its own callback, so that a code is never sent to an issuer other than the one that granted it (RFC 9700, section 4.4.2).
 */
final class AuthorizationResponse {
    static final List<String> PARAMETERS = List.of("code", "state", "iss", "error", "error_description");

    private static final String CALLBACK = "callback";
    private static final int CHARS_MAX = 6_000;

    private final Map<String, String> values = new HashMap<>();

    AuthorizationResponse(String callback, Params query) {
        values.put(CALLBACK, callback);
        PARAMETERS.forEach(name -> query.text(name).ifPresent(value -> values.put(name, value)));
        if (text().length() > CHARS_MAX) {
            throw Problem.parameter("code", "The issuer's response must be at most " + CHARS_MAX + " characters long.");
        }
    }

    static AuthorizationResponse parse(String text) {
        try {
            return new AuthorizationResponse(
                    Params.parseSome(text, List.of(CALLBACK)).text(CALLBACK).orElse(""),
                    Params.parseSome(text, PARAMETERS));
        } catch (Problem malformed) {
            throw Problem.field("/response", "The issuer's response is malformed. " + malformed.detail());
        }
    }

    String text() {
        return FormEncoding.of(values);
    }

    /**
     * Returns the authorization code, if this is the response to the attempt.
     *
     * @param issRequired whether the issuer announces that it names itself in every response (RFC 9207)
     */
    String codeFor(SignInAttempt attempt, boolean issRequired) {
        SignInAttempt.Terms terms = attempt.terms();
        if (!attempt.state().equals(values.get("state"))) {
            throw SignInRefusal.WRONG_STATE.because(
                    "The issuer's response is incomplete or belongs to another sign-in.");
        }
        String iss = values.getOrDefault("iss", issRequired ? "" : terms.issuerUrl());
        if (!terms.issuer().equals(values.get(CALLBACK)) || !iss.equals(terms.issuerUrl())) {
            throw SignInRefusal.WRONG_ISSUER.because(
                    "The response did not come from the issuer " + terms.issuer() + ".");
        }
        String code = values.getOrDefault("code", "");
        if (values.containsKey("error") || code.isEmpty()) {
            throw denial(values.getOrDefault("error", "no code"), values.getOrDefault("error_description", ""));
        }
        return code;
    }

    /** The refusal for one of OAuth's error responses. */
    static Problem denial(String error, String description) {
        String hint =
                switch (error) {
                    case "invalid_grant" ->
                        " An authorization code works only once, and often expires after a minute. Sign in again.";
                    case "invalid_client", "unauthorized_client" ->
                        " An administrator must check the issuer's audience and client secret.";
                    default -> "";
                };
        return SignInRefusal.DENIED_BY_ISSUER.because("The issuer responded with "
                + SignInRefusal.quote(description.isEmpty() ? error : error + ": " + description) + "." + hint);
    }
}
