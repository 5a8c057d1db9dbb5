package dev.parley.http.oidc;

/** A token is refused. The message is a sentence for the client and contains nothing secret. */
public final class InvalidJwt extends Exception {
    private static final long serialVersionUID = 1;

    public InvalidJwt(String reason) {
        super(reason, null, false, false);
    }

    @Override
    public String getMessage() {
        return String.valueOf(super.getMessage());
    }
}
