package dev.parley.http.oidc;

/** An identity provider cannot be reached, or has supplied something unusable. The message is a sentence for an administrator. */
public final class ProviderFailure extends Exception {
    private static final long serialVersionUID = 1;

    public ProviderFailure(String reason) {
        super(reason, null, false, false);
    }

    @Override
    public String getMessage() {
        return String.valueOf(super.getMessage());
    }
}
